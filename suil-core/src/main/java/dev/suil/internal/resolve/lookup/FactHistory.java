package dev.suil.internal.resolve.lookup;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.yaml.YamlWriter;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code facts/<node>/read.yaml}: what lookups must know of a node's saved facts besides their values.
 *
 * @param times when each file of facts was read from the host, by its name
 * @param lost the facts that had a value, and have none now
 */
public record FactHistory(Map<String, Instant> times, Set<KeyPath> lost) {

    public static final String FILE = "read.yaml";

    /** @param content null if the file is missing or damaged */
    public static FactHistory of(@Nullable Mapping content) {
        Map<String, Instant> times = new TreeMap<>();
        Set<KeyPath> lost = new HashSet<>();
        Entries<Value> entries = content == null ? Entries.empty() : content.entries();
        for (int i = 0; i < entries.size(); i++) {
            if (entries.value(i) instanceof Sequence paths) {
                paths.items().forEach(path -> KeyPath.parse(path.toString()).ifPresent(lost::add));
            } else {
                times.put(entries.key(i), time(entries.value(i).toString()));
            }
        }
        return new FactHistory(times, lost);
    }

    /** A time that cannot be read is older than all others. */
    public static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    /** The facts that have a value in the file {@code name}, by the paths that lookups use. */
    public static Map<KeyPath, Value> values(String name, @Nullable Mapping content) {
        KeyPath start = name.equals(FactFiles.OF_HOST) ? KeyPath.of(FactFiles.HOST) : KeyPath.ROOT;
        Map<KeyPath, Value> values = new HashMap<>();
        if (content != null) {
            add(start, content, 2, values);
        }
        return values;
    }

    private static void add(KeyPath path, Value value, int levels, Map<KeyPath, Value> values) {
        if (levels > 0 && value instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                add(path.child(mapping.entries().key(i)), mapping.entries().value(i), levels - 1, values);
            }
        } else if (hasValue(value)) {
            values.put(path, value);
        }
    }

    static boolean hasValue(@Nullable Written value) {
        return value != null
                && Contents.leaves(value)
                        .anyMatch(leaf -> !(leaf instanceof Scalar scalar
                                && (scalar.isNull() || scalar.text().isEmpty())));
    }

    /** The history after the file {@code name} was read again, with the facts that had and that have a value. */
    public FactHistory after(String name, Instant time, Set<KeyPath> before, Set<KeyPath> now) {
        Map<String, Instant> later = new TreeMap<>(times);
        later.put(name, time);
        Set<KeyPath> gone = new HashSet<>(lost);
        gone.addAll(before);
        gone.removeAll(now);
        return new FactHistory(later, gone);
    }

    public String text() {
        Map<String, Object> content = new LinkedHashMap<>(times);
        content.put("lost", lost.stream().map(KeyPath::toString).sorted().toList());
        return YamlWriter.write(content);
    }
}
