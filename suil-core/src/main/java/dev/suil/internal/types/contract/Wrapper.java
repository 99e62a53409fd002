package dev.suil.internal.types.contract;

import dev.suil.resource.Resource;
import java.util.function.UnaryOperator;

/** A resource that only adapts another one, and lets it do the work. */
public interface Wrapper extends BuiltInResource {

    /** The resource that does the work. */
    Resource adapted();

    /** Returns a copy in which {@code change} has replaced the {@link #adapted} resource. */
    default Resource adapting(UnaryOperator<Resource> change) {
        return change.apply(this);
    }

    static Resource adapting(Resource resource, UnaryOperator<Resource> change) {
        return resource instanceof Wrapper own ? own.adapting(change) : change.apply(resource);
    }
}
