package dev.suil.internal.prune;

import dev.suil.internal.module.declared.CopiedFolder;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.PathFacts;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Facts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Delays removing an old file while a running program may still open it. In a copied folder, that is until all new files
 * have arrived. Behind a link, it is until the link is switched. The times are places of {@link RemovalPlaces}.
 */
public final class RemovalDelays {

    /** By folder, the first place at which its old entries are not needed. */
    private final Map<String, Integer> until = new HashMap<>();

    /** The place after each copied folder, by its first place. */
    private final NavigableMap<Integer, Integer> copies = new TreeMap<>();

    RemovalDelays(List<Desired> desired, Facts facts) {
        int first = 0;
        for (Desired module : desired) {
            for (CopiedFolder folder : CopiedFolder.in(module.resources())) {
                copies.put(first + folder.start(), first + folder.end());
                until.merge(folder.path(), first + folder.end(), Math::max);
            }
            for (Desired.Item item : module.resources()) {
                int after = ++first;
                oldTarget(item, facts).ifPresent(target -> until.merge(target, afterCopy(after - 1, after), Math::max));
            }
            first++; // the end of a module is a place too
        }
    }

    /** Where the link of {@code item} leads now; empty for any other item, and if that stays. */
    public static Optional<String> oldTarget(Desired.Item item, Facts facts) {
        return BuiltInResource.innermost(item.applied()) instanceof LinkResource link
                        && facts.has(FilesSource.attributes(link.path()))
                ? facts.get(FilesSource.attributes(link.path()))
                        .linkTarget()
                        .filter(target -> !target.equals(link.target()))
                        .map(target -> PathFacts.resolved(Check.parent(link.path()), target))
                : Optional.empty();
    }

    /** The first place at which {@code path} may be removed; {@link RemovalPlaces#FIRST} if nothing delays it. */
    int until(String path) {
        int place = RemovalPlaces.FIRST;
        for (String above = path; !until.isEmpty() && !above.equals("/"); above = Check.parent(above)) {
            place = Math.max(place, until.getOrDefault(above, RemovalPlaces.FIRST));
        }
        return place;
    }

    /** The place after the copied folder that has the item at {@code place}; {@code otherwise} if it is in none. */
    int afterCopy(int place, int otherwise) {
        Map.Entry<Integer, Integer> copy = copies.floorEntry(place);
        return copy != null && place < copy.getValue() ? copy.getValue() : otherwise;
    }
}
