package dev.suil.internal.statefolder;

import dev.suil.internal.support.text.Bundled;
import dev.suil.resource.Sh;
import java.util.List;

/** The scripts that know where a host keeps its state. All others call their functions. */
public final class StateFolder {
    /** The file with the ledger, unless {@code SUIL_NODE_STATE} moves the folder. */
    public static final String MEMORY = "/var/lib/suil/state.json";

    /** Where systemd finds its units and their defaults, and the files from which it generates some. */
    public static final List<String> UNIT_PATHS = List.of(
            "/etc/systemd/system",
            "/etc/systemd/system.control",
            "/etc/systemd/system.conf",
            "/etc/systemd/system.conf.d",
            "/run/systemd/system",
            "/usr/local/lib/systemd/system",
            "/usr/lib/systemd/system",
            "/lib/systemd/system",
            "/etc/containers/systemd",
            "/usr/share/containers/systemd",
            "/etc/init.d",
            "/etc/rc.d/init.d",
            "/etc/fstab",
            "/etc/crypttab");

    private StateFolder() {}

    /** Sets {@code $state}, {@code $locks} and {@code $units}. */
    public static String paths() {
        return Bundled.script(StateFolder.class, "state-paths.sh");
    }

    /** A script that runs {@code calls}, which can use the functions that only read. */
    public static String reading(String calls) {
        return paths() + "unit_paths='" + String.join(" ", UNIT_PATHS) + "'\n"
                + Bundled.script(StateFolder.class, "state-read.sh") + calls + "\n";
    }

    /** A script that runs {@code script} as if the host had {@code list} as its {@code ledger.list}. */
    public static String withList(String list, String script) {
        return "suil_list=" + Sh.quote(list) + " suil_reading=" + Sh.quote(script) + "\n"
                + Bundled.script(StateFolder.class, "with-list.sh");
    }

    /** The functions that read and write, for the apply and the undo. */
    public static String functions() {
        return reading("")
                + Bundled.script(StateFolder.class, "disk.sh")
                + Bundled.script(StateFolder.class, "state.sh");
    }
}
