package dev.suil.internal.support.data;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The labels of a node. As a map, it has one string for each label: the values of a list are joined with commas. The
 * static methods give the single values. They accept any map, so that labels can be passed on as plain maps. Immutable.
 */
public final class LabelMap extends AbstractMap<String, String> {

    private final Map<String, String> joined;
    private final Map<String, List<String>> lists;
    private final Set<String> switches;

    /**
     * @param joined all labels, in order
     * @param lists the values of the labels that are lists
     * @param switches the labels that are written as true or false, or as a word such as {@code no} without quotes
     */
    public LabelMap(Map<String, String> joined, Map<String, List<String>> lists, Set<String> switches) {
        this.switches = Set.copyOf(switches);
        this.joined = Collections.unmodifiableMap(new LinkedHashMap<>(joined));
        this.lists = Map.copyOf(lists);
    }

    /** The values of one label; empty if the node does not have it. */
    public static List<String> values(Map<String, String> labels, String name) {
        List<String> list = list(labels, name);
        String single = labels.get(name);
        return list != null ? list : single == null ? List.of() : List.of(single);
    }

    /** The values of each label. */
    public static Map<String, List<String>> values(Map<String, String> labels) {
        Map<String, List<String>> all = new LinkedHashMap<>();
        labels.keySet().forEach(name -> all.put(name, values(labels, name)));
        return Collections.unmodifiableMap(all);
    }

    /** The labels as they are written: each is a string, or a list of strings. */
    public static Map<String, Object> written(Map<String, String> labels) {
        Map<String, Object> all = new LinkedHashMap<>();
        labels.forEach((name, text) -> {
            List<String> list = list(labels, name);
            all.put(name, list == null ? text : list);
        });
        return Collections.unmodifiableMap(all);
    }

    /** Whether the label is written as true or false, or as a word such as {@code no} without quotes. */
    public static boolean isSwitch(Map<String, String> labels, String name) {
        return labels instanceof LabelMap map && map.switches.contains(name);
    }

    /** The values of a label that is written as a list; null for any other label. */
    public static @Nullable List<String> list(Map<String, String> labels, String name) {
        return labels instanceof LabelMap map ? map.lists.get(name) : null;
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        return joined.entrySet();
    }

    @Override
    public @Nullable String get(@Nullable Object name) {
        return joined.get(name);
    }

    @Override
    public String toString() {
        return written(this).toString();
    }
}
