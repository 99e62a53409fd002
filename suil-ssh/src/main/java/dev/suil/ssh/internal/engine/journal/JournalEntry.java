package dev.suil.ssh.internal.engine.journal;

import dev.suil.internal.prune.Removing;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.state.ledger.LedgerChange;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Footprint;
import dev.suil.resource.ResourceId;
import java.util.Optional;

/**
 * One change of an apply.
 *
 * @param number names it on the host, in the journal there and in the copies of the undo
 * @param round 0 if it is in the node's plan; higher if earlier changes have made it necessary
 * @param ledger what it means for the ledger if it takes effect; for a failed or restored change, what it has left
 */
public record JournalEntry(
        int number, int round, String module, PlannedResource resource, ChangeStatus status, LedgerChange ledger) {
    public ResourceId id() {
        return resource.id();
    }

    public boolean isDone() {
        return status == ChangeStatus.DONE;
    }

    /** Whether it only waits for a condition, and changes nothing. */
    public boolean isCheck() {
        return footprint().claims().isEmpty();
    }

    /** Whether a failure has kept it from being done. */
    public boolean isUnfinished() {
        return status == ChangeStatus.PLANNED
                || status == ChangeStatus.UNKNOWN
                || status == ChangeStatus.FAILED && !resource.declared().optional();
    }

    public Footprint footprint() {
        return resource.declared().resource().footprint();
    }

    /** Empty unless it prunes a leftover. */
    public Optional<Removing> removal() {
        return resource.declared().resource() instanceof Removing removal ? Optional.of(removal) : Optional.empty();
    }

    JournalEntry with(ChangeStatus now, LedgerChange meaning) {
        if (!status.canBecome(now)) {
            throw new IllegalStateException(Messages.text("JournalEntry.impossible", id(), status, now));
        }
        return new JournalEntry(number, round, module, resource, now, meaning);
    }
}
