package dev.suil.internal.secret;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hides unencrypted passwords in text that is shown to reviewers. It knows them by their names and their formats. */
public final class PlainSecretMask {

    private static final Pattern NAME = Pattern.compile("(?<![\\w.-])([\\w.-]++)[\"']?(\\h*+(?:=>|[:=])\\h*+)");
    private static final Pattern WORD = Pattern.compile("\"[^\"\n]*+\"|'[^'\n]*+'|\\S++");
    private static final Pattern REST = Pattern.compile(".++");
    private static final Pattern IN_URL = Pattern.compile("(://[^\\s/:@]*+:)(?!sha256:|<)[^\\s/@]++(?=@)");
    private static final Pattern KEY_LINE = Pattern.compile("(?m)^([-+ ]\\h*+)[A-Za-z0-9+/]{16,}+=*+$");

    /** Digests of secrets, unknown values without a string, shell code, and settings such as those of nsswitch.conf. */
    private static final Pattern PUBLIC = Pattern.compile(
            "sha256:\\p{XDigit}+.*|<[^']*>|<[(']*sha256:.*>|\\$[({].*|\\$[A-Z_]+|true|false|(files|compat)( .*)?");

    private PlainSecretMask() {}

    /** Whether the whole value of a field is hidden, such as that of {@code environment.DB_PASSWORD}. */
    public static boolean hidesField(String field) {
        return field.startsWith("secrets.") || namesSecret(field);
    }

    private static boolean namesSecret(String name) {
        return PlainSecrets.namesSecret(name) || name.endsWith("PASSWORD");
    }

    /** Hides the passwords in a value or in a unified diff. The lines stay. */
    public static String of(String text) {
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
            String bare = value.lookingAt() ? value.group().replaceAll("^[\"']|[\"']$", "") : "";
            if (PlainSecrets.isText(bare) && !PUBLIC.matcher(bare).matches()) {
                shown.append(text, done, name.end()).append(Redactor.MARK);
                done = value.end();
            }
        }
        return IN_URL.matcher(shown.append(text, done, text.length())).replaceAll("$1" + Redactor.MARK);
    }

    /** Hides the encoded lines in the diff of a file that holds a private key. */
    public static String ofPrivateKey(String diff) {
        return KEY_LINE.matcher(diff).replaceAll("$1" + Redactor.MARK);
    }
}
