package dev.suil.internal.plan;

import dev.suil.internal.step.Work;
import dev.suil.internal.types.base.Replaced;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows a plan as it grows, to tell after which step an item that is right now has to be read again. */
final class Rechecks {

    private record Cause(ResourceId step, Set<Fact<?, ?>> facts) {}

    /** The latest first. */
    private final Deque<Cause> causes = new ArrayDeque<>();

    /** The facts about paths below a new link or mount. Their present answers say nothing. */
    private final Set<Fact<?, ?>> elsewhere = new HashSet<>();

    void planned(Resource resource, Work work, Set<Fact<?, ?>> replaced) {
        causes.addFirst(new Cause(resource.id(), work.predicted().keySet()));
        if (Replaced.by(resource, work.changes()).filter(Replaced::wholly).isPresent()) {
            elsewhere.addAll(replaced);
        }
    }

    /** Null if it is likely to need a change, because its path will lead elsewhere. */
    @Nullable
    ResourceId causeOf(Resource resource) {
        Set<Fact<?, ?>> reads = resource.reads();
        if (causes.isEmpty() || !Collections.disjoint(elsewhere, reads)) {
            return null;
        }
        return causes.stream()
                .filter(cause -> !Collections.disjoint(cause.facts(), reads))
                .findFirst()
                .orElse(causes.element())
                .step();
    }
}
