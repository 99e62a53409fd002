package dev.suil.internal.plan;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.types.contract.Replaced;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows a plan as it grows, to tell after which step an item that is right now has to be read again. */
final class Rechecks {

    private record Cause(ResourceId step, Set<Fact<?, ?>> facts) {}

    /** The latest first. */
    private final Deque<Cause> causes = new ArrayDeque<>();

    /** The facts about paths below a new link or mount. Their present answers say nothing. */
    private final Set<Fact<?, ?>> elsewhere = new HashSet<>();

    /** The packages that the plan installs. */
    private final Set<String> installed = new HashSet<>();

    void planned(Resource resource, Work work, Set<Fact<?, ?>> replaced) {
        causes.addFirst(new Cause(resource.id(), work.predicted().keySet()));
        work.changes().stream()
                .filter(change -> work.unforeseen() && change.aspect() == StepChange.Aspect.CREATION)
                .forEach(change -> installed.add(change.what().toString()));
        if (Replaced.by(resource, work.changes()).filter(Replaced::wholly).isPresent()) {
            elsewhere.addAll(replaced);
        }
    }

    /** Null if it is likely to need a change, because its path will lead elsewhere, or a package may bring it. */
    @Nullable
    ResourceId causeOf(Resource resource) {
        Set<Fact<?, ?>> reads = resource.reads();
        if (causes.isEmpty() || !Collections.disjoint(elsewhere, reads) || removesFromPackage(resource)) {
            return null;
        }
        return causes.stream()
                .filter(cause -> !Collections.disjoint(cause.facts(), reads))
                .findFirst()
                .orElse(causes.element())
                .step();
    }

    /** Whether it removes a path in the folder that a new package has in {@code /etc}, such as a default site. */
    private boolean removesFromPackage(Resource resource) {
        return !installed.isEmpty()
                && resource.footprint().claims().stream()
                        .filter(claim -> claim.kind().equals(Claim.PATH)
                                && claim.isWhole()
                                && claim.removal().equals(Removal.CLEARED))
                        .anyMatch(claim -> installed.stream()
                                .flatMap(name -> Stream.of(name, name.split("-", 2)[0]))
                                .anyMatch(name -> claim.name().startsWith("/etc/" + name + "/")));
    }
}
