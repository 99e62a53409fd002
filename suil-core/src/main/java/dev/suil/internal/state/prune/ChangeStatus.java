package dev.suil.internal.state.prune;

/** What became of one change of an apply. Only the host's answer moves a change past {@link #SENT}. */
public enum ChangeStatus {
    PLANNED,
    SENT,
    DONE,
    FAILED,
    /** It was not needed when its turn came, or an earlier change had failed. */
    SKIPPED,
    /** Going back or the undo has taken it back. */
    RESTORED,
    /** It was sent, and no answer came. */
    UNKNOWN
}
