package dev.suil.internal.types.write;

import dev.suil.internal.support.text.Bundled;

/** Shell functions for a shortcut that finishes its resources one after the other. */
public final class GroupReports {
    /**
     * {@code suil_finished N} reports that the first N resources are done.
     * {@code suil_part_failed} reports that the exit status is that of the next resource, whatever its number is.
     *
     * <p>The reports go to files that only root can write, so no output can be taken for one. The printed line only
     * separates the outputs of the resources. Outside of a shortcut, the functions do nothing.
     */
    public static final String FUNCTIONS = Bundled.script(GroupReports.class, "group-reports.sh");

    private GroupReports() {}
}
