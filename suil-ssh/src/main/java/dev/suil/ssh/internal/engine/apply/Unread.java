package dev.suil.ssh.internal.engine.apply;

import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the resources that differ only because the host could not answer for them. */
final class Unread {

    private Unread() {}

    /** The facts of {@code resource} that were read, and are not known. */
    static Set<Fact<?, ?>> of(PlannedResource resource, Facts facts) {
        return resource.reads().stream().filter(fact -> !isKnown(fact, facts)).collect(Collectors.toSet());
    }

    static Set<Fact<?, ?>> of(NodeWork plan, Facts facts) {
        return plan.resources().stream()
                .flatMap(resource -> of(resource, facts).stream())
                .collect(Collectors.toSet());
    }

    private static <K, V> boolean isKnown(Fact<K, V> fact, Facts facts) {
        return !facts.has(fact) || fact.source().isKnown(facts.get(fact));
    }

    /** Says that the resource cannot be checked, with the reason that its own prerequisites give. */
    static String text(PlannedResource resource, Facts facts) {
        Set<Fact<?, ?>> unknown = of(resource, facts);
        String reason = resource.declared().resource().needs().stream()
                .filter(need -> !Collections.disjoint(need.reads(), unknown) && !need.isMet(facts, Set.of()))
                .map(need -> need.message(facts))
                .findFirst()
                .orElseGet(() -> Messages.text("Unread.noReason"));
        return Messages.text("Unread.notChecked", Culprit.placed(resource.declared()), reason);
    }
}
