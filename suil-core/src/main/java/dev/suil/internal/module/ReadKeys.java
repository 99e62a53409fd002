package dev.suil.internal.module;

import dev.suil.data.KeyPath;
import dev.suil.internal.template.DataReads;
import dev.suil.internal.template.reads.PathUse;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** The parts of a value that a module can read. Thread-safe. */
public final class ReadKeys {

    /** For a module whose reads are unknown. */
    public static final ReadKeys ALL = new ReadKeys(Set.of(List.of()));

    private final Set<List<String>> paths;
    private final Map<String, ReadKeys> below;

    /** @param paths as {@link DataReads} finds them */
    public ReadKeys(Set<List<String>> paths) {
        this.paths = paths;
        this.below = isAll() ? Map.of() : new ConcurrentHashMap<>();
    }

    public boolean isAll() {
        return paths.contains(List.<String>of());
    }

    public boolean isNothing() {
        return paths.isEmpty();
    }

    /** The keys that are read by name, sorted. */
    public Set<String> names() {
        Set<String> names = new TreeSet<>();
        paths.stream().filter(path -> !path.isEmpty()).forEach(path -> names.add(path.get(0)));
        names.removeAll(Set.of(PathUse.ANY, PathUse.LOOPED, PathUse.ITSELF));
        return names;
    }

    /** Whether a key of this name is read at any depth. */
    public boolean namesAnywhere(String key) {
        return paths.stream().anyMatch(path -> path.contains(key));
    }

    /** The shortest path to a key of this name, with {@code *} for any item or key. */
    public Optional<KeyPath> pathTo(String key) {
        return paths.stream()
                .filter(path -> path.contains(key))
                .map(path -> new KeyPath(path.subList(0, path.indexOf(key) + 1).stream()
                        .map(name -> name.startsWith("\0") ? "*" : name)
                        .toList()))
                .min(Comparator.comparingInt((KeyPath path) -> path.segments().size())
                        .thenComparing(KeyPath::toString));
    }

    /** What is read of the value of {@code key}, if this value is a mapping. */
    public ReadKeys at(String key) {
        return isAll() ? ALL : below.computeIfAbsent(key, unknown -> step(key, false));
    }

    /** What is read of any item, if this value is a list. */
    public ReadKeys items() {
        return isAll() ? ALL : below.computeIfAbsent(PathUse.ANY, unknown -> step(PathUse.ANY, true));
    }

    private ReadKeys step(String key, boolean list) {
        Set<List<String>> rests = new HashSet<>();
        for (List<String> path : paths) {
            String first = path.get(0);
            List<String> rest = path.subList(1, path.size());
            if (first.equals(PathUse.LOOPED) && !list) {
                rests.add(List.of(PathUse.ITSELF)); // a loop over a mapping gives only its keys
            } else if (list ? !first.equals(PathUse.ITSELF) : first.equals(key) || first.equals(PathUse.ANY)) {
                rests.add(rest);
            }
        }
        return new ReadKeys(rests);
    }
}
