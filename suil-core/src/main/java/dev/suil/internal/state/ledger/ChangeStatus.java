package dev.suil.internal.state.ledger;

/** What became of one change of an apply. Only the host's answer moves a change past {@link #SENT}. */
public enum ChangeStatus {
    /** It has not run, or waits for a second try. */
    PLANNED,
    SENT,
    DONE,
    FAILED,
    /** It was not needed when its turn came. */
    SKIPPED,
    /** A rollback or the undo has taken it back. */
    RESTORED,
    /** It was sent, and no answer came. */
    UNKNOWN;

    public boolean canBecome(ChangeStatus next) {
        return next == this
                || switch (this) {
                    case PLANNED -> next == SENT || next == SKIPPED;
                    case SENT -> next != SKIPPED;
                    case DONE -> next == RESTORED || next == UNKNOWN;
                    case FAILED -> next == RESTORED || next == UNKNOWN || next == PLANNED;
                    case UNKNOWN -> next == RESTORED;
                    case SKIPPED, RESTORED -> false;
                };
    }
}
