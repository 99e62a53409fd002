package dev.suil.internal.types.base;

import dev.suil.internal.support.text.Bundled;

/** Shell functions for a script that changes several resources in their order: a shortcut, or a planned batch. */
public final class GroupReports {
    /**
     * {@code suil_finished N} reports that the first N resources are done. A batch starts with {@code suil_finished 0}.
     * {@code suil_part_failed} reports that the exit status is that of the next resource, whatever its number is.
     *
     * <p>The reports go to files that only root can write, so no output can be taken for one. The printed line only
     * separates the outputs of the resources. Outside of a group, the functions do nothing.
     */
    public static final String FUNCTIONS = Bundled.script(GroupReports.class, "group-reports.sh");

    private GroupReports() {}
}
