package dev.suil.internal.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.plan.shortcut.Shortcut;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Two resources whose operations run as one {@link Shortcut}, if their facts allow it. */
record Joined(Resource first, Resource second) implements Resource {

    @Override
    public ResourceId id() {
        return first.id();
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(first.reads());
        reads.addAll(second.reads());
        return reads;
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        Plan one = first.plan(facts, force);
        Plan two = second.plan(facts.with(one.predicted()), force);
        for (Shortcut shortcut : Shortcut.kinds()) {
            if (shortcut.add(one.operations().get(0), List.of())
                    && shortcut.add(two.operations().get(0), List.of())) {
                return new Plan(one.changes(), List.of(shortcut.operation("both")), Map.of());
            }
        }
        assertThat(force).as("only a refused path has no shortcut").isTrue();
        return one;
    }
}
