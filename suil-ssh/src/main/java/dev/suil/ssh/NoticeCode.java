package dev.suil.ssh;

import java.util.Locale;

/**
 * What a {@link RunEvent.Notice} is about. Unlike its message, a code stays the same in later releases.
 */
public enum NoticeCode {
    /** Any other notice, such as the progress of Nix. */
    OTHER(Severity.INFO),
    /** The run waits for a lock, or for another node. */
    WAITING(Severity.INFO),
    /** A step that failed is tried again. */
    RETRY(Severity.INFO),
    /** The changes so far have made another change necessary. */
    NEWLY_NEEDED(Severity.INFO),
    /** A handler, a reboot or a check comes later. */
    PENDING(Severity.INFO),
    /** The code of a module differs from the last apply. */
    CODE_CHANGED(Severity.INFO),
    /** Another node runs a {@code once} item. */
    RUN_ELSEWHERE(Severity.INFO),
    /** Another workspace manages the host too. */
    OTHER_WORKSPACE(Severity.INFO),
    /** Only a reviewed plan can make these changes. */
    NEEDS_REVIEW(Severity.INFO),
    /** The data, a module or an option has a likely mistake. */
    WORKSPACE(Severity.WARNING),
    /** An optional item has failed, or would fail. */
    OPTIONAL_FAILED(Severity.WARNING),
    /** A step may fail at its turn, or have no effect. */
    MAY_FAIL(Severity.WARNING),
    /** An item prints a fact that has no value. */
    NULL_FACT(Severity.WARNING),
    /** Something on the host keeps the data from being in force. */
    NOT_IN_FORCE(Severity.WARNING),
    /** A module or a service is not checked. */
    NOT_CHECKED(Severity.WARNING),
    /** Files of others were moved out of the way. */
    SET_ASIDE(Severity.WARNING),
    /** A planned removal did not happen. */
    NOT_PRUNED(Severity.WARNING),
    /** A pending handler is no longer declared. */
    HANDLER_DROPPED(Severity.WARNING),
    /** Only the login of {@code deployment.bootstrap} works. */
    BOOTSTRAP_LOGIN(Severity.WARNING),
    /** sudo records the session, with its secrets. */
    SESSION_RECORDED(Severity.WARNING),
    /** The host's state cannot be read, so pruning has forgotten what suil applied. */
    STATE_DAMAGED(Severity.WARNING),
    /** The host has undone its last apply. */
    APPLY_UNDONE(Severity.WARNING),
    /** A saved plan leaves out a node, because its dry run failed there. */
    NOT_IN_PLAN(Severity.WARNING),
    /** The records in the workspace cannot be updated. */
    NOT_RECORDED(Severity.WARNING),
    /** The {@code ssh} program logs in, because the built-in client cannot. */
    OPENSSH_FALLBACK(Severity.INFO),
    /** A part of the output of a command is left out. */
    OUTPUT_CUT(Severity.WARNING),
    /** Nodes need another apply, because they look up facts that this run has found new or changed. */
    FACTS_CHANGED(Severity.WARNING);

    /** Every format of a plan shows the warnings. */
    public enum Severity {
        INFO,
        WARNING
    }

    private final Severity severity;

    NoticeCode(Severity severity) {
        this.severity = severity;
    }

    public Severity severity() {
        return severity;
    }

    /** The code in JSON, such as {@code state_damaged}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
