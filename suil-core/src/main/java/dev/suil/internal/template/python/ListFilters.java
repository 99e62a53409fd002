package dev.suil.internal.template.python;

import static dev.suil.internal.template.python.Python.attribute;
import static dev.suil.internal.template.python.Python.each;
import static dev.suil.internal.template.python.Python.list;
import static dev.suil.internal.template.value.Undefined.used;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Tuple;
import dev.suil.internal.template.value.Undefined;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The filters of Jinja and Ansible for lists and mappings. */
final class ListFilters {

    private ListFilters() {}

    static void addTo(Builtin.Table filters) {
        filters.add("list", "", (x, args) -> list(x));
        filters.add("length count", "", (x, args) -> (long) list(x).size());
        filters.add("first", "", (x, args) -> Python.item(list(x), 0L, noItems()));
        filters.add("last", "", (x, args) -> Python.item(list(x), -1L, noItems()));
        filters.add(
                "reverse",
                "",
                (x, args) -> Python.slice(MarkedText.unmarked(x) instanceof String ? x : list(x), null, null, -1L));
        filters.add(
                "join",
                "d attribute",
                (x, args) -> Python.joined(attributes(x, args), args.given("d") ? Python.str(args.get("d")) : ""));
        filters.add("sum", "attribute start", (x, args) -> {
            Object sum = args.given("start") ? args.get("start") : Long.valueOf(0);
            for (Object item : attributes(x, args)) {
                sum = Numbers.calculate("+", sum, MarkedText.typed(item));
            }
            return sum;
        });
        filters.add(
                "sort",
                "reverse case_sensitive attribute",
                (x, args) -> sorted(list(x), args, item -> {
                    Object names = args.get("attribute");
                    List<?> paths = names instanceof String text
                            ? List.of(text.split(",", -1))
                            : Collections.singletonList(names);
                    return each(paths, path -> key(item, path, args));
                }));
        filters.add("dictsort", "case_sensitive by reverse", (x, args) -> {
            String by = args.text("by", "key");
            if (!by.equals("key") && !by.equals("value")) {
                throw Python.invalid("by");
            }
            return sorted(Python.items(x), args, pair -> key(pair, by.equals("key") ? "0" : "1", args));
        });
        filters.add("min", "case_sensitive attribute", (x, args) -> extreme(x, args, -1));
        filters.add("max", "case_sensitive attribute", (x, args) -> extreme(x, args, 1));
        filters.add(
                "unique",
                "case_sensitive attribute",
                (x, args) -> unique(list(x), item -> key(item, args.get("attribute"), args)));
        filters.add("groupby", "attribute default case_sensitive", ListFilters::grouped);
        filters.add("batch", "linecount fill_with", ListFilters::batches);
        filters.add("map", "*", ListFilters::mapped);
        filters.add("select", "*", (x, args) -> selected(x, args, 0, true));
        filters.add("reject", "*", (x, args) -> selected(x, args, 0, false));
        filters.add("selectattr", "attribute *", (x, args) -> selected(x, args, 1, true));
        filters.add("rejectattr", "attribute *", (x, args) -> selected(x, args, 1, false));
        filters.add(
                "union",
                "other",
                (x, args) -> unique(list(Numbers.calculate("+", list(x), other(args))), item -> item));
        filters.add("intersect", "other", (x, args) -> among(x, other(args), true));
        filters.add("difference", "other", (x, args) -> among(x, other(args), false));
        filters.add(
                "symmetric_difference",
                "other",
                (x, args) -> Numbers.calculate("+", among(x, other(args), false), among(other(args), list(x), false)));
        filters.add(
                "flatten",
                "levels skip_nulls",
                (x, args) -> flattened(x, args.number("levels", Integer.MAX_VALUE), args.flag("skip_nulls", true)));
        filters.add("zip", "*", ListFilters::zipped);
        filters.add("product", "*", ListFilters::product);
        addMappingFilters(filters);
    }

    private static void addMappingFilters(Builtin.Table filters) {
        filters.add("items", "", (x, args) -> x instanceof Undefined ? new ArrayList<>() : Python.items(x));
        filters.add(
                "dict2items",
                "key_name value_name",
                (x, args) -> each(Python.items(x), pair -> {
                    Map<String, @Nullable Object> item = new LinkedHashMap<>();
                    item.put(args.text("key_name", "key"), attribute(pair, "0"));
                    item.put(args.text("value_name", "value"), attribute(pair, "1"));
                    return item;
                }));
        filters.add("items2dict", "key_name value_name", (x, args) -> {
            Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
            list(x).forEach(item -> map.put(
                    Python.asKey(attribute(item, args.text("key_name", "key"))),
                    used(attribute(item, args.text("value_name", "value")))));
            return map;
        });
        filters.add("combine", "*", (x, args) -> {
            if (!Set.of("recursive", "list_merge").containsAll(args.named().keySet())) {
                throw new IllegalArgumentException(Messages.text("Builtin.takes", "recursive, list_merge"));
            }
            List<@Nullable Object> all = list(args.positional());
            all.add(0, x);
            Map<?, ?> result = new LinkedHashMap<>();
            for (Object map : flattened(all, 1, true)) {
                result = combined(result, Python.mapping(map), args);
            }
            return result;
        });
        filters.add("extract", "container morekeys", (x, args) -> {
            Undefined missing = Undefined.because(Messages.text("Methods.notFound"));
            Object here = Python.item(args.required("container"), x, missing);
            for (Object key : args.get("morekeys") == null
                    ? List.of()
                    : flattened(Arrays.asList(args.get("morekeys")), 1, false)) {
                here = Python.item(here, key, missing);
            }
            return here;
        });
        filters.add("subelements", "subelements skip_missing", (x, args) -> {
            List<Object> pairs = new ArrayList<>();
            for (Object item : x instanceof Map<?, ?> map ? map.values() : list(x)) {
                Object below = attribute(item, args.text("subelements"));
                if (!(below instanceof Undefined && args.flag("skip_missing", false))) {
                    list(below).forEach(one -> pairs.add(Tuple.pair(item, one)));
                }
            }
            return pairs;
        });
    }

    private static Undefined noItems() {
        return Undefined.because(Messages.text("ListFilters.noItems"));
    }

    private static List<@Nullable Object> other(Builtin.Arguments args) {
        return list(args.required("other"));
    }

    private static List<@Nullable Object> attributes(@Nullable Object items, Builtin.Arguments args) {
        return each(items, item -> attribute(item, args.get("attribute")));
    }

    /** The value by which an item is sorted or grouped. */
    private static @Nullable Object key(@Nullable Object item, @Nullable Object path, Builtin.Arguments args) {
        Object key = MarkedText.typed(attributeOrDefault(item, path, args));
        return key instanceof String text && !args.flag("case_sensitive", false) ? text.toLowerCase(Locale.ROOT) : key;
    }

    private static @Nullable Object attributeOrDefault(
            @Nullable Object item, @Nullable Object path, Builtin.Arguments args) {
        Object value = attribute(item, path);
        return value instanceof Undefined && args.get("default") != null ? args.get("default") : value;
    }

    private static List<@Nullable Object> sorted(
            List<@Nullable Object> items, Builtin.Arguments args, Function<@Nullable Object, @Nullable Object> key) {
        int direction = args.flag("reverse", false) ? -1 : 1;
        items.sort((a, b) -> direction * Integer.signum(Python.compare(key.apply(a), key.apply(b))));
        return items;
    }

    private static @Nullable Object extreme(@Nullable Object value, Builtin.Arguments args, int direction) {
        List<@Nullable Object> items = list(value);
        Object path = args.get("attribute");
        Object best = items.isEmpty() ? noItems() : items.remove(0);
        for (Object item : items) {
            best = Integer.signum(Python.compare(key(item, path, args), key(best, path, args))) == direction
                    ? item
                    : best;
        }
        return best;
    }

    private static List<@Nullable Object> unique(
            List<@Nullable Object> items, Function<@Nullable Object, @Nullable Object> key) {
        ValueSet seen = ValueSet.of(List.of());
        List<@Nullable Object> unique = new ArrayList<>();
        for (Object item : items) {
            if (seen.add(key.apply(item))) {
                unique.add(item);
            }
        }
        return unique;
    }

    private static List<@Nullable Object> among(@Nullable Object value, List<@Nullable Object> other, boolean wanted) {
        List<@Nullable Object> items = list(value);
        ValueSet others = ValueSet.of(other);
        items.removeIf(item -> others.contains(item) != wanted);
        return unique(items, item -> item);
    }

    private static Object grouped(@Nullable Object value, Builtin.Arguments args) {
        Object path = args.required("attribute");
        List<Object> groups = new ArrayList<>();
        List<@Nullable Object> group = new ArrayList<>();
        for (Object item : sorted(list(value), args, one -> key(one, path, args))) {
            if (group.isEmpty() || !Python.equal(key(group.get(0), path, args), key(item, path, args))) {
                group = new ArrayList<>();
                groups.add(Tuple.pair(attributeOrDefault(item, path, args), group, "grouper", "list"));
            }
            group.add(item);
        }
        return groups;
    }

    private static Object batches(@Nullable Object value, Builtin.Arguments args) {
        int size = args.number("linecount", 0);
        if (size < 1) {
            throw Python.invalid("linecount");
        }
        List<@Nullable Object> items = list(value);
        while (args.get("fill_with") != null && items.size() % size != 0) {
            items.add(args.get("fill_with"));
        }
        List<Object> batches = new ArrayList<>();
        for (int i = 0; i < items.size(); i += size) {
            batches.add(list(items.subList(i, Math.min(items.size(), i + size))));
        }
        return batches;
    }

    private static Object mapped(@Nullable Object value, Builtin.Arguments args) {
        if (!Python.isTrue(value)) {
            return new ArrayList<>();
        } else if (args.positional().isEmpty()) {
            return each(value, item -> attributeOrDefault(item, args.required("attribute"), args));
        }
        Builtin filter = args.library().filter(Python.string(args.positional().get(0)));
        return each(value, item -> filter.call(item, args.from(1), args.named(), args.library()));
    }

    /** @param test the position of the test's name among the arguments */
    private static Object selected(@Nullable Object value, Builtin.Arguments args, int test, boolean wanted) {
        List<@Nullable Object> items = Python.isTrue(value) ? list(value) : new ArrayList<>();
        items.removeIf(item -> {
            Object tested = test == 0 ? item : attribute(item, args.required("attribute"));
            if (!args.from(test).isEmpty()) {
                tested = args.library()
                        .test(Python.string(args.positional().get(test)))
                        .call(tested, args.from(test + 1), args.named(), args.library());
            }
            return Python.isTrue(tested) != wanted;
        });
        return items;
    }

    private static List<@Nullable Object> flattened(@Nullable Object value, int levels, boolean skipNulls) {

        List<@Nullable Object> flat = new ArrayList<>();
        for (Object item : list(value)) {
            if (item instanceof List && levels > 0) {
                flat.addAll(flattened(item, levels - 1, skipNulls));
            } else if (!skipNulls || !(used(item) == null || "None".equals(item) || "null".equals(item))) {
                flat.add(item);
            }
        }
        return flat;
    }

    private static List<List<@Nullable Object>> lists(@Nullable Object first, Builtin.Arguments args) {
        if (!args.named().isEmpty()) {
            throw Python.invalid(args.named().keySet().iterator().next());
        }
        List<List<@Nullable Object>> lists = new ArrayList<>(List.of(list(first)));
        args.positional().forEach(other -> lists.add(list(other)));
        return lists;
    }

    private static Object zipped(@Nullable Object value, Builtin.Arguments args) {
        List<List<@Nullable Object>> lists = lists(value, args);
        return list(IntStream.range(0, lists.stream().mapToInt(List::size).min().orElse(0))
                .mapToObj(i -> new Tuple(lists.stream().map(one -> one.get(i)).toList()))
                .toList());
    }

    private static Object product(@Nullable Object value, Builtin.Arguments args) {
        List<Object> rows = List.of(new Tuple(List.of()));
        for (List<@Nullable Object> items : lists(value, args)) {
            List<Object> longer = new ArrayList<>(Numbers.small(rows.size() * (long) items.size()));
            rows.forEach(row -> items.forEach(
                    item -> longer.add(Numbers.calculate("+", row, new Tuple(Collections.singletonList(item))))));
            rows = longer;
        }
        return rows;
    }

    private static Map<?, ?> combined(Map<?, ?> low, Map<?, ?> high, Builtin.Arguments args) {
        Map<Object, @Nullable Object> all = new LinkedHashMap<>(low);
        if (Python.equal(low, high)) {
            return new LinkedHashMap<>(high);
        }
        high.forEach((key, value) -> {
            Object old = all.get(key);
            if (old instanceof Map<?, ?> a && value instanceof Map<?, ?> b && args.flag("recursive", false)) {
                all.put(key, combined(a, b, args));
            } else if (old instanceof List && value instanceof List) {
                all.put(key, combined(list(old), list(value), args.text("list_merge", "replace")));
            } else {
                all.put(key, value);
            }
        });
        return all;
    }

    private static Object combined(List<@Nullable Object> low, List<@Nullable Object> high, String how) {
        if (how.endsWith("_rp")) {
            low.removeIf(ValueSet.of(high)::contains);
        }
        return switch (how) {
            case "replace" -> high;
            case "keep" -> low;
            case "append", "append_rp" -> Numbers.calculate("+", low, high);
            case "prepend", "prepend_rp" -> Numbers.calculate("+", high, low);
            default -> throw Python.invalid("list_merge");
        };
    }
}
