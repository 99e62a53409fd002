package dev.suil.internal.check.diff;

import dev.suil.internal.check.Rendered;
import dev.suil.internal.declared.Declarations;
import dev.suil.internal.declared.Desired;
import dev.suil.internal.module.declare.DeclarationChecks;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.types.base.FilePrivacy;
import dev.suil.problem.Problem;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** What all modules of a node declare in one revision, combined as for the planner. Thread-safe. */
final class CombinedModules {

    private final List<Desired> desired = new ArrayList<>();
    private final List<Problem> problems;
    private final boolean broken;
    private final Map<String, List<Item>> bySubject = new LinkedHashMap<>();
    private final Lazy<Facts> modes = new Lazy<>(() -> FilePrivacy.declaredModes(all().map(Item::planned)));

    /**
     * @param declared as its module has it
     * @param planned its resource, adapted to the other declarations
     * @param certain whether each host gets it
     */
    record Item(String module, DeclaredResource declared, Resource planned, boolean certain) {}

    CombinedModules(Map<String, Rendered> modules) {
        List<Desired> built = new ArrayList<>();
        modules.forEach((name, module) -> built.add(desired(name, module, ResourceComparison.singles(module.built()))));
        DeclarationChecks.Checked checked = DeclarationChecks.check(built);
        this.problems = checked.problems();
        this.broken =
                modules.values().stream().anyMatch(module -> !module.problems().isEmpty());
        for (Desired combined : checked.modules()) {
            Rendered module = Objects.requireNonNull(modules.get(combined.module()));
            Iterator<Desired.Item> adapted = combined.resources().iterator();
            Set<DeclaredResource> known = identities(module.built());
            Set<DeclaredResource> certain = identities(module.certain());
            List<DeclaredResource> own = new ArrayList<>();
            for (DeclaredResource whole : module.possible()) {
                for (DeclaredResource one : ResourceComparison.singles(List.of(whole))) {
                    Resource planned = known.contains(whole) ? adapted.next().applied() : one.resource();
                    bySubject
                            .computeIfAbsent(one.resource().id().toString(), any -> new ArrayList<>())
                            .add(new Item(combined.module(), one, planned, certain.contains(whole)));
                    if (certain.contains(whole)) {
                        own.add(one.with(planned));
                    }
                }
            }
            desired.add(desired(combined.module(), module, own));
        }
    }

    private static Set<DeclaredResource> identities(List<DeclaredResource> items) {
        Set<DeclaredResource> all = Collections.newSetFromMap(new IdentityHashMap<>());
        all.addAll(items);
        return all;
    }

    static Desired desired(String name, Rendered module, List<DeclaredResource> items) {
        Declarations whole = module.declarations();
        return Desired.open(name, new Declarations(items, whole == null ? Map.of() : whole.handlers()));
    }

    /** What each host gets. */
    List<Desired> desired() {
        return desired;
    }

    boolean isBroken() {
        return broken;
    }

    /** Why the declarations cannot hold together. */
    List<Problem> problems() {
        return problems;
    }

    /** The declarations of an object: all that {@code module} may have, and the certain ones of the others. */
    List<Item> of(String subject, String module) {
        return bySubject.getOrDefault(subject, List.of()).stream()
                .filter(item -> item.certain() || item.module().equals(module))
                .toList();
    }

    boolean has(String subject) {
        return !of(subject, "").isEmpty();
    }

    /** The certain declarations. */
    Stream<Item> all() {
        return bySubject.values().stream().flatMap(List::stream).filter(Item::certain);
    }

    Facts modes() {
        return modes.get();
    }
}
