package dev.suil.internal.check.diff;

import dev.suil.internal.check.Rendered;
import dev.suil.internal.declared.Declarations;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.resource.Claim;
import dev.suil.resource.DeclaredResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** What one module declares for a node in both revisions. Nodes with equal input share it. Thread-safe. */
final class ComparedModule {

    private static final int MOST_RELATED = 20;

    private final String name;
    private final boolean ready;
    private final Rendered before;
    private final Rendered after;
    private final Traces traces;
    private final Lazy<Map<String, List<DeclaredResource>>> old = new Lazy<>(() -> index(true));
    private final Lazy<Map<String, List<DeclaredResource>>> now = new Lazy<>(() -> index(false));
    private final Lazy<Map<String, List<DeclaredResource>>> byPart = new Lazy<>(this::indexParts);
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
                : effects.computeIfAbsent(
                        subject, any -> EditEffect.of(old(subject), edited, related(subject, edited)));
    }

    /** The old declarations that share a file with a new one, such as the other keys of an account. */
    private List<DeclaredResource> related(String subject, DeclaredResource edited) {
        return !old(subject).isEmpty()
                ? List.of()
                : parts(edited)
                        .flatMap(part -> byPart.get().getOrDefault(part, List.of()).stream())
                        .distinct()
                        .toList();
    }

    private static Stream<String> parts(DeclaredResource declared) {
        return declared.resource().footprint().claims().stream()
                .filter(claim -> claim.kind().equals(Claim.PATH) && claim.share() == Claim.Share.PART)
                .map(Claim::name);
    }

    /** A file can have thousands of edits, so only the first few that are gone count. One may have been renamed. */
    private Map<String, List<DeclaredResource>> indexParts() {
        Map<String, List<DeclaredResource>> index = new HashMap<>();
        for (DeclaredResource one : before.certain()) {
            if (!(BuiltInResource.innermost(one.resource()) instanceof EditResource)
                    || now(one.resource().id().toString()).isEmpty()) {
                parts(one)
                        .forEach(part -> index.computeIfAbsent(part, any -> new ArrayList<>())
                                .add(one));
            }
        }
        index.replaceAll((part, all) -> all.subList(0, Math.min(all.size(), MOST_RELATED)));
        return index;
    }
}
