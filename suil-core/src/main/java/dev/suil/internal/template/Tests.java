package dev.suil.internal.template;

import dev.suil.internal.text.Messages;
import io.pebbletemplates.pebble.extension.Function;
import io.pebbletemplates.pebble.extension.Test;
import io.pebbletemplates.pebble.extension.core.DefinedTest;
import io.pebbletemplates.pebble.extension.core.EmptyTest;
import io.pebbletemplates.pebble.template.EvaluationContext;
import io.pebbletemplates.pebble.template.PebbleTemplate;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The template tests, which follow {@code is} and {@code is not}, and the template functions. */
final class Tests {

    private static final int LONGEST_RANGE = 100_000;

    private Tests() {}

    /** The test descriptions, keyed by signature. */
    static Map<String, String> described() {
        Map<String, String> tests = new LinkedHashMap<>();
        tests.put("defined", Messages.text("Tests.defined"));
        tests.put("empty", Messages.text("Tests.empty"));
        tests.put("null", Messages.text("Tests.null"));
        tests.put("list", Messages.text("Tests.list"));
        tests.put("mapping", Messages.text("Tests.mapping"));
        tests.put("version(other, operator)", Messages.text("Tests.version"));
        return tests;
    }

    /** The function descriptions, keyed by signature. */
    static Map<String, String> functions() {
        return Map.of("range(first, last)", Messages.text("Tests.range"));
    }

    static Map<String, Test> all() {
        return Map.of(
                "defined", new DefinedTest(),
                "empty", new EmptyTest(),
                "null", new Asks(value -> value == null),
                "list", new Asks(value -> value instanceof Collection),
                "mapping", new Asks(value -> value instanceof Map),
                "version", new VersionTest());
    }

    private record Asks(Predicate<@Nullable Object> predicate) implements Test {
        @Override
        public List<String> getArgumentNames() {
            return List.of();
        }

        @Override
        public boolean apply(
                @Nullable Object input,
                Map<String, Object> args,
                PebbleTemplate self,
                EvaluationContext context,
                int line) {
            return predicate.test(input);
        }
    }

    private static final class VersionTest implements Test {
        @Override
        public List<String> getArgumentNames() {
            return List.of("other", "operator");
        }

        @Override
        public boolean apply(
                @Nullable Object input,
                Map<String, Object> args,
                PebbleTemplate self,
                EvaluationContext context,
                int line) {
            @Nullable Object other = args.get("other");
            if (input == null || other == null) {
                return false;
            }
            int order = Comparison.versions(Printed.text(input), Printed.text(other));
            return switch (String.valueOf(args.getOrDefault("operator", "=="))) {
                case "==", "=", "eq" -> order == 0;
                case "!=", "ne" -> order != 0;
                case "<", "lt" -> order < 0;
                case "<=", "le" -> order <= 0;
                case ">", "gt" -> order > 0;
                case ">=", "ge" -> order >= 0;
                default -> throw new MistakeException(Messages.text("Tests.invalidOperator"), line, self.getName());
            };
        }
    }

    /** Builds the value of a mapping literal, preserving its key order. */
    static final class MappingOf implements Function {
        @Override
        public List<String> getArgumentNames() {
            return List.of("entries");
        }

        @Override
        public Object execute(Map<String, Object> args, PebbleTemplate self, EvaluationContext context, int line) {
            List<?> entries = (List<?>) Objects.requireNonNull(args.get("entries"));
            Map<Object, Object> mapping = new LinkedHashMap<>();
            for (int i = 0; i < entries.size(); i += 2) {
                mapping.put(entries.get(i), entries.get(i + 1));
            }
            return mapping;
        }
    }

    static final class Range implements Function {
        @Override
        public List<String> getArgumentNames() {
            return List.of("first", "last");
        }

        @Override
        public Object execute(Map<String, Object> args, PebbleTemplate self, EvaluationContext context, int line) {
            if (!(args.get("first") instanceof Number first) || !(args.get("last") instanceof Number last)) {
                throw new MistakeException(Messages.text("Tests.rangeNeedsTwoNumbers"), line, self.getName());
            }
            long start = first.longValue();
            long end = last.longValue();
            if (start > end) {
                return List.of();
            } else if (end - start < 0 || end - start >= LONGEST_RANGE) { // negative on overflow
                throw new MistakeException(Messages.text("Tests.rangeTooLarge", LONGEST_RANGE), line, self.getName());
            }
            return LongStream.rangeClosed(start, end).boxed().toList();
        }
    }
}
