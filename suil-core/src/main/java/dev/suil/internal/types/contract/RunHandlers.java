package dev.suil.internal.types.contract;

import dev.suil.resource.Footprint;
import dev.suil.resource.ResourceId;
import java.util.List;

/**
 * A point between resources at which pending handlers run, as at the end of a module. It changes nothing itself.
 *
 * @param only the names of the handlers that run here; empty for all
 */
public record RunHandlers(List<String> only) implements Inert {

    @Override
    public ResourceId id() {
        return new ResourceId("run_handlers", "here");
    }

    @Override
    public Footprint footprint() {
        return Footprint.NONE;
    }
}
