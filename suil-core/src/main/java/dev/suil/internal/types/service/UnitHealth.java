package dev.suil.internal.types.service;

import dev.suil.internal.support.text.Bundled;

/**
 * What {@code unit-judge.sh} says about a unit, or about one of the units that it consists of.
 *
 * @param role {@code self}; {@code wanted} for a part that starts with the unit; {@code other} for any other part
 * @param health {@code running}, {@code starting}; {@code idle} if it needs no process now, like a one-shot or the
 *     service of a socket; {@code stopped} on purpose; {@code exited} with 0; {@code failed}; {@code ended} if its
 *     daemon is gone without a failure; {@code restarting} if it has crashed again soon after systemd restarted it
 */
public record UnitHealth(String role, String unit, String health) {

    static final String JUDGE = Bundled.script(UnitHealth.class, "unit-judge.sh");

    boolean isPart() {
        return !role.equals("self");
    }

    boolean startsWithUnit() {
        return !role.equals("other");
    }

    boolean isIdle() {
        return health.equals("idle");
    }

    boolean isDown() {
        return health.equals("failed") || health.equals("ended") || health.equals("restarting");
    }
}
