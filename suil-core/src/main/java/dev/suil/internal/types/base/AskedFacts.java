package dev.suil.internal.types.base;

import dev.suil.resource.Fact;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The facts that all resources of a node read. Each file looks for the folders above it here, so those have a list. */
public final class AskedFacts extends AbstractSet<Fact<?, ?>> {
    private final Set<Fact<?, ?>> all;
    private final List<Trees.Key> recursive;

    public AskedFacts(Set<Fact<?, ?>> all) {
        this.all = Collections.unmodifiableSet(all);
        this.recursive = recursive(all);
    }

    /** The folders whose owner and group apply to everything in them. */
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
