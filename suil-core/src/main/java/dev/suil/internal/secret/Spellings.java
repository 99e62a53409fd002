package dev.suil.internal.secret;

import dev.suil.internal.support.text.Quoting;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;

/** The forms in which a secret may appear in the output of a command. */
final class Spellings {

    private static final int SHORTEST_BASE64 = 4;
    /** The line widths at which tools wrap base64. */
    private static final int[] WIDTHS = {76, 64};

    /** The characters besides letters and digits that no URL encoder escapes. */
    private static final String UNRESERVED = "-._";

    /**
     * The minimum length to search for, because shorter strings appear in any output. Shorter lines are ignored, and
     * shorter secrets match only as whole words.
     */
    private static final int SHORTEST = 4;

    private Spellings() {}

    /** Adds the patterns that find {@code secret}. */
    static void of(String secret, Collection<SecretPattern> patterns) {
        String whole = secret.strip();
        if (whole.isEmpty()) {
            return;
        }
        if (whole.length() < SHORTEST) {
            patterns.add(new SecretPattern(whole, 0, 0, true));
            return;
        }
        Set<String> texts = new LinkedHashSet<>();
        texts.add(secret);
        texts.add(whole);
        secret.lines().map(String::strip).forEach(texts::add);
        Set<String> spellings = new LinkedHashSet<>();
        for (String text : texts) {
            if (text.length() >= SHORTEST) {
                spellings.add(text);
                escaped(text, spellings);
            }
        }
        for (String spelling : spellings) {
            patterns.add(SecretPattern.of(spelling));
        }
        base64(whole.getBytes(StandardCharsets.UTF_8), patterns);
    }

    /** Adds the escaped forms of {@code text}. If there is nothing to escape, a form is {@code text} itself. */
    private static void escaped(String text, Collection<String> spellings) {
        shell(text, spellings);
        json(text, spellings);
        spellings.add(text.replace("'", "''")); // single-quoted YAML, and SQL
        spellings.add(points(text, false));
        spellings.add(points(text, true));
        url(text, spellings);
        spellings.addAll(Quoting.spellings(text));
    }

    private static void shell(String text, Collection<String> spellings) {
        spellings.add(text.replace("'", "'\\''"));
        spellings.add(text.replace("'", "'\"'\"'"));
        spellings.add(backslashed(text, "\"\\$`")); // inside double quotes
        // Without quotes: as %q of bash prints it, and as tools that escape more characters print it.
        spellings.add(backslashed(text, " \t!\"$&'()*,;<>?[\\]^`{|}")
                .replace("=~", "=\\~")
                .replace(":~", ":\\~"));
        spellings.add(backslashed(text, " \t!\"#$%&'()*,;<=>?[\\]^`{|}~"));
        spellings.add(backslashed(text, "\\'")
                .replace("\n", "\\n")
                .replace("\t", "\\t")
                .replace("\r", "\\r")); // $'...'
    }

    private static String backslashed(String text, String special) {
        StringBuilder out = new StringBuilder(text.length() + 8);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (special.indexOf(c) >= 0) {
                out.append('\\');
            }
            out.append(c);
        }
        return out.toString();
    }

    private static void json(String text, Collection<String> spellings) {
        for (boolean upper : new boolean[] {false, true}) {
            spellings.add(json(text, "", false, upper));
            spellings.add(json(text, "", true, upper));
            spellings.add(json(text, "<>&'", true, upper)); // for writers that make JSON safe inside HTML
            spellings.add(json(text, "<>&", false, upper));
        }
        spellings.add(json(text, "", false, false).replace("/", "\\/"));
        spellings.add(json(text, "", true, false).replace("/", "\\/"));
    }

    /**
     * Escapes text for JSON and double-quoted YAML. The characters in {@code numbered} are written as code units; with
     * {@code ascii}, so are all non-ASCII characters.
     */
    private static String json(String text, String numbered, boolean ascii, boolean upper) {
        StringBuilder out = new StringBuilder(text.length() + 8);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                case '\b' -> out.append("\\b");
                case '\f' -> out.append("\\f");
                default -> {
                    if (c < ' ' || numbered.indexOf(c) >= 0 || (ascii && c > '~')) {
                        out.append(String.format(Locale.ROOT, upper ? "\\u%04X" : "\\u%04x", (int) c));
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        return out.toString();
    }

    /**
     * Escapes text for Python and ASCII-only double-quoted YAML. Non-ASCII characters become code point escapes of the
     * required width.
     */
    private static String points(String text, boolean upper) {
        StringBuilder out = new StringBuilder(text.length() + 8);
        json(text, "", false, upper).codePoints().forEach(point -> {
            if (point <= '~') {
                out.append((char) point);
            } else {
                String form = point <= 0xFF ? "\\x%02x" : point <= 0xFFFF ? "\\u%04x" : "\\U%08x";
                out.append(String.format(
                        Locale.ROOT, upper ? form.substring(0, form.length() - 1) + "X" : form, point));
            }
        });
        return out.toString();
    }

    private static void url(String text, Collection<String> spellings) {
        for (String more : new String[] {"~", "~/", "~!*'()", "*", "", "~!$&'()*+,;=:@/?"}) {
            String encoded = url(text, UNRESERVED + more, true);
            spellings.add(encoded);
            spellings.add(encoded.replace("%20", "+"));
            String lower = url(text, UNRESERVED + more, false);
            spellings.add(lower);
            spellings.add(lower.replace("%20", "+"));
        }
    }

    private static String url(String text, String plain, boolean upper) {
        StringBuilder out = new StringBuilder(text.length() + 8);
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            char c = (char) (b & 0xFF);
            if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || plain.indexOf(c) >= 0) {
                out.append(c);
            } else {
                out.append(String.format(Locale.ROOT, upper ? "%%%02X" : "%%%02x", (int) c));
            }
        }
        return out.toString();
    }

    private static void base64(byte[] secret, Collection<SecretPattern> patterns) {
        for (Base64.Encoder encoder : new Base64.Encoder[] {
            Base64.getEncoder().withoutPadding(), Base64.getUrlEncoder().withoutPadding()
        }) {
            for (int ahead = 0; ahead < 3; ahead++) {
                insideBase64(secret, ahead, encoder, patterns);
            }
            base64Lines(encoder.encodeToString(secret), patterns);
        }
    }

    private static void insideBase64(
            byte[] secret, int ahead, Base64.Encoder encoder, Collection<SecretPattern> patterns) {
        byte[] shifted = new byte[ahead + secret.length];
        System.arraycopy(secret, 0, shifted, ahead, secret.length);
        String encoded = encoder.encodeToString(shifted);
        int from = (ahead * 8 + 5) / 6;
        int to = shifted.length * 8 / 6;
        if (to - from >= SHORTEST_BASE64) {
            int after = shifted.length % 3 == 0 ? 0 : 1;
            patterns.add(new SecretPattern(encoded.substring(from, to), ahead == 0 ? 0 : 1, after, false));
        }
    }

    private static void base64Lines(String encoded, Collection<SecretPattern> patterns) {
        for (int width : WIDTHS) {
            for (int from = 0; encoded.length() > width && from < encoded.length(); from += width) {
                String line = encoded.substring(from, Math.min(encoded.length(), from + width));
                if (line.length() >= SHORTEST_BASE64) {
                    patterns.add(SecretPattern.of(line));
                }
            }
        }
    }
}
