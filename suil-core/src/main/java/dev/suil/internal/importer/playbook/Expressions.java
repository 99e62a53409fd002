package dev.suil.internal.importer.playbook;

import dev.suil.data.Scalar;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Takes Jinja text apart, and builds new expressions from it. */
final class Expressions {

    /** A string in quotes. */
    static final String STRING = "'[^']*+'|\"[^\"]*+\"";

    /** A printed expression, a statement or a comment. */
    static final Pattern TAG =
            Pattern.compile("(?s)\\{\\{((?:" + STRING + "|[^'\"}]++|}(?!}(?!})))*+)}}|\\{%.*?%}|\\{#.*?#}");

    private static final Pattern TOKEN = Pattern.compile(STRING + "|[(\\[{]|[)\\]}]|(?<![\\w.])\\w+");

    private Expressions() {}

    static boolean isComputed(@Nullable Object value) {
        return value instanceof String text
                ? text.contains("{{") || text.contains("{%") || text.contains("{#")
                : Plain.strings(value).anyMatch(Expressions::isComputed);
    }

    /** A template that prints {@code text}. */
    static String escaped(String text) {
        return text.replaceAll("\\{+[{%#]", "{{ '$0' }}");
    }

    static String printed(String expression) {
        return "{{ " + expression + " }}";
    }

    /** The text without white space in its tags, for a comparison. */
    static String compact(String text) {
        return TAG.matcher(text)
                .replaceAll(tag -> Matcher.quoteReplacement(tag.group().replaceAll("\\s", "")));
    }

    /** The expression of a string that has nothing else. */
    static Optional<String> whole(Object value) {
        Matcher tag = TAG.matcher(value instanceof String text ? text : "");
        return tag.lookingAt() && tag.end() == tag.regionEnd() && tag.group(1) != null
                ? Optional.of(tag.group(1).replaceAll("^-|-$", "").strip())
                : Optional.empty();
    }

    /** Whether {@link #of} gives a short expression. */
    static boolean isSimple(Object value) {
        return whole(value).isPresent()
                || value instanceof Boolean
                || value.equals(List.of())
                || value.equals(Map.of())
                || (value instanceof Scalar number && !number.text().matches("0\\d+|.*:.*"))
                || (value instanceof String text && !text.matches("(?s).*(\n|\\{[%#]|\\{\\{-|-}}).*"));
    }

    /** An expression that gives {@code value}, for use between braces. */
    static String of(Object value) {
        if (value instanceof Map) {
            return Plain.map(value).entrySet().stream()
                    .map(entry -> quoted(entry.getKey()) + ": " + of(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", " }"));
        } else if (value instanceof List<?> items) {
            return items.stream().map(Expressions::of).collect(Collectors.joining(", ", "[", "]"));
        } else if (value instanceof String text) {
            return whole(text).orElseGet(() -> joined(text));
        }
        String text = Plain.text(value);
        return Plain.isNull(value) ? "none" : isSimple(value) ? text : quoted(text);
    }

    private static String joined(String text) {
        List<String> parts = new ArrayList<>();
        int at = 0;
        for (MatchResult tag : TAG.matcher(text).results().toList()) {
            GapException.throwIf(
                    tag.group(1) == null || tag.group(1).matches("(?s)-.*|.*-"),
                    Messages.text("Expressions.statement"));
            parts.add(quoted(text.substring(at, tag.start())));
            parts.add(operand(tag.group(1).strip()));
            at = tag.end();
        }
        parts.add(quoted(text.substring(at)));
        parts.removeIf("''"::equals);
        return parts.isEmpty() ? "''" : String.join(" ~ ", parts);
    }

    /** Between braces a backslash is plain text, so nothing can be escaped. */
    static String quoted(String text) {
        if (!text.contains("'")) {
            return "'" + text + "'";
        }
        return text.contains("\"") ? "('" + text.replace("'", "' ~ \"'\" ~ '") + "')" : '"' + text + '"';
    }

    /** Refuses an expression that means something else after a move into braces or out of them. */
    static String moved(String expression) {
        GapException.throwIf(expression.contains("\\"), Messages.text("Expressions.backslash"));
        return expression;
    }

    /** The expression, in brackets if a filter or an operator would apply only to a part of it. */
    static String operand(String expression) {
        String outline = expression.replaceAll(STRING, "x");
        for (String before = ""; !before.equals(outline); ) {
            before = outline;
            outline = outline.replaceAll("[(\\[][^()\\[\\]]*[)\\]]", "x");
        }
        return outline.replaceAll("\\s*\\|\\s*", ".").matches("[\\w.]+") ? expression : "(" + expression + ")";
    }

    /** The expression, in brackets if a key or an index after it would apply only to a part of it. */
    static String atom(String expression) {
        return expression.replaceAll(STRING, "").contains("|") ? "(" + expression + ")" : operand(expression);
    }

    /** A template that applies {@code rest}, such as {@code | basename}, to a value. */
    static String applied(Object value, String rest) {
        return printed(operand(of(value)) + " " + rest);
    }

    /** One expression for conditions that must all hold. */
    static String all(List<String> conditions) {
        return conditions.stream()
                .map(one -> one.matches("(?s).*\\b(or|if)\\b.*") ? operand(one) : one)
                .collect(Collectors.joining(" and "));
    }

    /** The parts of a condition that {@code and} joins. */
    static List<String> conjuncts(String condition) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int at = 0;
        for (MatchResult token : TOKEN.matcher(condition).results().toList()) {
            depth += token.group().matches("[(\\[{]") ? 1 : token.group().matches("[)\\]}]") ? -1 : 0;
            if (depth == 0 && token.group().matches("or|if")) {
                return List.of(condition.strip());
            } else if (depth == 0 && token.group().equals("and")) {
                parts.add(condition.substring(at, token.start()).strip());
                at = token.end();
            }
        }
        parts.add(condition.substring(at).strip());
        return parts;
    }

    /** Replaces a variable, which {@code pattern} matches with any keys, in the tags of a value. */
    static Object replace(Object value, String pattern, Supplier<String> expression) {
        Pattern use = Pattern.compile(STRING + "|(?<![\\w.|])(?<!\\| )(" + pattern + ")(?!\\w|\\s*=[^=])");
        return Plain.mapStrings(
                value,
                text -> TAG.matcher(text)
                        .replaceAll(tag -> Matcher.quoteReplacement(use.matcher(tag.group())
                                .replaceAll(found -> Matcher.quoteReplacement(
                                        found.group(1) == null ? found.group() : expression.get())))));
    }

    /** Applies {@code change} to a text in which one character stands for each tag. */
    static List<String> withoutTags(String text, Function<String, List<String>> change) {
        List<String> tags = new ArrayList<>();
        String masked = Pattern.compile(TAG.pattern() + "|[\\uE000-\\uF8FF]")
                .matcher(text)
                .replaceAll(tag -> {
                    tags.add(tag.group());
                    return Character.toString(0xE000 + tags.size() - 1);
                });
        Pattern mark = Pattern.compile("[\\uE000-\\uF8FF]");
        return change.apply(masked).stream()
                .map(part -> mark.matcher(part)
                        .replaceAll(one ->
                                Matcher.quoteReplacement(tags.get(one.group().charAt(0) - 0xE000))))
                .toList();
    }

    /** Splits a text at a pattern, but not inside a tag. */
    static List<String> split(String text, String separator) {
        return text.contains("{%") ? List.of(text) : withoutTags(text, masked -> List.of(masked.split(separator, -1)));
    }

    /** A value as one word of a shell command. */
    static String shellWord(Object value) {
        return isComputed(value) ? applied(value, "| string | quote") : Sh.quote(Plain.text(value));
    }
}
