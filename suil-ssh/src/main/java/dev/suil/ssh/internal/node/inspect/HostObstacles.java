package dev.suil.ssh.internal.node.inspect;

import dev.suil.internal.declared.Desired;
import dev.suil.internal.declared.LateItem;
import dev.suil.internal.module.config.ItemFields;
import dev.suil.internal.state.prune.Removing;
import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.Locks;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.internal.node.NodeFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the facts show to be in the way, although no resource would fail. */
public final class HostObstacles {

    /** Every apply records itself on the host. */
    static final Need STATE = Locks.open(StateFolder.MEMORY);

    private HostObstacles() {}

    /** Why declared resources are not in force, or will not stay so. */
    public static List<String> warnings(List<Desired> desired, Facts facts) {
        List<String> warnings = new ArrayList<>();
        // A resource warns of what it has beyond the data. That is wrong while the run removes it.
        Set<String> losing = desired.stream()
                .flatMap(module -> module.resources().stream())
                .filter(Removing::is)
                .map(item -> ((Removing) item.applied()).entry().resource())
                .collect(Collectors.toSet());
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {
                if (module.touched()) {
                    ItemFields.warnings(item.declared().fields())
                            .forEach(text -> warnings.add(Messages.text("HostObstacles.warning", item.id(), text)));
                }
                if (module.touched()
                        && !losing.contains(item.id().toString())
                        && item.declared().resource() instanceof BuiltInResource resource
                        && item.applied() instanceof BuiltInResource applied) {
                    Stream.concat(resource.warnings(facts).stream(), applied.warningsOfSecrets().stream())
                            .forEach(text -> warnings.add(Messages.text("HostObstacles.warning", item.id(), text)));
                }
            }
        }
        return warnings.stream().distinct().toList();
    }

    /** The warnings for the items that print null, and have no later chance of a value. */
    public static Stream<String> nullFacts(List<Desired> desired, NodeWork plan, Facts facts) {
        return desired.stream()
                .filter(Desired::touched)
                .flatMap(module -> module.late().stream()
                        .filter(item -> module.resources().stream()
                                .anyMatch(one -> item.ids().contains(one.id()))))
                .filter(item -> plan.resources().stream()
                        .noneMatch(
                                planned -> LateItem.waits(planned) && item.ids().contains(planned.id())))
                .flatMap(item -> item.warnings(facts).stream());
    }

    /** Fails a dry run whose apply could not start. */
    public static void refuseLockedState(Facts facts) throws NodeFailure {
        if (!STATE.isMet(facts, Set.of())) {
            throw new NodeFailure(
                    FailureCode.WOULD_FAIL,
                    Messages.text("HostObstacles.lockedState", STATE.message(facts)),
                    Messages.text("Reason.fixCause"));
        }
    }
}
