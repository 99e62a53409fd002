package dev.suil.internal.prune;

import dev.suil.internal.state.ledger.Removables;
import dev.suil.internal.types.paths.RealPaths;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.Fact;
import dev.suil.resource.Removal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What a run reads about one leftover.
 *
 * @param deep whether it asks how to remove the object, and not only whether it exists
 * @param folders the folder of its path, and those of declared paths that may be the same file
 */
public record Inquiry(Removal removal, boolean deep, List<String> folders) {

    public Set<Fact<?, ?>> reads(Removable removable) {
        Set<Fact<?, ?>> reads = deep ? Removables.reads(removable) : new LinkedHashSet<>(removable.reads());
        for (String folder : folders) {
            reads.add(RealPaths.of(folder));
        }
        return reads;
    }
}
