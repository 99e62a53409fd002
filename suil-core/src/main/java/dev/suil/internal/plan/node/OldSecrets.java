package dev.suil.internal.plan.node;

import dev.suil.plan.NodePlan;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the changes whose diffs could show a secret that the run no longer knows, and so cannot mask. */
public final class OldSecrets {

    private OldSecrets() {}

    /**
     * Adds the other changes of each file in which a secret is about to be replaced.
     *
     * @param hadSecret the resources that had a secret when they were last applied
     */
    public static Set<String> withNeighbours(Set<String> hadSecret, NodePlan plan) {
        Set<String> files = plan.resources().stream()
                .filter(change -> hadSecret.contains(change.id().toString()))
                .flatMap(change -> change.declared().resource().edits().stream())
                .collect(Collectors.toSet());
        Set<String> all = new HashSet<>(hadSecret);
        plan.resources().stream()
                .filter(change -> !files.isEmpty()
                        && !Collections.disjoint(
                                files, change.declared().resource().edits()))
                .forEach(change -> all.add(change.id().toString()));
        return all;
    }
}
