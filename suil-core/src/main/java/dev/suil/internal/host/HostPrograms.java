package dev.suil.internal.host;

import dev.suil.internal.support.text.Bundled;
import dev.suil.resource.Sh;

/**
 * Makes suil's scripts use GNU's core utilities where a host has them beside others, as Ubuntu has {@code gnudate}.
 *
 * <p>Each such program is replaced by a shell function, which the commands of users do not inherit. {@code find} and
 * {@code xargs} pass the functions on. Another shell gets them if its script starts with {@code $suil_prelude}. On most
 * hosts that is empty, and nothing is replaced.
 */
public final class HostPrograms {

    /** The start of a script. Before it uses {@code chown -h}, it calls {@code suil_check_chown FOLDER}. */
    public static final String CHOICE = "suil_wrappers="
            + Sh.quote(Bundled.script(HostPrograms.class, "program-wrappers.sh")) + "\n"
            + Bundled.script(HostPrograms.class, "programs.sh");

    private HostPrograms() {}
}
