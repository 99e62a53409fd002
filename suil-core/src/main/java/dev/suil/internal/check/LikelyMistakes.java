package dev.suil.internal.check;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.internal.host.Declarer;
import java.util.Optional;

/** Finds the mistakes in the input of a node that can explain why a thing is no longer declared. */
public final class LikelyMistakes {

    public LikelyMistakes(Directory directory, Declarer declarer, Node node) {}

    /**
     * Returns a mistake, with its place, that can hide something that {@code module} declared before. The node need not
     * have that module any more.
     */
    public Optional<String> hiding(String module) {
        return Optional.empty();
    }
}
