package com.example;

import dev.suil.resource.Change;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.HostFiles;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An empty file. */
public record Mark(String path) implements ResourceType, Resource {

    @Override
    public ResourceId id() {
        return new ResourceId("mark", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(HostFiles.attributes(path));
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        return facts.get(HostFiles.attributes(path)).exists()
                ? Plan.nothing()
                : new Plan(
                        List.of(new Change.Attribute("mark", null, "set")),
                        List.of(Operation.of("mark " + path, "touch " + Sh.quote(path))),
                        Map.of());
    }
}
