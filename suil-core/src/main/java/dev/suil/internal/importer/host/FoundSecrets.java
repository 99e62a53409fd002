package dev.suil.internal.importer.host;

import dev.suil.internal.secret.PlainSecrets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds passwords, keys and tokens in the text of a file. If in doubt, a value counts as a secret, because unnecessary
 * encryption does no harm.
 */
final class FoundSecrets {

    /** The name of a setting whose value is a secret. */
    private static final String NAME =
            "(?<name>[\\w.-]*(?:passw(?:or)?d|passphrase|secret|token|credentials?|bindpw|rootpw"
                    + "|(?:private|secret|api|access|encryption|signing|account|shared|master)[_-]?key"
                    + "|(?<![a-z])(?:pass|pwd|psk)|requirepass|masterauth|primaryauth))";

    private static final String QUOTED = "\"[^\"\\n]*\"|'[^'\\n]*'";
    private static final String EQUALS = "[\"']?[ \\t]*(?:=>|:=|=|:)[ \\t]*";

    /** Patterns that find secrets. The group {@code value} captures the secret. */
    private static final List<Pattern> PLACES = List.of(
            // name = the rest of the line, even in a comment
            of("^[ \\t#;]*(?:export[ \\t]+|-[ \\t]+|[{,][ \\t]*)?[\"']?" + NAME + EQUALS
                    + "(?<value>\\S.*?)[ \\t\\r]*$"),
            // "name=value with spaces"
            of("(?<quote>[\"'])" + NAME + "=(?<value>.+?)\\k<quote>"),
            // name=value, name: "value with spaces"
            of("(?<![\\w.-])" + NAME + EQUALS + "(?<value>" + QUOTED + "|[^\\s\"']\\S*)"),
            // name value, at the end of a line
            of("^(?![ \\t]*[#;])(?:.*[ \\t])?" + NAME + "[ \\t]+(?<value>" + QUOTED + "|\\S+)[ \\t]*;?[ \\t\\r]*$"),
            // --password value
            of("(?<![\\w-])--?" + NAME + "[ \\t]+(?<value>" + QUOTED + "|[^\\s-]\\S*)"),
            // -u user:value, auth user:value
            of("[ \\t](?:-u|--user|auth)[ \\t]*[\"']?[^\\s:\"'/]+:(?!\\d+\\b)(?<value>[^\\s\"'/:]+)"),
            // mysqldump -pvalue
            of("\\b(?:mysql|mariadb)\\S*[ \\t][^\\n|;]*?-p(?<value>[^\\s-]\\S*)"),
            of("authorization\\W+(?:bearer|basic|token)[ \\t]+(?<value>[^\\s\"']+)"),
            // scheme://user:value@host
            of("[a-z][a-z0-9+.-]*://[^\\s/:@\"']*:(?<value>[^\\s/@\"']+)@"),
            // hashes as in /etc/shadow and htpasswd
            of("(?<value>[$](?:1|2[abxy]|5|6|7|y|gy|apr1|argon2id?|pbkdf2[\\w-]*)[$][^\\s:\"',;]{8,})"));

    /** Values that are not secrets: configuration keywords, variables, placeholders, and system paths. */
    private static final Pattern HARMLESS = of("[\\[\\]{}()|>,;*!x]*|yes|no|on|off|true|false|none|null|nil|ask|prompt"
            + "|required|optional|sufficient|requisite|include|default|all|(?:files|compat)\\b.*|[{(\\[]|<.*>|%.*%"
            + "|/(?:etc|run|var|srv|opt|home|usr|root|tmp|dev|proc|mnt)(?:/.*)?|(?-i:[$](?:[{(].*|[A-Z_][A-Z0-9_]*))");

    private static final Pattern VARIABLE = Pattern.compile("[$]\\w+");

    /** Matches the start of a multiline value. */
    private static final Pattern BLOCK = Pattern.compile("[|>][+-]?|\"\"\"|'''|<<.*|.*\\\\");

    private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY-----|AGE-SECRET-KEY-1");

    /** Files that contain only secrets. */
    private static final Pattern FILE =
            of(".*/([.]pgpass|[.]netrc|id_[^/]*(?<![.]pub)|[^/]*([.]keys?|[.]keytab|[.]psk|htpasswd[^/]*))");

    /** Matches comment lines, in whose prose a name is no setting. */
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*[#;].*");

    /** Longer lines are not searched: this could take too long. */
    private static final int LONGEST_LINE = 2000;

    private FoundSecrets() {}

    /**
     * A secret in a string.
     *
     * @param name the name of its setting; empty for none
     */
    record Part(int from, int to, String name) {}

    private static Pattern of(String regex) {
        return Pattern.compile("(?im)" + regex);
    }

    /** Whether the whole file is a secret, or contains one that cannot be extracted. */
    static boolean isWhole(String path, String text) {
        return !path.startsWith("/etc/sudoers")
                && (text.lines().anyMatch(line -> line.length() > LONGEST_LINE)
                        || FILE.matcher(path).matches()
                        || PRIVATE_KEY.matcher(text).find()
                        || values(text).stream()
                                .anyMatch(part -> BLOCK.matcher(text.substring(part.from(), part.to()))
                                        .matches()));
    }

    /** The secrets in a file, in order and without overlaps. */
    static List<Part> parts(String path, String text) {
        if (path.startsWith("/etc/sudoers")) {
            return List.of(); // NOPASSWD: ALL
        }
        boolean script = text.startsWith("#!");
        return united(values(text).stream()
                .filter(part -> {
                    String value = text.substring(part.from(), part.to());
                    return !HARMLESS.matcher(value).matches()
                            && !(script && VARIABLE.matcher(value).matches());
                })
                .toList());
    }

    private static List<Part> values(String text) {
        List<Part> found = new ArrayList<>();
        for (Pattern place : PLACES) {
            boolean named = place.pattern().contains(NAME);
            for (Matcher matcher = place.matcher(text); matcher.find(); ) {
                String name = named ? matcher.group("name") : "";
                // In the prose of a comment, only name=value is a setting.
                if (!named
                        || !isComment(text, matcher.start())
                        || text.startsWith("=", matcher.end("name"))
                        || text.startsWith(" =", matcher.end("name"))) {
                    found.add(unquoted(text, new Part(matcher.start("value"), matcher.end("value"), name)));
                }
            }
        }
        for (Matcher token = PlainSecrets.tokens(text); token.find(); ) {
            int to = token.end();
            while (to < text.length()
                    && !Character.isWhitespace(text.charAt(to))
                    && "\"',;".indexOf(text.charAt(to)) < 0) {
                to++;
            }
            found.add(new Part(token.start(), to, "token"));
        }
        return found;
    }

    private static boolean isComment(String text, int at) {
        int start = text.lastIndexOf('\n', at - 1) + 1;
        return COMMENT.matcher(text).region(start, text.length()).lookingAt();
    }

    /** Strips trailing commas or semicolons and surrounding quotes from the value. */
    private static Part unquoted(String text, Part value) {
        int from = value.from();
        int to = value.to();
        while (to - from > 1 && ",;".indexOf(text.charAt(to - 1)) >= 0) {
            to--;
        }
        char first = text.charAt(from);
        boolean quoted = to - from > 1 && (first == '"' || first == '\'') && text.charAt(to - 1) == first;
        return quoted ? new Part(from + 1, to - 1, value.name()) : new Part(from, to, value.name());
    }

    /** Sorts {@code parts} and merges those that overlap. */
    static List<Part> united(List<Part> parts) {
        List<Part> sorted = new ArrayList<>(parts);
        sorted.sort(Comparator.comparingInt(Part::from).thenComparingInt(part -> -part.to()));
        List<Part> united = new ArrayList<>();
        for (Part part : sorted) {
            Part last = united.isEmpty() ? null : united.get(united.size() - 1);
            if (last == null || part.from() >= last.to()) {
                united.add(part);
            } else {
                united.set(united.size() - 1, new Part(last.from(), Math.max(last.to(), part.to()), last.name()));
            }
        }
        return united;
    }

    /** Returns {@code text} with each part replaced by its placeholder. */
    static String replace(String text, List<Part> parts, Function<Part, String> substitute) {
        StringBuilder replaced = new StringBuilder();
        int at = 0;
        for (Part part : parts) {
            replaced.append(text, at, part.from()).append(substitute.apply(part));
            at = part.to();
        }
        return replaced.append(text.substring(at)).toString();
    }
}
