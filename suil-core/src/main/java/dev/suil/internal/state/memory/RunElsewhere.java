package dev.suil.internal.state.memory;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.LateItem;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** A {@code once} item on a node that does not run it. It stays declared, but has nothing on this host. */
public record RunElsewhere(Resource resource) implements Resource {

    @Override
    public ResourceId id() {
        return resource.id();
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of();
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        return Plan.nothing();
    }

    @Override
    public Footprint footprint() {
        return Footprint.NONE;
    }

    /** Takes the {@code once} items with these ids out of a node's work. */
    public static List<Desired> in(List<Desired> desired, Set<ResourceId> elsewhere) {
        return elsewhere.isEmpty()
                ? desired
                : desired.stream().map(module -> in(module, elsewhere)).toList();
    }

    private static Desired in(Desired module, Set<ResourceId> elsewhere) {
        List<Desired.Item> items = module.resources().stream()
                .map(item -> item.declared().once()
                                && elsewhere.contains(item.id())
                                && !(item.applied() instanceof RunElsewhere)
                        ? skipped(item)
                        : item)
                .toList();
        List<LateItem> late = module.late().stream()
                .filter(item -> Collections.disjoint(item.ids(), elsewhere))
                .toList();
        return new Desired(
                module.module(),
                items,
                module.handlers(),
                module.touched(),
                module.force(),
                late,
                module.fixed(),
                module.ready(),
                module.timing(),
                module.joinedLines(),
                module.formatTwo());
    }

    private static Desired.Item skipped(Desired.Item item) {
        RunElsewhere skipped = new RunElsewhere(item.declared().resource());
        return new Desired.Item(item.declared().with(skipped), skipped);
    }
}
