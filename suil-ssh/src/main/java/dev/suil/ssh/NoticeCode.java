package dev.suil.ssh;

import java.util.Locale;

/** What a {@link RunEvent.Notice} is about. Unlike its message, a code stays the same in later releases. */
public enum NoticeCode {
    /** Any other notice, such as the progress of Nix. */
    OTHER(false),
    /** The run waits for a lock, or for another node. */
    WAITING(false),
    /** A step that failed is tried again. */
    RETRY(false),
    /** The changes so far have made another change necessary. */
    NEWLY_NEEDED(false),
    /** A handler, a reboot or a check comes later. */
    PENDING(false),
    /** The code of a module differs from the last apply. */
    CODE_CHANGED(false),
    /** Another node runs a {@code once} item. */
    RUN_ELSEWHERE(false),
    /** Another workspace manages the host too. */
    OTHER_WORKSPACE(false),
    /** Only a reviewed plan can make these changes. */
    NEEDS_REVIEW(false),
    /** The data, a module or an option has a likely mistake. */
    WORKSPACE(true),
    /** An optional item has failed, or would fail. */
    OPTIONAL_FAILED(true),
    /** A step may fail at its turn, or have no effect. */
    MAY_FAIL(true),

    /** Something on the host keeps the data from being in force. */
    NOT_IN_FORCE(true),
    /** A module or a service is not checked. */
    NOT_CHECKED(true),
    /** Files of others were moved out of the way. */
    SET_ASIDE(true),
    /** A planned removal did not happen. */
    NOT_PRUNED(true),
    /** A pending handler is no longer declared. */
    HANDLER_DROPPED(true),
    /** Only the login of {@code deployment.bootstrap} works. */
    BOOTSTRAP_LOGIN(true),
    /** sudo records the session, with its secrets. */
    SESSION_RECORDED(true),
    /** The host's state cannot be read, so pruning has forgotten what suil applied. */
    STATE_DAMAGED(true),
    /** The host has undone its last apply. */
    APPLY_UNDONE(true),
    /** A saved plan leaves out a node, because its dry run failed there. */
    NOT_IN_PLAN(true),
    /** The records in the workspace cannot be updated. */
    NOT_RECORDED(true),
    /** The {@code ssh} program logs in, because the built-in client cannot. */
    OPENSSH_FALLBACK(false),
    /** A part of the output of a command is left out. */
    OUTPUT_CUT(true),
    /** Nodes need another apply, because they look up facts that this run has found new or changed. */
    FACTS_CHANGED(true);

    private final boolean warning;

    NoticeCode(boolean warning) {
        this.warning = warning;
    }

    /** Whether it is a warning, which every format of a plan shows. Other notices only inform. */
    public boolean isWarning() {
        return warning;
    }

    /** The code in JSON, such as {@code state_damaged}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
