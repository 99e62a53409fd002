package dev.suil.internal.types.facts;

import dev.suil.internal.secret.Addresses;
import dev.suil.resource.Command;
import dev.suil.resource.Sh;

/** Runs a probe, a condition or a fact in a shell of its own, whose arguments every user can read. */
public final class SeparateShell {
    private SeparateShell() {}

    /**
     * Like {@link Command#isolated}. A script with a login or a token in an address goes through the environment.
     *
     * @param caller the words that come before the shell, with a space at the end; empty for none
     */
    public static String of(String caller, Command command) {
        // Without the first space, "$(" before the result would start arithmetic.
        return command.shell() && Addresses.hasCredentials(command.line())
                ? " (export suil_with_login=" + Sh.quote(command.line()) + "; " + caller
                        + "sh -c 'eval \"$suil_with_login\"')"
                : caller + command.isolated();
    }
}
