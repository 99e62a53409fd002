package dev.suil.internal.resolve;

import dev.suil.Directory;
import java.util.List;

/** The implementation of {@link Directory.Phase}. */
public record ResolvedPhase(String name, int parallel, int maxFailures, List<String> nodes) implements Directory.Phase {
    public ResolvedPhase {
        nodes = List.copyOf(nodes);
    }
}
