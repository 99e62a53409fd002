package dev.suil.internal.template.python;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.value.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** A regular expression in Python's syntax, translated to Java's. */
final class Regex {

    private static final Pattern PART = Pattern.compile(
            "\\\\.|\\[\\^?]?(?:\\\\.|[^]\\\\])*+]|\\(\\?P<(\\w+)>|\\(\\?P=(\\w+)\\)|\\(\\??|\\{(?:\\d+|\\d*,\\d*)}|[{^]",
            Pattern.DOTALL);
    private static final Pattern REFERENCE = Pattern.compile("\\\\(?:g<(\\w+)>|([1-9]\\d?)|(.))", Pattern.DOTALL);
    private static final int MOST_STEPS = 200_000_000;

    /** Java's matcher needs a few hundred bytes of stack for each repetition of a group, as in {@code (.|\n)*}. */
    private static final long LARGE_STACK = 256L * 1024 * 1024;

    private final Map<String, Integer> names = new HashMap<>();
    private final Pattern pattern;
    private int groups;

    private Regex(String source, Builtin.Arguments args) {
        boolean multiline = args.flag("multiline", false) || source.matches("(?s)\\(\\?[a-z]*m.*");
        int flags = Pattern.UNIX_LINES
                | Pattern.UNICODE_CHARACTER_CLASS
                | (multiline ? Pattern.MULTILINE : 0)
                | (args.flag("ignorecase", false) ? Pattern.CASE_INSENSITIVE : 0);
        try {
            pattern = Pattern.compile(
                    PART.matcher(source).replaceAll(part -> Matcher.quoteReplacement(translated(part, multiline))),
                    flags);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    Messages.text("Regex.invalid", e.getDescription().replaceAll(" *[<{'].*", "")));
        }
    }

    private String translated(MatchResult part, boolean multiline) {
        String text = part.group();
        if (text.equals("(") || part.group(1) != null) {
            names.put(part.group(1) == null ? "" : part.group(1), ++groups);
            return "(";
        } else if (part.group(2) != null) {
            return "(?:\\" + names.get(part.group(2)) + ")";
        } else if (text.startsWith("[")) {
            // In Java, [ and && have a meaning inside a class.
            return "["
                    + text.substring(1)
                            .replaceAll("\\\\([\\[&])|(\\\\.)|([\\[&])", "$1$2$3")
                            .replaceAll("[\\[&]", "\\\\$0");
        }
        return switch (text) {
            case "\\Z" -> "\\z";
            case "{" -> "\\{";
            case "^" -> multiline ? "(?<![^\\n])" : "^";
            default -> text.replace("{,", "{0,");
        };
    }

    private Matcher in(@Nullable Object value) {
        return pattern.matcher(new Counted(Python.str(value)));
    }

    private @Nullable String group(MatchResult match, String name) {
        int number = name.matches("\\d{1,4}") ? Integer.parseInt(name) : names.getOrDefault(name, Integer.MAX_VALUE);
        if (number > match.groupCount()) {
            throw new IllegalArgumentException(Messages.text("Regex.noGroup"));
        }
        return match.group(number);
    }

    private String expanded(String replacement, MatchResult match) {
        return REFERENCE.matcher(replacement).replaceAll(reference -> {
            String escaped = reference.group(3);
            if (escaped == null) {
                String found = group(match, reference.group(reference.group(1) != null ? 1 : 2));
                return found == null ? "" : Matcher.quoteReplacement(found);
            }
            int known = "nrtf\\".indexOf(escaped);
            if (known < 0 && Character.isLetterOrDigit(escaped.charAt(0))) {
                throw Python.invalid("replacement");
            }
            return Matcher.quoteReplacement(known < 0 ? reference.group() : "\n\r\t\f\\".substring(known, known + 1));
        });
    }

    /** {@code rule}, repeated on a thread with a large stack if the usual one is too small. */
    private static Builtin.Rule deep(Builtin.Rule rule) {
        return (x, args) -> {
            try {
                return rule.apply(x, args);
            } catch (StackOverflowError e) {
                return onLargeStack(() -> rule.apply(x, args));
            }
        };
    }

    private static @Nullable Object onLargeStack(Supplier<@Nullable Object> search) {
        CompletableFuture<@Nullable Object> result = CompletableFuture.supplyAsync(
                search, task -> new Thread(null, task, "suil-regex", LARGE_STACK).start());
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalArgumentException(Messages.text("Regex.tooDeep"));
        }
    }

    static void addFilters(Builtin.Table filters) {
        filters.add("regex_replace", "pattern replacement ignorecase multiline count", deep((x, args) -> {
            Regex regex = new Regex(args.text("pattern", ""), args);
            String replacement = args.text("replacement", "");
            int count = args.number("count", 0);
            int[] done = {0};
            return regex.in(x)
                    .replaceAll(match -> Matcher.quoteReplacement(
                            count > 0 && done[0]++ >= count ? match.group() : regex.expanded(replacement, match)));
        }));
        filters.add("regex_search", "regex *", deep((x, args) -> {
            Regex regex = new Regex(args.text("regex"), args);
            Matcher match = regex.in(x);
            if (!match.find()) {
                return null;
            }
            return args.from(1).isEmpty()
                    ? match.group()
                    : Python.each(
                            args.from(1),
                            name -> regex.group(match, Python.string(name).replaceAll("^\\\\(g<)?|>$", "")));
        }));
        filters.add("regex_findall", "regex multiline ignorecase", deep((x, args) -> {
            List<Object> all = new ArrayList<>();
            for (Matcher match = new Regex(args.text("regex"), args).in(x); match.find(); ) {
                List<String> parts = new ArrayList<>();
                for (int i = Math.min(1, match.groupCount()); i <= match.groupCount(); i++) {
                    parts.add(Objects.requireNonNullElse(match.group(i), ""));
                }
                all.add(parts.size() == 1 ? parts.get(0) : new Tuple(parts));
            }
            return all;
        }));
        filters.add(
                "regex_escape",
                "re_type",
                (x, args) -> Python.str(x)
                        .replaceAll(
                                switch (args.text("re_type", "python")) {
                                    case "python" -> "[()\\[\\]{}?*+\\-|^$\\\\.&~#\\s]";
                                    case "posix_basic" -> "[\\].\\[^$*\\\\]";
                                    default -> throw Python.invalid("re_type");
                                },
                                "\\\\$0"));
    }

    static void addTests(Builtin.Table tests) {
        String parameters = "pattern ignorecase multiline";
        tests.add(
                "match",
                parameters,
                deep((x, args) -> new Regex(args.text("pattern"), args).in(x).lookingAt()));
        tests.add(
                "search regex",
                parameters,
                deep((x, args) -> new Regex(args.text("pattern"), args).in(x).find()));
    }

    /** A string that stops a search which would not end. */
    private static final class Counted implements CharSequence {

        private final String text;
        private int steps;

        Counted(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++steps > MOST_STEPS) {
                throw new IllegalArgumentException(Messages.text("Regex.tooSlow"));
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
