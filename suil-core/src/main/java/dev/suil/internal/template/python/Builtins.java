package dev.suil.internal.template.python;

import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Namespace;
import dev.suil.internal.template.value.Undefined;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The filters, tests and functions of Jinja and Ansible, by name. */
public final class Builtins {

    public static final Map<String, Builtin> FILTERS = filters();
    public static final Map<String, Builtin> TESTS = tests();
    public static final Map<String, Builtin> FUNCTIONS = functions();

    private static final int LONGEST_RANGE = 100_000;
    private static final Pattern VERSION_PART = Pattern.compile("\\d+|[a-z]+|[^\\da-z.]+");

    private Builtins() {}

    private static Map<String, Builtin> filters() {
        Builtin.Table filters = new Builtin.Table();
        filters.add(
                "default d",
                "default_value boolean",
                (x, args) -> x instanceof Undefined || (args.flag("boolean", false) && !Python.isTrue(x))
                        ? args.given("default_value") ? args.raw("default_value") : ""
                        : x);
        filters.add("mandatory", "msg", (x, args) -> {
            if (x instanceof Undefined && Undefined.used(x) == null) {
                throw new IllegalArgumentException(Messages.text("Filters.emptyValue"));
            }
            return x;
        });
        filters.add("bool", "default", Builtins::bool);
        filters.add("ternary", "true_val false_val none_val", (x, args) -> {
            String taken = x == null && args.get("none_val") != null
                    ? "none_val"
                    : Python.isTrue(x) ? "true_val" : "false_val";
            return args.given(taken) ? args.raw(taken) : args.required(taken);
        });
        filters.add(
                "to_json",
                JsonDump.PARAMETERS,
                (x, args) -> JsonDump.of(args, -1, false).text(x, 0));
        filters.add(
                "to_nice_json",
                JsonDump.PARAMETERS,
                (x, args) -> JsonDump.of(args, 4, true).text(x, 0));
        filters.add(
                "tojson",
                "indent",
                (x, args) -> Pattern.compile("[<>&']")
                        .matcher(JsonDump.of(args, -1, true).text(x, 0))
                        .replaceAll(one -> "\\\\u" + Python.hex(one.group().charAt(0), 4)));
        filters.add("to_yaml", YamlDump.PARAMETERS, (x, args) -> YamlDump.text(x, args, false));
        filters.add("to_nice_yaml", YamlDump.PARAMETERS, (x, args) -> YamlDump.text(x, args, true));
        Documents.addTo(filters);
        TextFilters.addTo(filters);
        ListFilters.addTo(filters);
        Numbers.addFilters(filters);
        Regex.addFilters(filters);
        return filters.all();
    }

    private static @Nullable Object bool(@Nullable Object value, Builtin.Arguments args) {
        if (!(MarkedText.unmarked(value) instanceof String text)) {
            return value == null ? null : Boolean.valueOf(Python.equal(value, 1L));
        }
        Boolean truth = text.equals("1") || text.equals("0") ? Boolean.valueOf(text.equals("1")) : Truth.ofWord(text);
        return truth != null ? truth : Numbers.unconverted(text, args, false, Messages.text("Builtins.notBoolean"));
    }

    private static Map<String, Builtin> tests() {
        Builtin.Table tests = new Builtin.Table();
        tests.add("defined", "", (x, args) -> !(x instanceof Undefined));
        tests.add("undefined", "", (x, args) -> x instanceof Undefined);
        tests.add("none", "", (x, args) -> x == null || Undefined.isEmpty(x));
        tests.add("boolean", "", (x, args) -> MarkedText.typed(x) instanceof Boolean);
        tests.add("true", "", (x, args) -> Boolean.TRUE.equals(MarkedText.typed(x)));
        tests.add("false", "", (x, args) -> Boolean.FALSE.equals(MarkedText.typed(x)));
        tests.add("number", "", (x, args) -> Numbers.is(MarkedText.typed(x)));
        tests.add("integer", "", (x, args) -> x instanceof Number && Numbers.isWhole(x));
        tests.add("float", "", (x, args) -> x instanceof Number && !Numbers.isWhole(x));
        tests.add("string", "", (x, args) -> MarkedText.unmarked(MarkedText.typed(x)) instanceof String);
        tests.add("mapping", "", (x, args) -> x instanceof Map);
        tests.add("sequence", "", (x, args) -> hasItems(x));
        tests.add("iterable", "", (x, args) -> hasItems(Undefined.used(x)));
        tests.add("truthy", "", (x, args) -> Python.isTrue(x));
        tests.add("falsy", "", (x, args) -> !Python.isTrue(x));
        tests.add(
                "lower",
                "",
                (x, args) -> Methods.hasOnly(Python.str(x), Character::isLowerCase, Character::isUpperCase));
        tests.add(
                "upper",
                "",
                (x, args) -> Methods.hasOnly(Python.str(x), Character::isUpperCase, Character::isLowerCase));
        tests.add("abs", "", (x, args) -> Python.string(x).startsWith("/"));
        tests.add("even", "", (x, args) -> Python.equal(Numbers.calculate("%", x, 2L), 0L));
        tests.add("odd", "", (x, args) -> Python.equal(Numbers.calculate("%", x, 2L), 1L));
        tests.add("divisibleby", "num", (x, args) -> Python.equal(Numbers.calculate("%", x, args.required("num")), 0L));
        tests.add("sameas", "other", (x, args) -> {
            Object other = args.required("other");
            if (other != null && !(other instanceof Boolean)) {
                throw new IllegalArgumentException(Messages.text("Builtins.sameAs"));
            }
            return Objects.equals(MarkedText.typed(x), other);
        });
        tests.add("eq equalto ==", "other", (x, args) -> Python.equal(x, args.required("other")));
        tests.add("ne !=", "other", (x, args) -> !Python.equal(x, args.required("other")));
        tests.add("lt lessthan <", "other", (x, args) -> Python.compare(x, args.required("other")) < 0);
        tests.add("le <=", "other", (x, args) -> Python.compare(x, args.required("other")) <= 0);
        tests.add("gt greaterthan >", "other", (x, args) -> Python.compare(x, args.required("other")) > 0);
        tests.add("ge >=", "other", (x, args) -> Python.compare(x, args.required("other")) >= 0);
        tests.add("in", "seq", (x, args) -> Python.contains(args.required("seq"), x));
        tests.add("contains", "value", (x, args) -> Python.contains(x, args.required("value")));
        tests.add("subset issubset", "other", (x, args) -> hasAll(args.required("other"), x));
        tests.add("superset issuperset", "other", (x, args) -> hasAll(x, args.required("other")));
        tests.add("any", "", (x, args) -> Python.list(x).stream().anyMatch(Python::isTrue));
        tests.add("all", "", (x, args) -> Python.list(x).stream().allMatch(Python::isTrue));
        tests.add("version version_compare", "version operator strict version_type", Builtins::version);
        Regex.addTests(tests);
        return tests.all();
    }

    private static boolean hasItems(@Nullable Object value) {
        return MarkedText.unmarked(value) instanceof String || value instanceof Collection || value instanceof Map;
    }

    private static boolean hasAll(@Nullable Object all, @Nullable Object some) {
        return Python.list(some).stream().allMatch(ValueSet.of(Python.list(all))::contains);
    }

    private static Object version(@Nullable Object value, Builtin.Arguments args) {
        if (Undefined.isEmpty(value)) {
            return false;
        }
        boolean loose = !args.flag("strict", false)
                && args.text("version_type", "loose").equals("loose");
        int order = Python.compare(version(value, loose), version(args.required("version"), loose));
        return switch (args.text("operator", "eq")) {
            case "==", "=", "eq" -> order == 0;
            case "!=", "<>", "ne" -> order != 0;
            case "<", "lt" -> order < 0;
            case "<=", "le" -> order <= 0;
            case ">", "gt" -> order > 0;
            case ">=", "ge" -> order >= 0;
            default -> throw new IllegalArgumentException(Messages.text("Tests.invalidOperator"));
        };
    }

    private static List<Object> version(@Nullable Object value, boolean loose) {
        String text = Python.str(value);
        if (!Python.isTrue(MarkedText.unmarked(value)) || (!loose && !text.matches("\\d+(\\.\\d+){1,2}"))) {
            throw new IllegalArgumentException(Messages.text("Builtins.notVersion"));
        }
        return VERSION_PART
                .matcher(loose || text.matches(".*\\..*\\..*") ? text : text + ".0")
                .results()
                .map(MatchResult::group)
                .<Object>map(part -> Character.isDigit(part.charAt(0)) ? Numbers.of(new BigInteger(part)) : part)
                .toList();
    }

    private static Map<String, Builtin> functions() {
        Builtin.Table functions = new Builtin.Table();
        functions.add("dict", "*", (x, args) -> Methods.dict(args));
        functions.add("namespace", "*", (x, args) -> new Namespace(Methods.dict(args)));
        functions.add(
                "range",
                "start stop step",
                (x, args) -> range(
                        args.given("stop") ? args.get("start") : Long.valueOf(0),
                        args.required(args.given("stop") ? "stop" : "start"),
                        args.given("step") ? args.get("step") : Long.valueOf(1)));
        return functions.all();
    }

    /** The whole numbers from {@code first} up to, but without, {@code end}. */
    public static List<Object> range(@Nullable Object first, @Nullable Object end, @Nullable Object by) {
        BigInteger stop = Numbers.whole(end);
        BigInteger step = Numbers.whole(by);
        if (step.signum() == 0) {
            throw Python.invalid("step");
        }
        List<Object> numbers = new ArrayList<>();
        for (BigInteger next = Numbers.whole(first); stop.compareTo(next) == step.signum(); next = next.add(step)) {
            if (numbers.size() == LONGEST_RANGE) {
                throw new IllegalArgumentException(Messages.text("Tests.rangeTooLarge", LONGEST_RANGE));
            }
            numbers.add(Numbers.of(next));
        }
        return numbers;
    }
}
