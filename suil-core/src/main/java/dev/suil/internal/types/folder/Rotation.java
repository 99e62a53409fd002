package dev.suil.internal.types.folder;

import dev.suil.internal.types.contract.Inert;
import dev.suil.resource.Claim;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.Map;

/** States that a module deletes the old entries of a folder itself. It changes nothing. */
record Rotation(String path) implements Inert {

    @Override
    public ResourceId id() {
        return new ResourceId("rotation", path);
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.thing("rotation", path, Removal.ROTATED));
    }

    @Override
    public Map<String, Object> fields(Map<String, Object> item) {
        return Map.of("rotates", true);
    }
}
