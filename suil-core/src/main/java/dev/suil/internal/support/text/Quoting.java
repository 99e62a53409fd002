package dev.suil.internal.support.text;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Writes a value as one word of another program's configuration, so that the program reads it as written.
 *
 * <pre>{@code
 * Quoting.mariadb("ab#cd")    // "ab#cd", with the quotes
 * Quoting.mariadb("64M")      // 64M
 * }</pre>
 *
 * A value that the syntax cannot hold gives an {@link IllegalArgumentException}. Its message never has the value,
 * which may be a secret.
 */
public final class Quoting {

    /** nginx and MariaDB read into a buffer of 4096 bytes. The rest is for the name of the setting. */
    private static final int MAX_BYTES = 4000;

    /** Debian's cron ignores a file with a longer command. */
    public static final int MAX_CRON_BYTES = 998;

    private static final Pattern PLAIN_CRON = Pattern.compile("[\\w@+:,./-]+");
    private static final Pattern PLAIN_SYSTEMD = Pattern.compile("[^\\s\\p{Cntrl}\"'\\\\;]+");
    private static final Pattern PLAIN_NGINX = Pattern.compile("[^\\s\\p{Cntrl}\"'\\\\;{}#]+");
    private static final Pattern PLAIN_MARIADB = Pattern.compile("(?! )[ -~&&[^\"'\\\\#]]+(?<! )");
    private static final Pattern PLAIN_WORD = Pattern.compile("[!-~&&[^\"'\\\\#]]+");

    private Quoting() {}

    /** One argument of the command in a crontab. */
    public static String cron(String value) {
        refuse(value, "\0\n", "cron");
        if (PLAIN_CRON.matcher(value).matches()) {
            return limited(value, MAX_CRON_BYTES, "cron");
        }
        // Only Debian's cron joins two backslashes, so a quote follows each of them.
        String word = value.replace("\\", "\\\0").replace("'", "'\\''").replace("\0", "''");
        return limited("'" + word.replace("%", "\\%") + "'", MAX_CRON_BYTES, "cron");
    }

    /** One argument of a command in a unit, as in {@code ExecStart=}. */
    public static String systemd(String value) {
        return systemdWord(value.replace("$", "$$"));
    }

    /** One item of a setting that takes a list and has no variables, such as {@code Environment=}. */
    public static String systemdWord(String value) {
        refuse(value, "\0", "systemd");
        String text = value.replace("%", "%%");
        return PLAIN_SYSTEMD.matcher(text).matches() ? text : inQuotes(text, true);
    }

    /** The whole value of a setting that knows no quotes, such as {@code Description=}. */
    public static String systemdLine(String value) {
        refuse(value, "\0\n\r", "systemd");
        if (!value.equals(value.trim()) || value.endsWith("\\")) {
            throw new IllegalArgumentException(Messages.text("Quoting.systemdEnds"));
        }
        return value.replace("%", "%%");
    }

    /** One argument of a directive. nginx has no escape for {@code $}. */
    public static String nginx(String value) {
        if (value.contains("$")) {
            throw new IllegalArgumentException(Messages.text("Quoting.nginxDollar"));
        }
        return nginxWithVariables(value);
    }

    /** One argument of a directive, in which {@code $name} is a variable of nginx. */
    public static String nginxWithVariables(String value) {
        refuse(value, "\0", "nginx");
        return limited(PLAIN_NGINX.matcher(value).matches() ? value : inQuotes(value, false), MAX_BYTES, "nginx");
    }

    /** The value of a setting in postgresql.conf. Every kind of setting accepts quotes, so they are always there. */
    public static String postgresql(String value) {
        refuse(value, "\0", "PostgreSQL");
        return "'"
                + value.replace("\\", "\\\\")
                        .replace("'", "''")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + "'";
    }

    /** The value of an option in an option file. */
    public static String mariadb(String value) {
        refuse(value, "\0", "MariaDB");
        return limited(PLAIN_MARIADB.matcher(value).matches() ? value : inQuotes(value, false), MAX_BYTES, "MariaDB");
    }

    /** One argument in redis.conf, or in a line for redis-cli. */
    public static String redis(String value) {
        refuse(value, "\0", "Redis");
        return PLAIN_WORD.matcher(value).matches() ? value : inQuotes(value, true);
    }

    /** One argument in haproxy.cfg. An empty argument would end the line. */
    public static String haproxy(String value) {
        refuse(value, "\0", "haproxy");
        refuseEmpty(value, "haproxy");
        return PLAIN_WORD.matcher(value).matches()
                ? value
                : inQuotes(value, true).replace("$", "\\$");
    }

    /** One path of log files. {@code *}, {@code ?} and {@code [...]} stay patterns. */
    public static String logrotate(String value) {
        refuse(value, "\0\n\r{}", "logrotate");
        refuseEmpty(value, "logrotate");
        return PLAIN_WORD.matcher(value).matches()
                ? value
                : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** How {@code text} looks inside the quotes of each syntax that can hold it, so that a secret can be masked. */
    public static Set<String> spellings(String text) {
        Set<String> spellings = new LinkedHashSet<>();
        List<UnaryOperator<String>> syntaxes = List.of(
                Quoting::cron,
                Quoting::systemd,
                Quoting::systemdWord,
                Quoting::postgresql,
                Quoting::mariadb,
                Quoting::redis,
                Quoting::haproxy,
                Quoting::logrotate);
        for (UnaryOperator<String> syntax : syntaxes) {
            try {
                // The # asks for quotes in some syntaxes, and the space in the others.
                String word = syntax.apply("# " + text);
                spellings.add(word.substring("'# ".length(), word.length() - 1));
            } catch (IllegalArgumentException e) {
                // it is never written in this syntax
            }
        }
        spellings.add(text.replace("%", "%%"));
        return spellings;
    }

    /** In double quotes, with the escapes of C. Without {@code hex}, rare control characters stay as they are. */
    private static String inQuotes(String value, boolean hex) {
        StringBuilder word = new StringBuilder("\"");
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            int escape = "\"\\\n\r\t".indexOf(c);
            if (escape >= 0) {
                word.append('\\').append("\"\\nrt".charAt(escape));
            } else if (hex && (c < ' ' || c == 0x7f)) {
                word.append(String.format(Locale.ROOT, "\\x%02x", (int) c));
            } else {
                word.append(c);
            }
        }
        return word.append('"').toString();
    }

    private static void refuse(String value, String characters, String program) {
        characters.chars().filter(c -> value.indexOf(c) >= 0).findFirst().ifPresent(c -> {
            throw new IllegalArgumentException(
                    switch (c) {
                        case 0 -> Messages.text("Quoting.zeroByte", program);
                        case '\n', '\r' -> Messages.text("Quoting.lineBreak", program);
                        default -> Messages.text("Quoting.brace", program);
                    });
        });
    }

    private static void refuseEmpty(String value, String program) {
        if (value.isEmpty()) {
            throw new IllegalArgumentException(Messages.text("Quoting.empty", program));
        }
    }

    private static String limited(String word, int bytes, String program) {
        if (word.getBytes(StandardCharsets.UTF_8).length > bytes) {
            throw new IllegalArgumentException(Messages.text("Quoting.tooLong", program, bytes));
        }
        return word;
    }
}
