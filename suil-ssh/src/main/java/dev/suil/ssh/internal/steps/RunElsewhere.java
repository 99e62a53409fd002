package dev.suil.ssh.internal.steps;

import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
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
}
