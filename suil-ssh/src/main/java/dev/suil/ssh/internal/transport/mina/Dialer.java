package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.settings.GivenCredentials;
import dev.suil.ssh.internal.transport.Banner;
import dev.suil.ssh.internal.transport.ChangedHost;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.HostKey;
import dev.suil.ssh.internal.transport.SameHost;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.UnsupportedByClientException;
import dev.suil.ssh.internal.transport.config.JumpHost;
import dev.suil.ssh.internal.transport.config.JumpHostMatch;
import dev.suil.ssh.internal.transport.config.SshAddress;
import dev.suil.ssh.internal.transport.config.SshConfig;
import dev.suil.ssh.internal.transport.config.SshConfigReader;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.client.session.ClientSession.ClientSessionEvent;
import org.jspecify.annotations.Nullable;

/**
 * Makes one attempt to connect to a node: reads the configuration, connects directly or through proxies, and
 * authenticates.
 */
final class Dialer {

    /** A host may take several seconds to reject a password. */
    private static final Duration MIN_AUTHENTICATION = Duration.ofSeconds(30);

    private final Supplier<SshClient> client;
    private final GivenCredentials credentials;
    private final Predicate<Deployment> asks;
    private final ChildEnvironment children;
    private final SshConfigReader configs;
    private final Map<String, ConnectionLimiter> limiters = new ConcurrentHashMap<>();
    private final JumpSessions jumpSessions = new JumpSessions();

    /** @param client called as late as possible, because it may still be starting */
    Dialer(
            Supplier<SshClient> client,
            GivenCredentials credentials,
            Predicate<Deployment> asks,
            ChildEnvironment children) {
        this.children = children;
        this.asks = asks;
        this.client = client;
        this.credentials = credentials;
        this.configs = credentials.isOfUser()
                ? new SshConfigReader("ssh", System.getenv(), children)
                : SshConfigReader.withoutUser();
    }

    /**
     * The secrets of a node's data.
     *
     * @param key the text of its private key; null if the data has none
     */
    record Login(
            LazyPassword password,
            LazyPassword passphrase,
            @Nullable String key) {

        @Override
        public String toString() {
            return "***";
        }
    }

    /** Connects and authenticates. When the session is closed, its proxy is closed too. */
    ClientSession dial(Deployment deployment, @Nullable SameHost same, Login login) throws TransportException {
        Target target = target(deployment, same);
        return open(target, JumpHost.route(deployment, target.config(), configs), login);
    }

    /** The node of {@code deployment}, with its ssh configuration. */
    Target target(Deployment deployment, @Nullable SameHost same) throws TransportException {
        String name = deployment.hostSet() ? deployment.host() : deployment.node();
        return new Target(
                deployment.node(),
                deployment,
                credentials,
                children,
                configs.read(deployment, new SshAddress(deployment.user(), name, deployment.port())),
                false,
                same instanceof SameHost.AsIn in ? target(in.ordinary(), null) : null,
                HostKey.seen(same));
    }

    private ClientSession open(Target target, List<JumpHost> jumps, Login login) throws TransportException {
        target.requireSupport();
        List<Path> locked = LockedKeys.check(target, () -> asks.test(target.deployment()));
        Proxy proxy = jumps.isEmpty() ? command(target) : jump(target.deployment(), jumps, login);
        try {
            // a ProxyCommand accepts one connection only, so there is no second attempt
            ClientSession session = proxy instanceof ProxyCommand
                    ? session(target, proxy, login, locked)
                    : limiter(target.config()).connect(() -> session(target, proxy, login, locked));
            if (proxy != null) {
                session.addCloseFutureListener(closed -> proxy.close());
            }
            return session;
        } catch (TransportException | RuntimeException e) {
            if (proxy != null) {
                proxy.close();
            }
            if (proxy instanceof ProxyCommand && e instanceof TransportException failure) {
                throw children.withNote(failure);
            }
            throw e;
        }
    }

    private ConnectionLimiter limiter(SshConfig config) {
        return limiters.computeIfAbsent(config.host() + " " + config.port(), address -> new ConnectionLimiter());
    }

    private static @Nullable Proxy command(Target target) throws TransportException {
        String command = target.proxyCommand();
        try {
            return command == null ? null : new ProxyCommand(command, target.children());
        } catch (IOException e) {
            throw Failures.unreachable(
                    Messages.text("Dialer.proxyCommandFailed", target.label(), e.getMessage()),
                    Messages.text("Dialer.proxyCommandHint"),
                    e);
        }
    }

    private Proxy jump(Deployment deployment, List<JumpHost> route, Login login) throws TransportException {
        JumpHost last = route.get(route.size() - 1);
        Target host =
                new Target(last.label(deployment), deployment, credentials, children, last.config(), true, null, null);
        try {
            return new ProxyJump(
                    host.label(),
                    jumpSessions.get(
                            JumpHost.Login.of(route, deployment),
                            deployment.connectTimeout(),
                            () -> open(host, route.subList(0, route.size() - 1), login)));
        } catch (TransportException e) {
            throw JumpHost.blame(e);
        }
    }

    private ClientSession session(Target target, @Nullable Proxy proxy, Login login, List<Path> locked)
            throws TransportException {
        // start the client before reading any key, because MINA supports JDK keys only after startup
        SshClient started = client.get();
        try (OfferedKeys keys = new OfferedKeys(target, login.passphrase(), login.key())) {
            keys.openOneOf(locked);
            LazyPassword password = login.password();
            boolean withPassword = password.isSet() && !target.jump();
            Attempt attempt = new Attempt(target, new HostKeyCheck(target), keys, withPassword);
            ClientSession session = connect(started, attempt, proxy);
            try {
                authenticate(attempt, session, withPassword ? password : null);
                return session;
            } catch (TransportException | RuntimeException e) {
                session.close(true);
                throw e;
            }
        }
    }

    private static ClientSession connect(SshClient started, Attempt attempt, @Nullable Proxy proxy)
            throws TransportException {
        SshConfig config = attempt.target.config();
        if (proxy != null) {
            try {
                return connect(started, attempt, proxy.forward(config.host(), config.port()), null);
            } catch (TransportException e) {
                throw Kind.of(e) == Kind.UNREACHABLE && !(e.getCause() instanceof UnsupportedByClientException)
                        ? proxy.explain(attempt.target, e)
                        : e;
            } catch (IOException e) {
                throw Failures.connect(attempt.target, config.host(), e);
            }
        }
        TransportException failure = null;
        for (InetAddress address : resolve(attempt.target)) {
            try {
                boolean binds = config.text("bindaddress") != null || config.text("bindinterface") != null;
                attempt.address = address;
                return connect(
                        started,
                        attempt,
                        new InetSocketAddress(address, config.port()),
                        binds ? SourceAddress.of(attempt.target, address) : null);
            } catch (TransportException e) {
                if (Kind.of(e) != Kind.UNREACHABLE || e.getCause() instanceof UnsupportedByClientException) {
                    throw e;
                }
                failure = e;
            }
        }
        throw Objects.requireNonNull(failure, "a name has at least one address");
    }

    private static ClientSession connect(
            SshClient started, Attempt attempt, InetSocketAddress address, @Nullable InetSocketAddress source)
            throws TransportException {
        Target target = attempt.target;
        Duration timeout = target.deployment().connectTimeout();
        String host = address.getAddress().getHostAddress();
        ClientSession session;
        try {
            session = started.connect(target.config().user(), host, address.getPort(), attempt.context(), source)
                    .verify(timeout)
                    .getClientSession();
        } catch (IOException | RuntimeException e) {
            throw Failures.connect(target, host, e);
        }
        Set<ClientSessionEvent> events = session.waitFor(
                EnumSet.of(ClientSessionEvent.WAIT_AUTH, ClientSessionEvent.CLOSED), timeout.toMillis());
        if (!events.contains(ClientSessionEvent.WAIT_AUTH) || events.contains(ClientSessionEvent.CLOSED)) {
            session.close(true);
            throw Failures.handshake(attempt, !events.contains(ClientSessionEvent.CLOSED));
        }
        return session;
    }

    private static void authenticate(Attempt attempt, ClientSession session, @Nullable LazyPassword password)
            throws TransportException {
        if (password != null) {
            session.setPasswordIdentityProvider(password);
        }
        session.setUserInteraction(new LoginDialogue(attempt, password));
        Duration timeout = attempt.target.deployment().connectTimeout();
        Duration limit = timeout.compareTo(MIN_AUTHENTICATION) > 0 ? timeout : MIN_AUTHENTICATION;
        try {
            session.auth().verify(limit);
        } catch (IOException | RuntimeException e) {
            throw new Banner(attempt.banner)
                    .explain(
                            Failures.authentication(attempt, session, attempt.methods.size() > 1, e, limit),
                            session.getUsername() + "@" + attempt.target.label());
        }
    }

    private static List<InetAddress> resolve(Target target) throws TransportException {
        String host = target.config().host();
        String family = target.config().text("addressfamily");
        try {
            List<InetAddress> addresses = new ArrayList<>(List.of(InetAddress.getAllByName(host)));
            if (family != null && !family.equalsIgnoreCase("any")) {
                addresses.removeIf(address -> (address instanceof Inet4Address) != family.equalsIgnoreCase("inet"));
            }
            if (addresses.isEmpty()) {
                throw Failures.unreachable(
                        Messages.text("Dialer.otherFamily", host, target.label(), family),
                        Messages.text("Failures.optionHint", "AddressFamily"),
                        null);
            }
            return addresses;
        } catch (UnknownHostException e) {
            throw Failures.unreachable(
                    Messages.text("Dialer.unresolvedHost", host, target.label()),
                    Messages.text("Dialer.unresolvedHostHint"),
                    e);
        }
    }

    String address(Deployment deployment) throws TransportException {
        return configs.address(deployment);
    }

    ChangedHost identify(Deployment deployment, Connection open) throws TransportException {
        return JumpHostMatch.of(deployment, open, configs);
    }

    boolean stopSharing(ChangedHost host) {
        return jumpSessions.stopSharing(host);
    }
}
