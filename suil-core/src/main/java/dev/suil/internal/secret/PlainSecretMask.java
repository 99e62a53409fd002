package dev.suil.internal.secret;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The one mask of all reports and records. It hides unencrypted passwords, which it knows by their names and their
 * formats. Masking a text again changes nothing.
 */
public final class PlainSecretMask {

    /** It differs from {@link Redactor#MARK}, so that no reader takes the value for an encrypted one. */
    public static final String MARK = "[unencrypted]";

    /** Ends the first and the last line of a private key. */
    public static final String PRIVATE_KEY = "PRIVATE KEY-----";

    private static final int SEARCHED = 6;

    private static final Pattern NAME = Pattern.compile("(?<![\\w.-])([\\w.-]++)[\"']?(\\h*+(?:=>|[:=])\\h*+)");
    /** A line with a name and one value, as Redis, msmtp and keepalived have them. */
    private static final Pattern DIRECTIVE = Pattern.compile(
            "(?m)^[-+]?\\h*+([\\w.-]++)\\h++(\"[^\"\n]*+\"|'[^'\n]*+'|[^\\s=:;\"'][^\\s;]*+)(?=;?\\h*+\r?$)");

    /** A name and its value in PHP or XML. */
    private static final Pattern MARKED_UP = Pattern.compile("(?:define\\(\\h*+[\"']|\\[[\"']|name=[\"']|<)([\\w.-]++)"
            + "(?:[\"'](?:\\h*+,|]\\h*+=|\\h++value=)\\h*+|>)(\"[^\"\n]*+\"|'[^'\n]*+'|[^<\n]++(?=</))");

    /** A name, and the lines of its block in YAML. They are indented at least as far as the first. */
    private static final Pattern BLOCK = Pattern.compile(
            "(?<![\\w.-])([\\w.-]++):\\h*+[|>][-+]?\r?\n((?:[-+ ](?=\\h))?+(\\h++)\\S.*+(?:\r?\n[-+ ]?\\3.*+)*+)");

    private static final Pattern BLOCK_LINE = Pattern.compile("(?m)^([-+]?\\h++)(\\S.*+)");

    /** A line of {@code .pgpass}. */
    private static final Pattern PGPASS =
            Pattern.compile("(?m)^([-+ ]?[\\w.*/-]++:(?:\\d{4,5}|\\*)(?::[\\w.*-]++){2}):([^\\s:]++)$");

    /** A bearer token, and the password in a line of {@code .netrc} or in a call of a MariaDB client. */
    private static final Pattern AFTER_WORDS = Pattern.compile(
            "(Authorization: Bearer |login \\S++ password |\\b(?:mysql|mariadb)[a-z-]*+(?: [^\\s|;&]++){0,12}? -p[\"']?)([^\\s\"']++)");

    private static final String BEFORE_PATH = "(?m)(?<=^|^[-+]|[\\s\"'=(,\\[])";
    private static final String IN_PATH = "[^\\s\"'=:,;?]*+";
    private static final Pattern PATH = Pattern.compile(BEFORE_PATH + "/(?!/)" + IN_PATH);
    private static final Pattern USUAL_PATH =
            Pattern.compile(BEFORE_PATH + "/(etc|home|mnt|opt|root|run|srv|tmp|usr|var)/" + IN_PATH);

    /** A random password can start with a slash. A path has a dot, or starts with a name that does not mix cases. */
    private static final Pattern RANDOM_AFTER_SLASH =
            Pattern.compile("/(?![A-Z]?[a-z0-9_-]*+(?:/|$)|[A-Z0-9_-]++(?:/|$))[^\\s.{]{8,}+");

    private static final Pattern PATH_OF_EDIT = Pattern.compile("(\\w+ )?/.*?: ");

    private static final Pattern MORE_NAMES = Pattern.compile("(?i).*PASSWORD|requirepass|masterauth|(bind|root)pw"
            + "|(?!(proxy|fastcgi|uwsgi|scgi|grpc|memcached)_pass$).+[_.-](pass|pwd)|pass");
    private static final Pattern WORD = Pattern.compile("\"[^\"\n]*+\"|'[^'\n]*+'|\\S++");
    private static final Pattern REST = Pattern.compile(".++");
    private static final Pattern IN_URL =
            Pattern.compile("(://[^\\s/:@]*+:)(?!sha256:|env:|<|\\*\\*\\*@|\\$[({A-Z])[^\\s/@]++(?=@)");
    private static final Pattern KEY_LINE = Pattern.compile("(?m)^([-+ ]\\h*+)[A-Za-z0-9+/]{16,}+=*+$");

    /** Public forms of secrets, unknown values without a string, shell code, and settings such as those of nsswitch.conf. */
    private static final Pattern PUBLIC = Pattern.compile(
            "sha256:\\p{XDigit}+.*|env:[A-Za-z_]\\w*.*|<[^']*>|<[(']*sha256:.*>|\\$[({].*|\\$[A-Z_]+|true|false|(files|compat)( .*)?"
                    + "|\\*\\*\\*.*|\\[(['\"]?\\*\\*\\*['\"]?[, ]*)+]?|\\[unencrypted].*|\\d|null|[|>][-+]?");

    private PlainSecretMask() {}

    /** Whether the whole value of a field is hidden, such as that of {@code environment.DB_PASSWORD}. */
    public static boolean hidesField(String field) {
        return field.startsWith("secrets.") || !field.equals("pass") && namesSecret(field);
    }

    private static boolean namesSecret(String name) {
        return Cues.areIn(name)
                && (PlainSecrets.namesSecret(name) || MORE_NAMES.matcher(name).matches());
    }

    /** Hides the passwords in a value or in a unified diff. The lines stay. */
    public static String of(String text) {
        if (!Cues.areIn(text)) {
            return text;
        }
        return withoutNamed(Addresses.masked(text, MARK));
    }

    private static String withoutNamed(String text) {
        StringBuilder shown = new StringBuilder();
        int done = 0;
        for (Matcher name = NAME.matcher(text); name.find(); ) {
            if (name.start() < done || !namesSecret(name.group(1))) {
                continue;
            }
            // A setting has its line to itself. In a command, the words after the password must stay visible.
            boolean setting = name.group(2).endsWith(" ")
                    && text.substring(text.lastIndexOf('\n', name.start()) + 1, name.start())
                            .matches("[-+]?\\h*");
            Matcher value = (setting ? REST : WORD).matcher(text).region(name.end(), text.length());
            if (value.lookingAt() && isPrivate(value.group())) {
                shown.append(text, done, name.end()).append(MARK);
                done = value.end();
            }
        }
        String named = masked(DIRECTIVE, shown.append(text, done, text.length()), PlainSecretMask::namesSecret);
        named = masked(MARKED_UP, named, PlainSecretMask::namesSecret);
        named = masked(PGPASS, maskedBlocks(named), any -> true);
        return IN_URL.matcher(masked(AFTER_WORDS, named, any -> true)).replaceAll("$1" + MARK);
    }

    /** @param pairs has the name as its first group, and ends with the value as its second */
    private static String masked(Pattern pairs, CharSequence text, Predicate<String> hides) {
        return pairs.matcher(text)
                .replaceAll(pair -> Matcher.quoteReplacement(
                        hides.test(pair.group(1)) && isPrivate(pair.group(2))
                                ? pair.group().substring(0, pair.start(2) - pair.start()) + MARK
                                : pair.group()));
    }

    /** A block under another name can have such a block in it. */
    private static String maskedBlocks(String text) {
        StringBuilder shown = new StringBuilder();
        int done = 0;
        Matcher block = BLOCK.matcher(text);
        for (int from = 0; block.find(from); from = Math.max(done, block.start(2))) {
            if (namesSecret(block.group(1))) {
                shown.append(text, done, block.start(2)).append(masked(BLOCK_LINE, block.group(2), any -> true));
                done = block.end();
            }
        }
        return shown.append(text, done, text.length()).toString();
    }

    private static boolean isPrivate(String value) {
        String bare = value.replaceAll("^[\"']|[\"']$", "");
        return PlainSecrets.isText(bare) && !PUBLIC.matcher(bare).matches()
                || RANDOM_AFTER_SLASH.matcher(bare).matches();
    }

    /** The name of a resource. That of an edit has a line after its path. */
    public static String ofName(String name) {
        if (!Cues.areIn(name)) {
            return name;
        }
        Matcher path = PATH_OF_EDIT.matcher(name);
        return path.lookingAt() && !name.startsWith("command ")
                ? path.group() + of(name.substring(path.end()))
                : of(name);
    }

    /** The value of a field or of a key in the data. */
    public static String of(String field, String value) {
        return hidesField(field) && isPrivate(value)
                        || PlainSecrets.tokens(value).find()
                ? MARK
                : of(value);
    }

    /** Like {@link #of}, also for the encoded lines of a private key. They can be far from the line that names it. */
    public static String ofDiff(String diff, boolean hasKey) {
        return of(hasKey || hasPrivateKey(diff) ? KEY_LINE.matcher(diff).replaceAll("$1" + MARK) : diff);
    }

    public static boolean hasPrivateKey(String content) {
        return content.contains(PRIVATE_KEY);
    }

    /**
     * The unencrypted passwords in some data that can be searched for in any text. A short one or a plain word would
     * hide other things too, and so would one that is also another value, such as the name of its account.
     */
    public static Set<String> valuesIn(Value data) {
        Set<String> passwords = new HashSet<>();
        walk("", data, (key, text) -> {
            if (text.length() >= SEARCHED
                    && Cues.areIn(key)
                    && namesSecret(key)
                    && isPrivate(text)
                    && !text.matches("[a-z]+")) {
                passwords.add(text);
            }
        });
        if (!passwords.isEmpty()) {
            walk("", data, (key, text) -> {
                if (!namesSecret(key)) {
                    passwords.remove(text);
                }
            });
        }
        for (String password : List.copyOf(passwords)) {
            // As the filters urlencode and b64encode write it.
            String encoded = URLEncoder.encode(password, StandardCharsets.UTF_8).replace("+", "%20");
            passwords.add(encoded);
            passwords.add(encoded.replace("%2F", "/"));
            passwords.add(Base64.getEncoder().encodeToString(password.getBytes(StandardCharsets.UTF_8)));
        }
        return passwords;
    }

    public static String without(Collection<String> passwords, String text) {
        String shown = text;
        for (String password : passwords) {
            shown = outsidePaths(shown, password, MARK);
        }
        return shown;
    }

    /** Replaces {@code value}, except within a path. In a diff or an output, {@code /hooks/...} may be a secret URL. */
    public static String outsidePaths(String text, String value, String replacement) {
        if (!text.contains(value)) {
            return text;
        }
        List<MatchResult> paths = (text.indexOf('\n') < 0 ? PATH : USUAL_PATH)
                .matcher(text)
                .results()
                .filter(path -> path.group().contains(value))
                .toList();
        return Pattern.compile(value, Pattern.LITERAL)
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        paths.stream().anyMatch(path -> path.start() < found.start() && found.end() <= path.end())
                                ? value
                                : replacement));
    }

    private static void walk(String key, Value value, BiConsumer<String, String> scalars) {
        if (value instanceof Mapping mapping) {
            Entries<Value> entries = mapping.entries();
            for (int i = 0; i < entries.size(); i++) {
                walk(entries.key(i), entries.value(i), scalars);
            }
        } else if (value instanceof Sequence list) {
            list.items().forEach(item -> walk(key, item, scalars));
        } else if (value instanceof Scalar scalar) {
            scalars.accept(key, scalar.text());
        }
    }
}
