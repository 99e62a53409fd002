package dev.suil.internal.yaml;

import dev.suil.data.Scalar;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Reads unquoted text by the rules of YAML 1.1, which Ansible uses: {@code yes} is a boolean, {@code 1_000} a number
 * and {@code 1e3} a string. The result means the same in YAML 1.2. Only numbers with a leading zero, such as
 * {@code 0644}, and base-60 numbers, such as {@code 12:30}, stay as written: they have type
 * {@link Scalar.Type#INTEGER}, but their authors rarely intend those numeric values.
 */
final class Yaml11Scalars {

    private static final Pattern AS_WRITTEN =
            Pattern.compile("[-+]?(0[0-7_]+|[1-9][0-9_]*(:[0-5]?[0-9])+(\\.[0-9_]*)?)");
    private static final Pattern INTEGER = Pattern.compile("[-+]?(0|[1-9][0-9_]*)");
    private static final Pattern PREFIXED = Pattern.compile("[-+]?0(b[01_]+|x[0-9a-fA-F_]+)");
    private static final Pattern FLOAT =
            Pattern.compile("[-+]?([0-9][0-9_]*\\.[0-9_]*|\\.[0-9][0-9_]*)([eE][-+][0-9]+)?");

    private Yaml11Scalars() {}

    /** Converts unquoted text that was read by the rules of YAML 1.2. */
    static Scalar of(Scalar read) {
        String text = read.text();
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "yes", "on", "true" -> isWord(text) ? as(Scalar.Type.BOOLEAN, "true", read) : read;
            case "no", "off", "false" -> isWord(text) ? as(Scalar.Type.BOOLEAN, "false", read) : read;
            default -> text.isEmpty() || read.isNull() ? read : number(text, read);
        };
    }

    /** Whether {@code text} is in lower case, in upper case, or capitalized. */
    private static boolean isWord(String text) {
        String rest = text.substring(1);
        return rest.equals(rest.toLowerCase(Locale.ROOT)) || text.equals(text.toUpperCase(Locale.ROOT));
    }

    private static Scalar number(String text, Scalar read) {
        String dense = text.replace("_", "");
        if (AS_WRITTEN.matcher(text).matches()) {
            return as(Scalar.Type.INTEGER, text, read);
        } else if (INTEGER.matcher(text).matches()) {
            return as(Scalar.Type.INTEGER, new BigInteger(dense).toString(), read);
        } else if (PREFIXED.matcher(text).matches() && !dense.matches("[-+]?0[bx]")) {
            int radix = dense.contains("x") ? 16 : 2;
            return as(Scalar.Type.INTEGER, new BigInteger(dense.replaceFirst("0[bx]", ""), radix).toString(), read);
        } else if (FLOAT.matcher(text).matches()) {
            BigDecimal number = new BigDecimal(dense);
            return as(Scalar.Type.FLOAT, number + (number.scale() == 0 ? ".0" : ""), read);
        }
        boolean named = read.type() == Scalar.Type.FLOAT
                && text.toLowerCase(Locale.ROOT).matches("[-+]?\\.(inf|nan)");
        return named ? read : as(Scalar.Type.TEXT, text, read);
    }

    private static Scalar as(Scalar.Type type, String text, Scalar read) {
        return new Scalar(type, text, read.origin());
    }
}
