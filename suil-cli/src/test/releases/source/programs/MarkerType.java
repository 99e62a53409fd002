package org.example;

import dev.suil.resource.*;
import java.util.*;

/** A custom type that overrides the optional methods too. */
@Description("An empty file.")
public record MarkerType(String path) implements ResourceType, Resource {

    @Override
    public ResourceId id() {
        return new ResourceId("marker", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(HostChecks.exists(path));
    }

    @Override
    public Set<String> fills() {
        return Set.of(path);
    }

    @Override
    public Set<String> edits() {
        return Set.of();
    }

    @Override
    public List<Need> needs() {
        return List.of(Need.of(HostChecks.exists("/bin/sh"), found -> found, "there is no shell"));
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        return facts.get(HostChecks.exists(path)) && !force
                ? Plan.nothing()
                : new Plan(
                        List.of(new Change.Attribute("exists", "no", "yes")),
                        List.of(Operation.of("create " + path, "touch " + Sh.quote(path))),
                        Map.of(HostChecks.exists(path), true));
    }
}
