package dev.suil.ssh.internal.engine.consent;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.show.ShownPlan;
import dev.suil.internal.prune.Bookkeeper;
import dev.suil.internal.prune.LedgerChanges;
import dev.suil.internal.state.ledger.RecordedFields;
import dev.suil.internal.step.NodeWork;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.inspect.Inspection;
import dev.suil.ssh.internal.engine.journal.Journal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node's plan after it was reported and checked.
 *
 * @param work what an apply sends: without the handlers that the run defers
 * @param reported the plan as its readers see it
 * @param asserts what the host is to remember of its assertions unless an apply judges them again
 * @param refusal why the plan must not be applied; null if it may
 */
public record CheckedPlan(
        Inspection found,
        NodePlanner planner,
        NodePlanner.Result planned,
        NodeWork work,
        ShownPlan reported,
        Assertions assertions,
        Map<String, Set<String>> asserts,
        boolean afterPending,
        @Nullable NodeFailure refusal) {

    /** Whether anything changes, or an earlier apply has left the phase's {@code after} command pending. */
    public boolean hasWork() {
        return !work.isEmpty() || afterPending;
    }

    public CheckedPlan orThrow() throws NodeFailure {
        if (refusal != null) {
            throw refusal;
        }
        return this;
    }

    /** Adds to {@code facts} which fields differ from the ledger, as the changes so far have left that. */
    public Facts withEdits(Facts facts, List<Desired> desired, Journal journal) {
        return recorded(desired, journal).into(facts, planned.facts());
    }

    /** The facts that {@link #withEdits} needs for the items that a new fact has changed since the plan. */
    public Set<Fact<?, ?>> readsOfEdits(List<Desired> desired, Journal journal) {
        Set<Fact<?, ?>> reads = recorded(desired, journal).reads();
        reads.removeIf(planned.facts()::has);
        return reads;
    }

    private RecordedFields recorded(List<Desired> desired, Journal journal) {
        return new RecordedFields(found.probe().ledger().after(journal.effects(), List.of()), desired);
    }

    public Bookkeeper bookkeeper(DeclaredNode declared) {
        return planner.bookkeeper(planned, declared);
    }

    /** @param desired the latest declarations of {@code declared}, with the removals among them */
    public LedgerChanges ledgerChanges(DeclaredNode declared, List<Desired> desired) {
        return new LedgerChanges(bookkeeper(declared), planned.leftovers(), desired);
    }
}
