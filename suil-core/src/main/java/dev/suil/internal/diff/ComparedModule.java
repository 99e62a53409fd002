package dev.suil.internal.diff;

import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.types.contract.RunHandlers;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.validate.Rendered;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What one module declares for a node in both revisions. Nodes with equal input share it. Thread-safe.
 *
 * @param effects what the planner has answered for those nodes, by all that it was asked
 */
record ComparedModule(
        String name,
        boolean isReady,
        ModuleItems was,
        ModuleItems is,
        Traces traces,
        Map<String, List<DeclaredResource>> old,
        Map<String, List<DeclaredResource>> now,
        Map<List<?>, EditEffect> effects) {

    static ComparedModule of(String name, boolean ready, Rendered before, Rendered after) {
        ModuleItems was = new ModuleItems(name, before);
        ModuleItems is = new ModuleItems(name, after);
        Map<String, List<DeclaredResource>> old = byName(was);
        Map<String, List<DeclaredResource>> now = byName(is);
        pairCommands(old, now);
        return new ComparedModule(name, ready, was, is, new Traces(before, after), old, now, new ConcurrentHashMap<>());
    }

    private static Map<String, List<DeclaredResource>> byName(ModuleItems module) {
        Map<String, List<DeclaredResource>> all = new LinkedHashMap<>();
        module.bySubject.forEach((name, items) ->
                all.put(name, items.stream().map(ModuleItems.Item::declared).toList()));
        all.values().removeIf(items -> items.get(0).resource() instanceof RunHandlers);
        return all;
    }

    Rendered before() {
        return was.rendered;
    }

    Rendered after() {
        return is.rendered;
    }

    List<DeclaredResource> old(String subject) {
        return old.getOrDefault(subject, List.of());
    }

    List<DeclaredResource> now(String subject) {
        return now.getOrDefault(subject, List.of());
    }

    /** The words of a command are its name. This gives an old command the name of the new one with the same conditions. */
    private static void pairCommands(Map<String, List<DeclaredResource>> old, Map<String, List<DeclaredResource>> now) {
        Map<String, String> gone = new HashMap<>();
        old.forEach((name, items) -> conditions(items)
                .filter(any -> !now.containsKey(name))
                .ifPresent(same -> gone.putIfAbsent(same, name)));
        now.forEach((name, items) -> conditions(items)
                .filter(any -> !old.containsKey(name))
                .map(gone::remove)
                .map(old::remove)
                .ifPresent(before -> old.put(name, before)));
    }

    private static Optional<String> conditions(List<DeclaredResource> items) {
        Resource resource = items.get(0).resource();
        return UnreadableFields.of(resource)
                .filter(any -> resource.id().type().equals("command"))
                .map(UnreadableFields::subject);
    }
}
