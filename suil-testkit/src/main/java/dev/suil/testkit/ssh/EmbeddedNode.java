package dev.suil.testkit.ssh;

import dev.suil.internal.host.LinuxTools;
import dev.suil.internal.host.SimulatedHost;
import dev.suil.internal.workspace.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.server.SshServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/**
 * An in-process node: an SSH server on a free port of 127.0.0.1. It runs each command with the real {@code /bin/sh}, as
 * the user of this process.
 *
 * <p>Commands start in the node's root, a temporary folder. HOME is its {@code home} subfolder. Commands do not see the
 * environment of this process. The files that suil stores on a node are under the root too. A resource with another path,
 * or a package, user or service, changes this machine: {@link #confined} refuses that, and {@link #start} logs a
 * warning. Neither can tell what the script of a {@code command} or handler does.
 */
public final class EmbeddedNode implements AutoCloseable {

    private static final String USER = "suil";

    private final Path root;
    private final boolean ownRoot;
    private final Path key;
    private final Path knownHosts;
    private final Path keys;
    private final SshServer server;
    private final List<PublicKey> accepted = new CopyOnWriteArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger execs = new AtomicInteger();

    private EmbeddedNode(Builder builder) throws IOException {
        ownRoot = builder.root == null;
        root = builder.root == null ? Files.createTempDirectory("suil-node") : builder.root.toAbsolutePath();
        Files.createDirectories(root.resolve("home"));
        if (ownRoot) {
            // Otherwise reports would treat each file as private.
            Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx--x--x"));
        }
        // outside the root: these files belong to the client, not to the node
        keys = Files.createTempDirectory("suil-node-keys");
        key = keys.resolve("id_ed25519");
        knownHosts = keys.resolve("known_hosts");
        KeyPair identity = Keys.generate();
        Keys.write(identity, key);
        accepted.add(identity.getPublic());
        KeyPair host = Keys.generate();
        Map<String, String> environment = environment(builder);
        server = Servers.create(host, accepted, builder.password, (channel, command) -> {
            execs.incrementAndGet();
            return new ShellCommand(command, root, environment);
        });
        server.addSessionListener(new SessionListener() {
            @Override
            public void sessionCreated(Session session) {
                connections.incrementAndGet();
            }
        });
        server.start();
        Files.writeString(knownHosts, Keys.knownHost("[127.0.0.1]:" + server.getPort(), host.getPublic()));
    }

    /** Configures a node and starts it. */
    public static final class Builder {

        private final Map<String, String> environment = new LinkedHashMap<>();
        private final List<String> allowed = new ArrayList<>();
        private boolean confined;
        private @Nullable Path root;
        private @Nullable String password;

        private Builder() {}

        /**
         * Sets the folder that commands start in. By default, it is a temporary folder, which is deleted with the node.
         */
        public Builder root(Path folder) {
            root = folder;
            return this;
        }

        /**
         * Sets an environment variable for commands, in addition to PATH, HOME, LANG and SUIL_NODE_STATE. It can also
         * override them.
         */
        public Builder environment(String name, String value) {
            environment.put(name, value);
            return this;
        }

        /** Sets a password that the node accepts in addition to the key. */
        public Builder password(String text) {
            password = text;
            return this;
        }

        /** Refuses an apply that would change anything outside the node's root, unless it is {@linkplain #allow allowed}. */
        public Builder confined() {
            confined = true;
            return this;
        }

        /** Lets resources change what is in this folder of the real machine. */
        public Builder allow(Path folder) {
            allowed.add(folder.toAbsolutePath().normalize().toString());
            return this;
        }

        /** Lets all resources of a type, such as {@code service} or one of your own, change the real machine. */
        public Builder allowType(String type) {
            allowed.add(type);
            return this;
        }

        /** Starts the node. */
        public EmbeddedNode start() throws IOException {
            return new EmbeddedNode(this);
        }
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Starts a node with its own temporary folder. It refuses an apply that would change anything outside that. */
    public static EmbeddedNode confined() throws IOException {
        return builder().confined().start();
    }

    /** Like {@link #confined}, but only logs a warning, and then changes this machine. */
    public static EmbeddedNode start() throws IOException {
        return builder().start();
    }

    /** Returns the {@code deployment} settings for connecting to this node. */
    public Map<String, String> deployment() {
        Map<String, String> deployment = new LinkedHashMap<>();
        deployment.put("ssh_host", "127.0.0.1");
        deployment.put("ssh_port", String.valueOf(port()));
        deployment.put("ssh_user", USER);
        deployment.put("ssh_key", key.toString());
        deployment.put("ssh_known_hosts_file", knownHosts.toString());
        deployment.put("ssh_allow_agent", "false");
        deployment.put("ssh_look_for_keys", "false");
        // Commands already run as the user of this process. With sudo, they would leave the node's folder and
        // environment.
        deployment.put("sudo", "no");
        return deployment;
    }

    /**
     * The port on 127.0.0.1. Skips the calling test if this machine cannot be a host, as on macOS. That happens here
     * and not at the start, so that the test's cleanup still finds a node to close.
     */
    public int port() {
        if (!LinuxTools.canApply()) {
            Assumptions.abort("needs Linux with flock");
        }
        return server.getPort();
    }

    /** A private key that the node accepts. */
    public Path key() {
        return key;
    }

    /** A {@code known_hosts} file with the node's host key. */
    public Path knownHosts() {
        return knownHosts;
    }

    /** The folder that commands start in. */
    public Path root() {
        return root;
    }

    /** The number of connections to the node since it started. */
    public int connections() {
        return connections.get();
    }

    /** The number of commands that were started on the node. */
    public int execs() {
        return execs.get();
    }

    /** Authorizes another key, given as an {@code authorized_keys} line. */
    public void authorize(String publicKey) throws IOException {
        accepted.add(Keys.parse(publicKey));
    }

    /** Closes all connections immediately and terminates their commands. */
    public void drop() {
        server.getActiveSessions().forEach(session -> session.close(true));
    }

    /** Gives the node a new host key, but does not update {@link #knownHosts}. */
    public void changeHostKeys() {
        server.setKeyPairProvider(KeyPairProvider.wrap(Keys.generate()));
    }

    @Override
    public void close() throws IOException {
        if (server.isClosed()) {
            return;
        }
        drop();
        server.stop(true);
        FileTrees.delete(keys);
        if (ownRoot) {
            FileTrees.delete(root);
        }
    }

    private Map<String, String> environment(Builder builder) {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        environment.put("HOME", root.resolve("home").toString());
        environment.put("LANG", "C.UTF-8");
        environment.put("SUIL_NODE_STATE", root.resolve("var/lib/suil").toString());
        List<String> allowed = new ArrayList<>(List.of(root.normalize().toString()));
        allowed.addAll(builder.allowed);
        environment.put(SimulatedHost.VARIABLE, new SimulatedHost(builder.confined, allowed).text());
        environment.putAll(builder.environment);
        return environment;
    }
}
