package dev.suil.internal.types.service;

import dev.suil.internal.support.text.Bundled;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;

/** The scripts that change a systemd unit. */
public final class SystemdScripts {

    /** The functions that the undo needs too. */
    public static final String STATES = Bundled.script(SystemdScripts.class, "unit-states.sh") + UnitHealth.JUDGE;

    /** The functions that find crashes. They need the judge. */
    static final String WATCH = Bundled.script(SystemdScripts.class, "unit-watch.sh");

    /**
     * {@code suil_unit VERB} runs systemctl for {@code $unit}. If the unit file has changed since systemd read it,
     * systemd reads it again first. If the unit fails, the output ends with the unit's own log. This includes a unit
     * that fails immediately after starting: for a simple service, systemctl does not wait to see that.
     */
    private static final String COMMON = STATES + WATCH + Bundled.script(SystemdScripts.class, "unit-control.sh");

    private SystemdScripts() {}

    /**
     * Restarts {@code service} or reloads its configuration. The verb is {@code restart} or {@code reload-or-restart}.
     */
    public static String again(String verb, String service) {
        return "name=$(systemctl show -p Id -- " + Sh.quote(service) + ")\nunit=${name#Id=}\n" + COMMON + "suil_unit "
                + verb + "\n";
    }

    /**
     * Runs systemctl with {@code verb}. A missing unit counts as stopped and disabled. To enable or disable a unit,
     * systemctl needs the unit's own name and refuses an alias.
     */
    static Operation operation(String verb, String unit) {
        String change = Bundled.script(SystemdScripts.class, "unit-change.sh");
        return Operation.of(verb + " " + unit, "unit=" + Sh.quote(unit) + "\nverb=" + verb + "\n" + COMMON + change);
    }
}
