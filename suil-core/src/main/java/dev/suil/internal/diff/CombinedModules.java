package dev.suil.internal.diff;

import dev.suil.internal.diff.ModuleItems.Item;
import dev.suil.internal.module.declare.DeclarationChecks;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.types.contract.FilePrivacy;
import dev.suil.problem.Problem;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What all modules of a node declare in one revision. They are combined as for the planner, once an item needs that. */
final class CombinedModules {

    private final Lazy<List<ModuleItems>> modules;
    private final Lazy<DeclarationChecks.Checked> checked = new Lazy<>(() -> DeclarationChecks.check(built()));
    private final Lazy<Map<DeclaredResource, Resource>> adapted = new Lazy<>(this::adapt);
    private final Lazy<Facts> modes = new Lazy<>(() -> FilePrivacy.declaredModes(all().map(Item::planned)));
    private boolean combined;

    CombinedModules(Supplier<List<ModuleItems>> modules) {
        this.modules = new Lazy<>(modules);
    }

    /** The modules as they are declared, without what is unknown. */
    List<Desired> built() {
        return modules.get().stream().map(module -> module.built).toList();
    }

    private Map<DeclaredResource, Resource> adapt() {
        combined = true;
        Map<DeclaredResource, Resource> resources = new IdentityHashMap<>();
        Iterator<Resource> results = Desired.resources(checked.get().modules()).iterator();
        built().forEach(module -> module.resources().forEach(item -> resources.put(item.declared(), results.next())));
        return resources;
    }

    private Item combined(Item item) {
        boolean alone = !combined
                && DeclarationChecks.objects(item.planned())
                        .allMatch(object -> modules.get().stream()
                                        .mapToInt(module -> module.objects.getOrDefault(object, 0))
                                        .sum()
                                < 2);
        return alone
                ? item
                : new Item(
                        item.module(),
                        item.declared(),
                        adapted.get().getOrDefault(item.declared(), item.planned()),
                        item.certain());
    }

    /** What each host gets. */
    List<Desired> desired() {
        return modules.get().stream()
                .map(module -> module.with(certain(module)))
                .toList();
    }

    boolean isCombined() {
        return combined;
    }

    boolean isBroken() {
        return modules.get().stream()
                .anyMatch(module -> !module.rendered.problems().isEmpty());
    }

    /**
     * Why the declarations cannot hold together.
     *
     * @param seen the outlines of other nodes. An equal one needs no check, unless its edited objects are shared
     */
    List<Problem> problems(Set<List<Integer>> seen) {
        List<Integer> outline =
                modules.get().stream().map(module -> module.outline).toList();
        return seen.add(outline) || combined ? checked.get().problems() : List.of();
    }

    /** The declarations of an object: all that {@code module} may have, and the certain ones of the others. */
    List<Item> of(String subject, String module) {
        return modules.get().stream()
                .flatMap(one -> one.bySubject.getOrDefault(subject, List.of()).stream())
                .filter(item -> item.certain() || item.module().equals(module))
                .map(this::combined)
                .toList();
    }

    boolean has(String subject) {
        return !of(subject, "").isEmpty();
    }

    /** The certain declarations. */
    Stream<Item> all() {
        return modules.get().stream().flatMap(this::certain);
    }

    private Stream<Item> certain(ModuleItems module) {
        return module.items.stream().filter(Item::certain).map(this::combined);
    }

    Facts modes() {
        return modes.get();
    }
}
