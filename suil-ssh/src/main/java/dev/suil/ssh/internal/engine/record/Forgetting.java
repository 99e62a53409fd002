package dev.suil.ssh.internal.engine.record;

import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.prune.Leftover;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.memory.HostMemory;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.inspect.Inspection;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.shell.ApplyChannel;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Makes a host stop tracking the leftovers that the user has named. */
final class Forgetting {
    private Forgetting() {}

    /** Returns those leftovers. A dry run only reports them. */
    static List<PlannedLeftover> forget(NodeSession session, Inspection found) throws NodeFailure, TransportException {
        List<String> names = session.context().settings().forgotten();
        if (names.isEmpty()) {
            return List.of();
        }
        NodePlanner planner = new NodePlanner(found.scope(), found.declared());
        Map<String, PlannedLeftover> named = new LinkedHashMap<>();
        for (Leftover leftover : planner.leftovers(session.reader()::answer)) {
            LedgerEntry entry = leftover.entry();
            PlannedLeftover shown = new PlannedLeftover(
                    entry.applied().module(),
                    entry.name(),
                    leftover.givesAccess(),
                    PlannedLeftover.FORGOTTEN,
                    null,
                    false);
            if (names.stream().anyMatch(shown::matches)) {
                named.put(entry.key(), shown);
                session.report(new Events.LeftoverFound(session.name(), shown));
            }
        }
        if (!named.isEmpty() && !session.context().settings().dryRun()) {
            HostMemory memory = found.probe().memory().withLedger(found.probe().ledger());
            try (ApplyChannel channel = session.lock()) {
                HostRecorder.store(memory, memory.withLedger(planner.without(named.keySet())), found, channel);
            } catch (ApplyRefusedException e) {
                throw NodeFailure.of(e);
            }
        }
        return List.copyOf(named.values());
    }
}
