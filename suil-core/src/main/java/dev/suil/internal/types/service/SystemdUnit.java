package dev.suil.internal.types.service;

import dev.suil.resource.Facts;
import java.util.List;

/**
 * A unit as systemd reports it.
 *
 * @param load {@code loaded}, {@code not-found}, {@code masked}, ...; {@code to-generate} if only the file for a
 *     generator exists
 * @param active {@code active}, {@code inactive}, {@code failed}, {@code activating}, ...
 * @param sub the detailed state, which depends on the unit's type: {@code running}, {@code auto-restart}
 * @param file the state of its unit file: {@code enabled}, {@code disabled}, {@code static}, {@code masked}, ...; empty
 *     if it has no file
 * @param health of the unit and of its parts; empty for a predicted state
 */
public record SystemdUnit(String load, String active, String sub, String file, List<UnitHealth> health) {

    /** The state of a unit that does not exist. */
    public static final SystemdUnit NOT_FOUND = new SystemdUnit("not-found", "inactive", "dead", "");

    /** A unit that does not exist, but may come with a package, which usually starts and enables it. */
    public static final SystemdUnit TO_COME = new SystemdUnit("loaded", "active", "to-come", "enabled");

    public SystemdUnit(String load, String active, String sub, String file) {
        this(load, active, sub, file, List.of());
    }

    /** Whether it does its job. {@link #running} only says what systemd calls it. */
    public boolean works(Facts facts) {
        List<String> others = otherFailedParts(facts);
        // A timer whose new file is rejected stays active, and never fires. A process goes on working.
        return (!isRejected() || !daemons().isEmpty())
                && (running() || health.stream().anyMatch(one -> !one.isPart() && one.isIdle()))
                && health.stream().noneMatch(one -> one.isDown() && !others.contains(one.unit()));
    }

    /**
     * The failed parts that suil does not try to start: those that do not start with the unit, or all if the data names
     * services among the parts itself, such as one of several database clusters.
     */
    public List<String> otherFailedParts(Facts facts) {
        boolean named = health.stream()
                .anyMatch(one -> one.isPart()
                        && one.startsWithUnit()
                        && one.unit().endsWith(".service")
                        && facts.has(SystemdUnits.of(one.unit())));
        return health.stream()
                .filter(one -> one.isPart() && one.isDown() && (named || !one.startsWithUnit()))
                .map(UnitHealth::unit)
                .distinct()
                .toList();
    }

    /** True if the unit is enabled, even if only until the next boot or only in part. */
    public boolean mayBeEnabled() {
        return file.startsWith("enabled");
    }

    public boolean running() {
        // Between two attempts to start, a failing unit is activating but does not run.
        return switch (active) {
            case "active", "reloading", "refreshing" -> true;
            case "activating" -> !sub.startsWith("auto-restart");
            default -> false;
        };
    }

    /** True if systemd has found its file, but cannot use it. */
    public boolean isRejected() {
        return load.equals("error") || load.equals("bad-setting");
    }

    public boolean masked() {
        return load.equals("masked") || file.startsWith("masked");
    }

    /** True if it starts at boot. */
    public boolean enabled() {
        return file.equals("enabled") || file.equals("alias");
    }

    /** True if it can be neither enabled nor disabled, because other units start it or its file is generated. */
    public boolean fixed() {
        return switch (file) {
            case "static", "indirect", "generated", "generated-unwanted", "transient" -> true;
            default -> false;
        };
    }

    /** The unit and its parts, as far as they have a process. */
    public List<String> daemons() {
        return health.stream()
                .filter(one -> one.health().equals("running"))
                .map(UnitHealth::unit)
                .toList();
    }
}
