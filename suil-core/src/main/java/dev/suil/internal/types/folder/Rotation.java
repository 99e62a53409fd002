package dev.suil.internal.types.folder;

import dev.suil.internal.step.Work;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.Map;
import java.util.Set;

/** States that a module deletes the old entries of a folder itself. It changes nothing. */
record Rotation(String path) implements BuiltInResource {

    @Override
    public ResourceId id() {
        return new ResourceId("rotation", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of();
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.thing("rotation", path, Removal.ROTATED));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        return Work.nothing();
    }

    @Override
    public Map<String, Object> fields(Map<String, Object> item) {
        return Map.of("rotates", true);
    }
}
