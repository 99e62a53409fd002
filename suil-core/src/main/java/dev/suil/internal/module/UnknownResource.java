package dev.suil.internal.module;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.Set;

/** An item that its type cannot build, because a value is unknown. It exists only in declarations without a host.
 *
 * @param named whether a host gets it under this id
 */
public record UnknownResource(ResourceId id, boolean named) implements Resource {
    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of();
    }

    @Override
    public Plan plan(Facts facts, boolean force) {
        throw new IllegalStateException(Messages.text("UnknownResource.noPlan", id));
    }
}
