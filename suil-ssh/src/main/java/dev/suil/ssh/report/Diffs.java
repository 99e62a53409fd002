package dev.suil.ssh.report;

/**
 * How much of each change a {@link Report} shows.
 *
 * @since 0.4.0
 */
public enum Diffs {
    /** Every resource, and all lines of its diff. */
    FULL,
    /** One row for many like changes. Text has only the first lines of a diff, cut to its width. */
    SHORT,
    /** Like {@link #SHORT}, with only the number of added and removed lines. */
    NONE
}
