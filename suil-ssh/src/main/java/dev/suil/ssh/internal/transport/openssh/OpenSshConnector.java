package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.internal.workspace.Deployment.Credential;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.ChangedHost;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.HostKey;
import dev.suil.ssh.internal.transport.LoginRetries;
import dev.suil.ssh.internal.transport.SameHost;
import dev.suil.ssh.internal.transport.Threads;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.UnsupportedByClientException;
import dev.suil.ssh.internal.transport.config.JumpHost;
import dev.suil.ssh.internal.transport.config.JumpHostMatch;
import dev.suil.ssh.internal.transport.config.SshAddress;
import dev.suil.ssh.internal.transport.config.SshConfig;
import dev.suil.ssh.internal.transport.config.SshConfigReader;
import dev.suil.ssh.internal.transport.mina.ConnectionLimiter;
import dev.suil.ssh.internal.transport.mina.LockedKeys;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Connects with the {@code ssh} program on the {@code PATH}. One instance serves a whole run. */
public final class OpenSshConnector implements Transport {

    private final Map<String, String> environment;
    private final ChildEnvironment children;
    private final UserTerminal user;
    private final boolean fallback;
    private final SshConfigReader configs;
    private final ControlSockets sockets;
    private final JumpMasters jumpMasters;
    private final Map<String, ConnectionLimiter> limiters = new ConcurrentHashMap<>();
    private final Set<MasterLogin> logins = ConcurrentHashMap.newKeySet();
    private final Set<MasterConnection> connections = ConcurrentHashMap.newKeySet();

    /** The logins that have got in with nothing but a key. */
    private final Set<String> byKey = ConcurrentHashMap.newKeySet();

    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * @param environment the variables that ssh gets in addition to those of this process
     * @param terminal whether ssh may ask questions on the terminal, if there is one
     */
    public OpenSshConnector(Map<String, String> environment, ChildEnvironment children, boolean terminal) {
        this(environment, children, terminal, false);
    }

    /** @param fallback whether to keep the built-in client's rules for host keys, and to use no shared connection */
    OpenSshConnector(Map<String, String> environment, ChildEnvironment children, boolean terminal, boolean fallback) {
        this.fallback = fallback;
        this.children = children;
        this.environment = Map.copyOf(environment);
        this.sockets = new ControlSockets(this.environment, children);
        this.jumpMasters = new JumpMasters(sockets);
        this.user = UserTerminal.of(environment, terminal);
        this.configs = new SshConfigReader("ssh", environment, children);
    }

    /** Uses the user's shared connection to the node if one is open, unless the host key is pinned. */
    @Override
    public Connection connect(Deployment deployment, Function<Credential, String> reveal) throws TransportException {
        Hop node = node(deployment);
        String socket = node.config().text("controlpath");
        Optional<MasterConnection> shared = fallback || socket == null || deployment.hostKey() != null
                ? Optional.empty()
                : MasterConnection.shared(node, sockets, Path.of(socket));
        return shared.isPresent() ? keep(shared.get()) : logIn(node, null, reveal);
    }

    @Override
    public Connection connect(Deployment deployment, SameHost same, Function<Credential, String> reveal)
            throws TransportException {
        return logIn(node(deployment), same, reveal);
    }

    @Override
    public Connection connectAnew(Deployment deployment, Function<Credential, String> reveal)
            throws TransportException {
        return logIn(node(deployment), null, reveal);
    }

    @Override
    public Optional<ChangedHost> identify(Deployment deployment, Connection open) throws TransportException {
        return Optional.of(JumpHostMatch.of(deployment, open, configs));
    }

    @Override
    public boolean stopSharing(ChangedHost host) {
        return jumpMasters.stopSharing(host);
    }

    @Override
    public Optional<SshLogin> login(Deployment deployment) throws TransportException {
        SshConfig config = node(deployment).config();
        return Optional.of(new SshLogin(config.user(), config.port()));
    }

    @Override
    public String address(Deployment deployment) throws TransportException {
        return configs.address(deployment);
    }

    boolean canAsk() {
        return user.isPresent();
    }

    /** Whether ssh is installed, and can ask the user if it has to. */
    boolean canOvercome(UnsupportedByClientException limit, Deployment deployment) throws TransportException {
        return (!limit.needsUser() || canAsk())
                && configs.read(deployment, sshAddress(deployment)).fromClient();
    }

    private static SshAddress sshAddress(Deployment deployment) {
        return new SshAddress(deployment.user(), deployment.host(), deployment.port());
    }

    private Hop node(Deployment deployment) throws TransportException {
        SshAddress address = sshAddress(deployment);
        SshConfig config = configs.read(deployment, address);
        if (!config.fromClient()) {
            throw new TransportFailure(
                    Kind.UNREACHABLE,
                    Messages.text("OpenSshConnector.noProgram", deployment.node()),
                    Messages.text("OpenSshConnector.noProgramHint"));
        }
        return new Hop(deployment.node(), address, deployment, config, false, fallback);
    }

    /** The jump hosts in the order in which they are reached, and then the node. */
    private List<Hop> route(Hop node) throws TransportException {
        Deployment deployment = node.deployment();
        List<Hop> route = new ArrayList<>();
        for (JumpHost jump : JumpHost.route(deployment, node.config(), configs)) {
            route.add(new Hop(jump.label(deployment), jump.address(), deployment, jump.config(), true, fallback));
        }
        route.add(node);
        return route;
    }

    private Connection logIn(Hop node, @Nullable SameHost same, Function<Credential, String> reveal)
            throws TransportException {
        requireKey(node);
        List<Hop> route = route(node);
        if (!user.isPresent()) {
            requireUnlocked(route);
        }
        Hop ordinary = same instanceof SameHost.AsIn in ? node(in.ordinary()) : null;
        HostKey seen = HostKey.seen(same);
        SshConfig first = route.get(0).config();
        ConnectionLimiter limiter =
                limiters.computeIfAbsent(first.host() + " " + first.port(), address -> new ConnectionLimiter());
        LoginRetries retries = new LoginRetries(node.deployment());
        while (true) {
            try {
                return keep(limiter.connect(() -> attempt(route, ordinary, seen, reveal)));
            } catch (TransportException e) {
                if (!Threads.sleepUnless(closed, retries.after(e).orElseThrow(() -> e))) {
                    throw e;
                }
            }
        }
    }

    /** Starts at the node, because a shared connection to a jump host needs none of the hosts before it. */
    private static void requireUnlocked(List<Hop> route) throws TransportException {
        for (int i = route.size() - 1; i >= 0 && !route.get(i).mayNeedNoPassphrase(); i--) {
            Hop hop = route.get(i);
            LockedKeys.checkForSsh(hop.label(), hop.deployment(), hop.config(), hop.jump());
        }
    }

    /** ssh would skip a missing key, and the host would be blamed. With an agent, the public key is enough. */
    private static void requireKey(Hop node) throws TransportException {
        Path key = node.key();
        if (key != null && !Files.exists(key) && !Files.exists(Path.of(key + ".pub"))) {
            throw new TransportFailure(
                    Kind.KEY,
                    Messages.text("PrivateKeys.missing", key),
                    key.toString().contains("$")
                            ? Messages.text("PrivateKeys.noVariables")
                            : Messages.text("PrivateKeys.keyFileHint"));
        }
    }

    private MasterConnection attempt(
            List<Hop> route, @Nullable Hop ordinary, @Nullable HostKey seen, Function<Credential, String> reveal)
            throws TransportException {
        Hop node = route.get(route.size() - 1);
        String who =
                node.label() + " " + node.config().user() + " " + node.config().port();
        try (JumpMasters.Use jump = jumpMasters.use(route);
                MasterLogin login = new MasterLogin(route, jump, environment, sockets, user)) {
            logins.add(login);
            try {
                if (closed.getCount() == 0) {
                    throw new IOException(Messages.text("LocalConnection.connectionClosed"));
                }
                MasterConnection connection = login.run(ordinary, seen, byKey.contains(who), reveal);
                if (login.keySufficed()) {
                    byKey.add(who);
                }
                return connection;
            } catch (TransportException e) {
                throw children.withNote(e);
            } finally {
                logins.remove(login);
            }
        } catch (IOException e) {
            throw new TransportFailure(
                    Kind.UNREACHABLE,
                    Messages.text("SshLog.failed", node.label(), e instanceof FileSystemException ? e : e.getMessage()),
                    Messages.text("SshLog.failedHint"),
                    e);
        }
    }

    private Connection keep(MasterConnection connection) {
        for (MasterConnection other : connections) {
            if (!other.isOpen() && connections.remove(other)) {
                other.close();
            }
        }
        connections.add(connection);
        if (closed.getCount() == 0) {
            connection.close();
        }
        return connection;
    }

    /** Closes all connections, and ends the logins that are still running. */
    @Override
    public void close() {
        closed.countDown();
        logins.forEach(MasterLogin::close);
        connections.forEach(MasterConnection::close);
        sockets.close();
    }
}
