package dev.suil.ssh.internal.shell;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.util.Locale;

/** Builds the error message and hint for a shell that failed to start. */
final class Refusal {

    static final String GIVE_PASSWORD = Messages.text("Refusal.setPassword");

    private static final int LONGEST = 2000;

    private Refusal() {}

    /**
     * @param instead the last line on standard output, which did not come from the shell
     * @param late whether startup timed out
     * @param status the exit status; -1 for none
     */
    static TransportException of(
            Elevation elevation, String user, StderrReader errors, String instead, boolean late, int status) {
        String output = errors.text();
        // sudo always prints a message to standard error when it refuses
        if (!late && (!elevation.sudo() || output.isEmpty())) {
            return new TransportFailure(
                    Kind.LOST,
                    Messages.text("Refusal.loginShellEnded", user, quoted(output.isEmpty() ? instead.strip() : output)),
                    Messages.text("Refusal.shellHint", user));
        } else if (!elevation.sudo()) {
            return new TransportFailure(
                    Kind.LOST,
                    Messages.text("Refusal.shellDidNotStart", quoted(output)),
                    Messages.text("Refusal.shellHangsHint"));
        }
        if (errors.wrongPassword()) {
            return sudo(Messages.text("Refusal.passwordRejected", user), GIVE_PASSWORD);
        }
        String lower = output.toLowerCase(Locale.ROOT);
        if (lower.contains("password is required")
                // the words of sudo-rs
                || lower.contains("interactive authentication is required")
                || lower.contains("incorrect authentication attempt")
                || lower.contains("no password was provided")
                || lower.contains("incorrect password")) {
            return elevation.password() == null
                    ? sudo(Messages.text("Refusal.sudoNeedsPassword", user), GIVE_PASSWORD)
                    : sudo(Messages.text("Refusal.passwordRejectedWithOutput", user, quoted(output)), GIVE_PASSWORD);
        } else if (lower.contains("script: ") && lower.contains("not found")) {
            return sudo(Messages.text("Refusal.needsTerminal"), Messages.text("Refusal.needsTerminalHint", user));
        } else if (lower.contains("doas: auth")) {
            return elevation.password() == null
                    ? sudo(Messages.text("Refusal.doasNeedsPassword", user), GIVE_PASSWORD)
                    : sudo(Messages.text("Refusal.doasPasswordRejected", user), GIVE_PASSWORD);
        } else if (status == 127 || lower.contains("not found")) {
            return sudo(Messages.text("Refusal.noSudo", quoted(output)), Messages.text("Refusal.noSudoHint"));
        } else if (late) {
            return sudo(
                    Messages.text("Refusal.sudoDidNotFinish", quoted(output)),
                    Messages.text("Refusal.sudoTestHint", user));
        }
        if (lower.contains("doas: ")) {
            return sudo(
                    Messages.text("Refusal.doasRefuses", user, quoted(output)),
                    Messages.text("Refusal.doasRulesHint", user));
        }
        return sudo(
                Messages.text("Refusal.sudoRefuses", user, quoted(output)),
                Messages.text("Refusal.sudoRulesHint", user));
    }

    private static TransportException sudo(String message, String hint) {
        return new TransportFailure(Kind.SUDO, message, hint);
    }

    /** Formats the host's output for appending to a message. Long output is truncated to its tail. */
    static String quoted(String output) {
        return output.isEmpty() ? "" : ": " + output.substring(Math.max(0, output.length() - LONGEST));
    }
}
