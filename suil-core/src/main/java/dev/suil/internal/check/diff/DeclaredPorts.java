package dev.suil.internal.check.diff;

import dev.suil.internal.plan.StepDescriptions;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.template.Unknown;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.network.FirewallRules;
import dev.suil.internal.types.network.PortAccess;
import dev.suil.resource.Access;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.ResourceId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import dev.suil.plan.StepInfo.Effect;

/** The ports that an edit of a firewall item opens and closes. Its ports and senders can be unknown. */
final class DeclaredPorts {

    private static final String FIREWALL = "firewall default";

    private DeclaredPorts() {}

    static boolean isItem(DeclaredResource declared) {
        ResourceId id = declared.resource().id();
        return id.type().equals("firewall") && !id.toString().equals(FIREWALL);
    }

    static List<AccessChange> of(ComparedModule module, String subject, BothRevisions node) {
        boolean known = Stream.concat(module.old(subject).stream(), module.now(subject).stream())
                .allMatch(EditEffect::isKnown);
        Set<Access> before = ports(module, subject, known, true);
        Set<Access> after = ports(module, subject, known, false);
        boolean on = node.now(FIREWALL).stream().anyMatch(one -> !StepDescriptions.isAbsent(one.declared()));
        if (!on
                && (!node.now(FIREWALL).isEmpty()
                        || Stream.concat(before.stream(), after.stream()).allMatch(port -> port.who().isEmpty()))) {
            return List.of(); // every port is open anyway
        }
        return Stream.concat(
                        after.stream().filter(port -> !before.contains(port)).map(port -> AccessChange.of(Effect.BEGINS, port)),
                        before.stream().filter(port -> !after.contains(port)).map(port -> AccessChange.of(Effect.ENDS, port)))
                .toList();
    }

    private static Set<Access> ports(ComparedModule module, String subject, boolean known, boolean old) {
        Set<Access> ports = new LinkedHashSet<>();
        for (DeclaredResource item : old ? module.old(subject) : module.now(subject)) {
            if (known && BuiltInResource.innermost(item.resource()) instanceof FirewallRules built) {
                ports.addAll(PortAccess.in(built.rules()));
            } else if (!StepDescriptions.isAbsent(item)) {
                String unknownPort = "<" + item.resource().id().name() + ">";
                Traces traces = module.traces();
                ports.addAll(PortAccess.of(
                        traces.items(subject, "ports", old).stream()
                                .map(port -> Unknown.is(port) ? unknownPort : port)
                                .toList(),
                        traces.items(subject, "protocol", old),
                        traces.items(subject, "from", old).stream().map(Unknown::shown).toList()));
            }
        }
        return ports;
    }
}
