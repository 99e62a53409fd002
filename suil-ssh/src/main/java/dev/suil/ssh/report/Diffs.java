package dev.suil.ssh.report;

/** How much of each change a {@link Report} shows. */
public enum Diffs {
    /** Every resource, and all lines of its diff. */
    FULL,
    /** One row for many like changes. Text has fewer unchanged lines, and only the start of a long diff. */
    SHORT,
    /** Like {@link #SHORT}, with only the number of added and removed lines. */
    NONE
}
