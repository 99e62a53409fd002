package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Builtin;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The template tests, which follow {@code is} and {@code is not}, and the template functions. */
final class Tests {

    private static final int LONGEST_RANGE = 100_000;

    static final Builtin RANGE =
            new Builtin(List.of("first", "last"), (x, args) -> range(args.get("first"), args.get("last")));

    private static final Map<String, Builtin> ALL = table();

    private Tests() {}

    /** The test descriptions, keyed by signature. */
    static Map<String, String> described() {
        Map<String, String> tests = new LinkedHashMap<>();
        tests.put("defined", Messages.text("Tests.defined"));
        tests.put("empty", Messages.text("Tests.empty"));
        tests.put("null", Messages.text("Tests.null"));
        tests.put("list", Messages.text("Tests.list"));
        tests.put("mapping", Messages.text("Tests.mapping"));
        tests.put("secret", Messages.text("Tests.secret"));
        tests.put("version(other, operator)", Messages.text("Tests.version"));
        return tests;
    }

    /** The function descriptions, keyed by signature. */
    static Map<String, String> functions() {
        return Map.of("range(first, last)", Messages.text("Tests.range"));
    }

    static Map<String, Builtin> all() {
        return ALL;
    }

    private static Map<String, Builtin> table() {
        Builtin.Table tests = new Builtin.Table();
        tests.add("defined", "", (x, args) -> x != null);
        tests.add("undefined null", "", (x, args) -> x == null);
        tests.add("empty", "", (x, args) -> isEmpty(x));
        tests.add("list", "", (x, args) -> x instanceof Collection);
        tests.add("mapping", "", (x, args) -> x instanceof Map);
        tests.add("secret", "", (x, args) -> Rendering.isSecret(x));
        tests.add("version", "other operator", Tests::version);
        return tests.all();
    }

    static boolean isEmpty(@Nullable Object value) {
        return value == null
                || (value instanceof String text && text.trim().isEmpty())
                || (value instanceof Collection<?> list && list.isEmpty())
                || (value instanceof Map<?, ?> map && map.isEmpty());
    }

    private static boolean version(@Nullable Object input, Builtin.Arguments args) {
        Object other = args.get("other");
        if (input == null || other == null) {
            return false;
        }
        int order = Comparison.versions(Printed.text(input), Printed.text(other));
        return switch (args.given("operator") ? String.valueOf(args.get("operator")) : "==") {
            case "==", "=", "eq" -> order == 0;
            case "!=", "ne" -> order != 0;
            case "<", "lt" -> order < 0;
            case "<=", "le" -> order <= 0;
            case ">", "gt" -> order > 0;
            case ">=", "ge" -> order >= 0;
            default -> throw new IllegalArgumentException(Messages.text("Tests.invalidOperator"));
        };
    }

    /** The whole numbers from {@code from} to {@code to}, inclusive. */
    static List<Long> range(@Nullable Object from, @Nullable Object to) {
        if (!(from instanceof Number first) || !(to instanceof Number last)) {
            throw new IllegalArgumentException(Messages.text("Tests.rangeNeedsTwoNumbers"));
        }
        long start = first.longValue();
        long end = last.longValue();
        if (start > end) {
            return List.of();
        } else if (end - start < 0 || end - start >= LONGEST_RANGE) { // negative on overflow
            throw new IllegalArgumentException(Messages.text("Tests.rangeTooLarge", LONGEST_RANGE));
        }
        return LongStream.rangeClosed(start, end).boxed().toList();
    }
}
