package dev.suil.internal.check.diff;

import dev.suil.internal.check.Rendered;
import dev.suil.resource.DeclaredResource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What one module declares for a node in both revisions. Nodes with equal input share it. Thread-safe.
 *
 * @param effects what the planner has answered for those nodes, by all that it was asked
 */
record ComparedModule(
        String name,
        boolean isReady,
        Rendered before,
        Rendered after,
        Traces traces,
        Map<String, List<DeclaredResource>> old,
        Map<String, List<DeclaredResource>> now,
        Map<List<?>, EditEffect> effects) {

    static ComparedModule of(String name, boolean ready, Rendered before, Rendered after) {
        Map<String, List<DeclaredResource>> old = ResourceComparison.byName(before.possible());
        Map<String, List<DeclaredResource>> now = ResourceComparison.byName(after.possible());
        EditsWithoutEffect.pairCommands(old, now);
        return new ComparedModule(
                name, ready, before, after, new Traces(before, after), old, now, new ConcurrentHashMap<>());
    }

    List<DeclaredResource> old(String subject) {
        return old.getOrDefault(subject, List.of());
    }

    List<DeclaredResource> now(String subject) {
        return now.getOrDefault(subject, List.of());
    }
}
