package dev.suil.ssh.internal.transport.openssh;

import dev.suil.ssh.internal.transport.ChangedHost;
import dev.suil.ssh.internal.transport.HostKey;
import dev.suil.ssh.internal.transport.config.JumpHost;
import dev.suil.ssh.internal.transport.config.JumpHostMatch;
import java.io.IOException;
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
final class JumpMasters {

    /** How long an unused master stays. It matters only between slow phases, or if suil is killed with all its children. */
    private static final int IDLE_SECONDS = 60;

    private static final long POLL_MILLIS = 25;

    private final ControlSockets folder;
    private final Map<JumpHost.Login, Path> sockets = new HashMap<>();

    /** Each jump host that was reached, with its key if ssh has shown it. */
    private final Map<JumpHost, @Nullable HostKey> keys = new HashMap<>();

    /** By the node's name. */
    private final Map<String, ChangedHost> changed = new HashMap<>();

    /** The sockets whose master a login is starting. */
    private final Set<Path> starting = new HashSet<>();

    private @Nullable Boolean blocksSignals;

    JumpMasters(ControlSockets folder) {
        this.folder = folder;
    }

    /** One login's use of the masters. */
    final class Use implements AutoCloseable {
        private final List<Hop> route;
        private final int firstNew;
        private final @Nullable Path socket;
        private final boolean starts;

        /** @param firstNew from this hop on, no connection is shared */
        private Use(List<Hop> route, int firstNew, @Nullable Path socket, boolean starts) {
            this.route = route;
            this.firstNew = firstNew;
            this.socket = socket;
            this.starts = starts;
        }

        /** The options with which a jump host of the route shares its connection. */
        List<String> options(int hop) {
            if (hop == 0 && socket != null) {
                return List.of("ControlMaster=auto", "ControlPath=" + socket, "ControlPersist=" + IDLE_SECONDS);
            } else if (hop >= firstNew || route.get(hop).fallback()) {
                return List.of("ControlMaster=no", "ControlPath=none");
            }
            // a master that does not persist would end with this node, and take the connections of other nodes with it
            return route.get(hop).config().isOff("controlpersist") ? List.of("ControlMaster=no") : List.of();
        }

        /** @param key null if ssh has used an open connection */
        void reached(int hop, @Nullable HostKey key) {
            synchronized (JumpMasters.this) {
                if (key != null || !keys.containsKey(jumpHost(route.get(hop)))) {
                    keys.put(jumpHost(route.get(hop)), key);
                }
            }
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

    /**
     * Waits while another login starts the master for the first hop.
     *
     * @param route the jump hosts, and then the node
     */
    synchronized Use use(List<Hop> route) throws IOException {
        Hop first = route.get(0);
        int firstNew = firstNew(route);
        if (firstNew == 0 || !canShare(first)) {
            return new Use(route, firstNew, null, false);
        }
        JumpHost.Login login = JumpHost.Login.of(List.of(jumpHost(first)), first.deployment());
        Path next = folder.newFile();
        Path socket = sockets.computeIfAbsent(login, unknown -> next);

        boolean starts = !Files.exists(socket) && starting.add(socket);
        try {
            while (!starts && starting.contains(socket) && !Files.exists(socket)) {
                wait(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new Use(route, firstNew, socket, starts);
    }

    /** The place of a changed node in its own route. From there on, the user's shared connections prove nothing. */
    private int firstNew(List<Hop> route) {
        ChangedHost node = changed.get(route.get(0).deployment().node());
        int hop = 0;
        while (hop < route.size() - 1 && (node == null || !is(node, jumpHost(route.get(hop))))) {
            hop++;
        }
        return hop;
    }

    /** Gives later logins a new master for {@code host}. Returns whether it has been a jump host. */
    synchronized boolean stopSharing(ChangedHost host) {
        changed.put(host.node(), host);
        sockets.keySet().removeIf(login -> is(host, login.route().get(0)));
        return keys.keySet().stream().anyMatch(jump -> is(host, jump));
    }

    private boolean is(ChangedHost host, JumpHost jump) {
        return JumpHostMatch.isSame(host, jump, keys.get(jump));
    }

    private static JumpHost jumpHost(Hop hop) {
        return new JumpHost(hop.address(), hop.config());
    }

    /** A ProxyCommand stays a child of the first login, and would end with it if suil gives that login up. */
    private boolean canShare(Hop hop) throws IOException {
        return hop.jump() && hop.config().proxyCommand() == null && !hop.isSharedByUser() && blocksSignals();
    }

    /** Otherwise Ctrl-C would end the running operations: see {@code login.sh}. */
    private boolean blocksSignals() throws IOException {
        if (blocksSignals == null) {
            ProcessBuilder env = folder.shell("env --block-signal=INT true 2>/dev/null", List.of());
            blocksSignals = env.start().onExit().join().exitValue() == 0;
        }
        return blocksSignals;
    }
}
