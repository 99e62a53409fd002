package dev.suil.internal.types.paths;

import dev.suil.resource.Fact;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The facts that all resources of a node read. Each file looks for the folders above it here, so those have a list. */
public final class AskedFacts extends AbstractSet<Fact<?, ?>> {
    private final Set<Fact<?, ?>> all;
    private final List<Trees.Key> recursive;

    /** What the declarations set for each path. Empty if no folder has {@code recurse}. */
    private final Map<String, List<Attributes>> declared;

    /** @param attributes what each declaration sets for a path */
    public AskedFacts(Set<Fact<?, ?>> all, Stream<Map.Entry<String, Attributes>> attributes) {
        this.all = Collections.unmodifiableSet(all);
        this.recursive = recursive(all);
        this.declared = recursive.isEmpty()
                ? Map.of()
                : attributes.collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /** Whether any declaration of {@code path} sets this attribute. */
    static boolean isDeclared(Set<Fact<?, ?>> asked, String path, Function<Attributes, @Nullable String> attribute) {
        return asked instanceof AskedFacts listed
                && listed.declared.getOrDefault(path, List.of()).stream().anyMatch(one -> attribute.apply(one) != null);
    }

    /** The folders whose owner and group apply to everything in them, the deepest first. */
    static List<Trees.Key> recursive(Set<Fact<?, ?>> asked) {
        if (asked instanceof AskedFacts listed) {
            return listed.recursive;
        }
        List<Trees.Key> folders = new ArrayList<>();
        for (Fact<?, ?> fact : asked) {
            if (fact.key() instanceof Trees.Key tree && !tree.test().isEmpty()) {
                folders.add(tree);
            }
        }
        folders.sort(Comparator.comparingInt(tree -> -tree.path().length()));
        return folders;
    }

    @Override
    public boolean contains(@Nullable Object fact) {
        return all.contains(fact);
    }

    @Override
    public Iterator<Fact<?, ?>> iterator() {
        return all.iterator();
    }

    @Override
    public int size() {
        return all.size();
    }
}
