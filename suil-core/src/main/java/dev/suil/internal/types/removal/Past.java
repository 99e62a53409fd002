package dev.suil.internal.types.removal;

import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a leftover that suil created or changed.
 *
 * @param found the {@link Removable#note} from before suil's first change; null if suil created the object
 * @param left the last result of {@link Removable#left}
 * @param going the keys of the leftovers that suil created and may prune in this run, such as {@code package nginx}
 * @param declared the keys of the objects that are still declared
 * @param made those of them that suil created
 * @param adopts whether the access that it gives is to end also where suil did not give it
 * @param onlyAccess whether the run removes no more of it than that access
 */
public record Past(
        @Nullable String found,
        String left,
        Set<String> going,
        Set<String> declared,
        Set<String> made,
        boolean adopts,
        boolean onlyAccess) {

    public Past(@Nullable String found, String left, Set<String> going, Set<String> declared) {
        this(found, left, going, declared, Set.of(), false, false);
    }

    /** The past of access that suil adopts: none of it is to stay. */
    public Past withNothingFound() {
        return new Past("", left, going, declared, made, true, onlyAccess);
    }

    /** The declared paths in a folder. */
    public Set<String> declaredBelow(String folder) {
        return declared.stream()
                .filter(key -> key.matches("(?s)(file|link|directory|path) .*"))
                .map(key -> key.split(" ", 2)[1])
                .filter(name -> name.startsWith(folder + "/"))
                .collect(Collectors.toSet());
    }

    public boolean created() {
        return found == null;
    }
}
