package dev.suil.ssh.internal.transport.openssh;

import java.io.FileInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Where the user can answer a question of ssh, such as for a PIN or a one-time code.
 *
 * @param program the user's {@code SSH_ASKPASS}, if ssh would use it; otherwise null
 * @param tty whether this process has a terminal
 * @param turn lets the logins of a run ask one at a time
 */
record UserTerminal(@Nullable String program, boolean tty, Semaphore turn) {

    /** Chooses between the terminal and the program as ssh does. */
    static UserTerminal of(Map<String, String> environment, boolean mayUseTty) {
        boolean tty = mayUseTty && hasTty();
        String require = environment.getOrDefault("SSH_ASKPASS_REQUIRE", "");
        boolean display = environment.containsKey("DISPLAY") || environment.containsKey("WAYLAND_DISPLAY");
        boolean program =
                require.equals("force") || (display && !require.equals("never") && (!tty || require.equals("prefer")));
        return new UserTerminal(program ? environment.get("SSH_ASKPASS") : null, tty, new Semaphore(1));
    }

    private static boolean hasTty() {
        try {
            new FileInputStream("/dev/tty").close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    boolean isPresent() {
        return tty || program != null;
    }
}
