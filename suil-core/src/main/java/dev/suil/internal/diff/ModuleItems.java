package dev.suil.internal.diff;

import dev.suil.internal.module.declare.DeclarationChecks;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.validate.Rendered;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What one module declares for a node in one revision, with each package alone. Nodes with equal input share it. */
final class ModuleItems {

    final Rendered rendered;
    final List<Item> items = new ArrayList<>();
    final Map<String, List<Item>> bySubject;

    /** The items that can be checked against others. */
    final Desired built;

    /** How many of those are about each of the {@link DeclarationChecks#objects}. */
    final Map<Object, Integer> objects = new HashMap<>();

    /** A hash of its objects and handlers, without their values. */
    final int outline;

    /**
     * @param declared as its module has it
     * @param planned its resource, adapted to the other declarations of the node as far as that is known
     * @param certain whether each host gets it
     */
    record Item(String module, DeclaredResource declared, Resource planned, boolean certain) {}

    ModuleItems(String name, Rendered rendered) {
        this.rendered = rendered;
        Set<DeclaredResource> known = identities(rendered.built());
        Set<DeclaredResource> certain = identities(rendered.certain());
        List<DeclaredResource> checkable = new ArrayList<>();
        for (DeclaredResource whole : rendered.possible()) {
            for (DeclaredResource one : ResourceComparison.singles(whole)) {
                items.add(new Item(name, one, one.resource(), certain.contains(whole)));
                if (known.contains(whole)) {
                    checkable.add(one);
                    DeclarationChecks.objects(one.resource()).forEach(object -> objects.merge(object, 1, Integer::sum));
                }
            }
        }
        this.bySubject = items.stream()
                .collect(Collectors.groupingBy(
                        item -> item.planned().id().toString(), LinkedHashMap::new, Collectors.toList()));
        Declarations whole = rendered.declarations();
        this.built =
                Desired.open(name, whole == null ? new Declarations(checkable, Map.of()) : whole.outline(checkable));
        this.outline = Objects.hash(
                objects,
                built.handlers().keySet(),
                checkable.stream().map(DeclaredResource::notifies).toList());
    }

    private static Set<DeclaredResource> identities(List<DeclaredResource> items) {
        Set<DeclaredResource> all = Collections.newSetFromMap(new IdentityHashMap<>());
        all.addAll(items);
        return all;
    }

    /** The module with only these items. */
    Desired with(Stream<Item> some) {
        return built.with(
                some.map(item -> new Desired.Item(item.declared().with(item.planned()), item.planned()))
                        .toList(),
                built.handlers());
    }
}
