package dev.suil.internal.types.contract;

import dev.suil.internal.step.Work;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.Set;

/** A resource that only says something to the planner. It reads nothing from the host, and changes nothing. */
public interface Inert extends BuiltInResource {

    @Override
    default Set<Fact<?, ?>> reads() {
        return Set.of();
    }

    @Override
    default Work work(Facts facts, boolean force) {
        return Work.nothing();
    }
}
