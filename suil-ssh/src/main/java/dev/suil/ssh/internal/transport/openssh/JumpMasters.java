package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.workspace.FileTrees;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.config.JumpHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The control sockets on which the logins of a run share their first jump host, which may limit new connections. The
 * first ssh for a socket leaves a master in the background. Thread-safe.
 */
final class JumpMasters implements AutoCloseable {

    /** How long an unused master stays. It matters only if suil is killed, or between slow phases. */
    private static final int IDLE_SECONDS = 60;

    private static final long POLL_MILLIS = 25;

    private final Map<String, String> environment;
    private final Map<JumpHost.Login, Path> sockets = new HashMap<>();

    /** The sockets whose master a login is starting. */
    private final Set<Path> starting = new HashSet<>();

    private @Nullable Path folder;
    private @Nullable Boolean blocksSignals;
    private boolean closed;

    JumpMasters(Map<String, String> environment) {
        this.environment = environment;
    }

    /** One login's use of a master. */
    final class Use implements AutoCloseable {
        private final @Nullable Path socket;
        private final boolean starts;

        private Use(@Nullable Path socket, boolean starts) {
            this.socket = socket;
            this.starts = starts;
        }

        /** The options for the first jump host; empty if suil does not share it. */
        List<String> options() {
            return socket == null
                    ? List.of()
                    : List.of("ControlMaster=auto", "ControlPath=" + socket, "ControlPersist=" + IDLE_SECONDS);
        }

        @Override
        public void close() {
            synchronized (JumpMasters.this) {
                if (starts) {
                    starting.remove(socket);
                }
            }
        }
    }

    /** Waits while another login starts the master for the first hop. */
    synchronized Use use(Hop first) throws IOException {
        if (closed || !canShare(first)) {
            return new Use(null, false);
        }
        if (folder == null) {
            folder = MasterLogin.privateFolder(environment);
        }
        JumpHost.Login login =
                JumpHost.Login.of(List.of(new JumpHost(first.address(), first.config())), first.deployment());
        Path next = folder.resolve("j" + sockets.size());
        Path socket = sockets.computeIfAbsent(login, unknown -> next);
        boolean starts = !Files.exists(socket) && starting.add(socket);
        try {
            while (!starts && starting.contains(socket) && !Files.exists(socket)) {
                wait(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new Use(socket, starts);
    }

    /** A ProxyCommand stays a child of the first login, and would end with it if suil gives that login up. */
    private boolean canShare(Hop hop) throws IOException {
        return hop.jump() && hop.config().proxyCommand() == null && !hop.isSharedByUser() && blocksSignals();
    }

    /** Otherwise Ctrl-C would end the running operations: see {@code login.sh}. */
    private boolean blocksSignals() throws IOException {
        if (blocksSignals == null) {
            ProcessBuilder env = new ProcessBuilder("/bin/sh", "-c", "env --block-signal=INT true 2>/dev/null");
            env.environment().putAll(environment);
            ChildEnvironment.clean(env.environment());
            blocksSignals = env.start().onExit().join().exitValue() == 0;
        }
        return blocksSignals;
    }

    @Override
    public synchronized void close() {
        closed = true;
        for (Path socket : sockets.values()) {
            try {
                new ControlSocket(socket).terminate();
            } catch (IOException e) {
                // its master has ended, or never started
            }
        }
        try {
            if (folder != null) {
                FileTrees.delete(folder);
            }
        } catch (IOException | UncheckedIOException e) {
            // the folder is private, and holds no secret
        }
    }
}
