package dev.suil.internal.types.contract;

import dev.suil.internal.step.Work;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.facts.PathKey;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node's facts about paths. It finds those in a folder under each name that the known and the declared links give it. */
public final class PathFacts {

    /** Links can form a circle. Linux follows 40. */
    private static final int MOST_LINKS = 40;

    private final NavigableMap<String, List<Fact<?, ?>>> byPath = new TreeMap<>();
    private final NavigableMap<String, Set<String>> linksByTarget = new TreeMap<>();

    public PathFacts(Facts facts, Stream<Resource> declared) {
        for (Fact<?, ?> fact : facts.all()) {
            if (fact.key() instanceof PathKey key) {
                byPath.computeIfAbsent(key.path(), any -> new ArrayList<>()).add(fact);
                if (facts.get(fact) instanceof FileState file && file.type() != FileState.Type.UNKNOWN) {
                    link(key.path(), file.target());
                }
            }
        }
        declared.forEach(resource -> {
            if (BuiltInResource.innermost(resource) instanceof Replaced.Source own) {
                own.links().forEach(this::link);
            }
        });
    }

    private void link(String path, @Nullable String target) {
        String resolved = target == null ? path : resolved(Check.parent(path), target);
        if (!resolved.equals(path)) {
            linksByTarget.computeIfAbsent(resolved, any -> new HashSet<>()).add(path);
        }
    }

    /** The absolute path that {@code target} names in {@code folder}, if no link is in the way. */
    public static String resolved(String folder, String target) {
        String path = target.startsWith("/") ? "/" : folder;
        for (String part : target.split("/", -1)) {
            if (part.equals("..")) {
                path = Check.parent(path);
            } else if (!part.isEmpty() && !part.equals(".")) {
                path = (path.equals("/") ? "/" : path + "/") + part;
            }
        }
        return path;
    }

    /** The facts that no longer hold after a step of {@code resource} has replaced a folder, except its own. */
    public Set<Fact<?, ?>> in(Replaced folder, Resource resource) {
        Set<Fact<?, ?>> found = new HashSet<>();
        for (String name : names(folder.path())) {
            below(byPath, name).values().forEach(found::addAll);
            byPath.getOrDefault(name, List.of()).stream()
                    .filter(fact ->
                            fact.source() != FilesSource.INSTANCE || (folder.itself() && name.equals(folder.path())))
                    .forEach(found::add);
        }
        found.removeAll(resource.reads());
        return found;
    }

    /** Like {@link #forgetting}, for the step of one resource alone. */
    static Work forgettingBelow(Resource resource, Work work, Facts facts) {
        return Replaced.by(resource, work.changes())
                .filter(any -> !work.isNothing())
                .map(folder -> forgetting(new PathFacts(facts, Stream.empty()).in(folder, resource), work, facts))
                .orElse(work);
    }

    /** Adds to the predictions of {@code work} that these facts are unknown. */
    public static Work forgetting(Set<Fact<?, ?>> replaced, Work work, Facts facts) {
        if (replaced.isEmpty() || work.isNothing()) {
            return work;
        }
        Map<Fact<?, ?>, Object> predicted = new HashMap<>();
        replaced.forEach(fact -> unknown(fact, facts).ifPresent(value -> predicted.put(fact, value)));
        predicted.putAll(work.predicted());
        return new Work(work.changes(), work.operations(), predicted, work.unforeseen(), work.risks());
    }

    private static <K, V> Optional<V> unknown(Fact<K, V> fact, Facts facts) {
        return fact.source() instanceof BuiltInSource<K, V> own ? own.unknown(facts.get(fact)) : Optional.empty();
    }

    /** The folder under each of its names, and the links that lead into it. */
    private Set<String> names(String folder) {
        Set<String> all = new HashSet<>(Set.of(folder));
        List<String> last = List.of(folder);
        for (int links = 0; links < MOST_LINKS && !last.isEmpty(); links++) {
            last = last.stream()
                    .flatMap(this::throughOneLink)
                    // A link to a folder above itself gives endless names, which no one declares.
                    .filter(name -> byPath.containsKey(name)
                            || !below(byPath, name).isEmpty()
                            || linksByTarget.containsKey(name))
                    .filter(all::add)
                    .toList();
        }
        return all;
    }

    private Stream<String> throughOneLink(String folder) {
        List<String> names = new ArrayList<>();
        below(linksByTarget, folder).values().forEach(names::addAll);
        for (String above = folder; !above.equals("/"); above = Check.parent(above)) {
            String rest = folder.substring(above.length());
            linksByTarget.getOrDefault(above, Set.of()).forEach(link -> names.add(link + rest));
        }
        return names.stream();
    }

    /** The character after the slash is 0. */
    private static <T> Map<String, T> below(NavigableMap<String, T> all, String folder) {
        return all.subMap(folder + "/", folder + "0");
    }
}
