package dev.suil.ssh.internal.engine;

import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * The person who runs suil, and the machine on which it runs.
 *
 * @param name the login name; with sudo, the name of the user who called sudo
 * @param machine the name of this machine
 * @param since when the run started
 */
public record Operator(String name, String machine, Instant since) {

    public static Operator current(Instant since) {
        return new Operator(login(System.getenv("SUDO_USER"), System.getProperty("user.name")), hostName(), since);
    }

    static String login(@Nullable String sudoUser, String user) {
        return (sudoUser == null || sudoUser.isBlank() ? user : sudoUser).replaceAll("\\p{Cntrl}", "");
    }

    /** The name of this machine. The kernel is asked first, because a resolver may be slow. */
    private static String hostName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException e) {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (IOException unknown) {
                return Messages.text("Operator.unknownHost");
            }
        }
    }

    /**
     * Describes the lock holder to users who are blocked by the lock, for example
     * {@code ann@laptop (process 4711, since 2026-12-01T08:15:00Z)}.
     */
    public String holder() {
        return name + "@" + machine + " (process " + ProcessHandle.current().pid() + ", since "
                + since.truncatedTo(ChronoUnit.SECONDS) + ")";
    }
}
