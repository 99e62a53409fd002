package dev.suil.internal.diff;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What Git knows about input that suil cannot follow: Nix can read any file, and a link that leaves the repository has
 * no history. All paths are relative to the workspace.
 *
 * @param links the links that leave the repository in either revision
 * @param changed finds the files outside {@code data/} that differ; called only if a module has such input
 */
public record UnseenInput(Set<String> links, Supplier<List<String>> changed) {
    public static final UnseenInput NONE = new UnseenInput(Set.of(), List::of);

    /** Whether the code or the data of {@code module} can be behind one of the links. */
    boolean isLinked(String module) {
        return links.stream()
                .map(link -> link + "/")
                .anyMatch(link -> !link.startsWith("modules/")
                        || link.equals("modules/")
                        || link.startsWith("modules/" + module + "/"));
    }
}
