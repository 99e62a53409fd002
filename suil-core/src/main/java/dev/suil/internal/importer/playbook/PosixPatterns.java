package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites Python's regular expressions as POSIX ones. What has no such form stays, and the type refuses it. */
final class PosixPatterns {

    private static final Map<String, String> CLASSES = Map.of("s", "[:space:]", "d", "0-9", "w", "[:alnum:]_");
    private static final Pattern PART =
            Pattern.compile("(?s)\\\\.|\\[\\^?]?(?:\\\\.|[^]\\\\])*+]|\\(\\?:|[*+]\\?|\\{(?!\\d*,?\\d*})");

    private PosixPatterns() {}

    /** @param onlyFinds whether it only selects lines, so that groups and the length of a match do not matter */
    static String of(String pattern, boolean onlyFinds) {
        return Expressions.withoutTags(pattern, text -> {
                    // To Ansible a line has its line break, which the white space at the end of a pattern can match.
                    String ends = !onlyFinds
                            ? text
                            : text.replaceFirst("(?<!\\\\)\\\\s\\+?(\\.\\*\\$?)?$", "(\\\\s|\\$)")
                                    .replaceFirst("(?<=\\w)\\\\b$", "(\\\\W|\\$)");
                    return List.of(PART.matcher(ends)
                            .replaceAll(part -> Matcher.quoteReplacement(part(part.group(), onlyFinds))));
                })
                .get(0);
    }

    private static String part(String part, boolean onlyFinds) {
        if (part.startsWith("[")) {
            return brackets(part);
        } else if (part.matches("\\\\[sdwSDW]")) {
            return (part.matches(".[SDW]") ? "[^" : "[")
                    + CLASSES.get(part.substring(1).toLowerCase(Locale.ROOT)) + "]";
        }
        return switch (part) {
            case "\\t" -> "\t";
            case "\\<", "\\>", "\\'", "\\`" -> part.substring(1);
            case "{" -> "[{]";
            case "(?:", "*?", "+?" -> onlyFinds ? part.substring(0, 1) : part;
            default -> part;
        };
    }

    /** POSIX has no escapes in brackets: the place of a character says that it is plain. */
    private static String brackets(String set) {
        GapException.throwIf(
                set.indexOf("[:", 1) > 0 || set.contains("\\^"), Messages.text("PosixPatterns.brackets", set));
        int start = set.startsWith("[^") ? 2 : 1;
        Set<String> moved = new HashSet<>();
        String members = Pattern.compile("\\\\(.)")
                .matcher(set.substring(start, set.length() - 1))
                .replaceAll(escape -> {
                    String one = escape.group(1);
                    moved.add(one);
                    return Matcher.quoteReplacement(
                            one.matches("[]-]")
                                    ? ""
                                    : one.equals("t")
                                            ? "\t"
                                            : CLASSES.getOrDefault(one, one.matches("[^\\W_]") ? escape.group() : one));
                });
        return set.substring(0, start) + (moved.contains("]") ? "]" : "") + members + (moved.contains("-") ? "-" : "")
                + "]";
    }

    /** A pattern that matches exactly {@code text}, which may be a template. */
    static String literal(String text) {
        return Expressions.isComputed(text)
                ? Expressions.applied(text, "| string | regex_escape")
                : text.replaceAll("[\\\\.\\[(){*+?|^$]", "\\\\$0");
    }
}
