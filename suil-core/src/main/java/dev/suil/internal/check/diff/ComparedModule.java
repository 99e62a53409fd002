package dev.suil.internal.check.diff;

import dev.suil.internal.check.Rendered;
import dev.suil.internal.declared.Declarations;
import dev.suil.internal.resolve.Lazy;
import dev.suil.resource.DeclaredResource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
/** What one module declares for a node in both revisions. Nodes with equal input share it. Thread-safe. */
final class ComparedModule {

    private final String name;
    private final boolean ready;
    private final Rendered before;
    private final Rendered after;
    private final Traces traces;
    private final Lazy<Map<String, List<DeclaredResource>>> old = new Lazy<>(() -> index(true));
    private final Lazy<Map<String, List<DeclaredResource>>> now = new Lazy<>(() -> index(false));
    private final Map<String, EditEffect> effects = new ConcurrentHashMap<>();

    ComparedModule(String name, boolean ready, Rendered before, Rendered after) {
        this.name = name;
        this.ready = ready;
        this.before = before;
        this.after = after;
        this.traces = new Traces(before, after);
    }

    private Map<String, List<DeclaredResource>> index(boolean isOld) {
        Map<String, List<DeclaredResource>> index =
                ResourceComparison.byName(new Declarations((isOld ? before : after).possible(), Map.of()));
        if (isOld) {
            EditsWithoutEffect.pairCommands(index, now.get());
        }
        return index;
    }

    String name() {
        return name;
    }

    boolean isReady() {
        return ready;
    }

    Rendered before() {
        return before;
    }

    Rendered after() {
        return after;
    }

    Traces traces() {
        return traces;
    }

    List<DeclaredResource> old(String subject) {
        return old.get().getOrDefault(subject, List.of());
    }

    List<DeclaredResource> now(String subject) {
        return now.get().getOrDefault(subject, List.of());
    }

    /** The declarations of a subject that the old revision does not have in this form. */
    List<DeclaredResource> edited(String subject) {
        return now(subject).stream()
                .filter(one -> old(subject).stream().noneMatch(other -> ResourceComparison.isSame(other, one)))
                .toList();
    }

    EditEffect effect(String subject, DeclaredResource edited) {
        return now(subject).size() > 1
                ? EditEffect.of(old(subject), edited)
                : effects.computeIfAbsent(subject, any -> EditEffect.of(old(subject), edited));
    }
}
