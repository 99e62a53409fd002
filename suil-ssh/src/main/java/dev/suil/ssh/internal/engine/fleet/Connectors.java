package dev.suil.ssh.internal.engine.fleet;

import dev.suil.SuilException;
import dev.suil.internal.support.problem.RequiredLibrary;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.Connection;
import dev.suil.ssh.Connector;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.settings.GivenCredentials;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.transport.ChangedHost;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.SameHost;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.local.LocalConnector;
import dev.suil.ssh.internal.transport.mina.MinaConnector;
import dev.suil.ssh.internal.transport.mina.SshClasses;
import dev.suil.ssh.internal.transport.openssh.OpenSshConnector;
import dev.suil.ssh.internal.transport.openssh.OpenSshFallback;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Connects to a run's hosts. Uses the caller's connector if there is one, and otherwise SSH or a local shell, depending
 * on the deployment settings. Nothing starts until it is prepared or connects. Close it at the end of the run.
 */
final class Connectors implements Transport {

    /** The caller's connector; null for none. */
    private final @Nullable Connector own;

    private final GivenCredentials credentials;
    private final Transport ssh;
    private final @Nullable OpenSshFallback fallback;
    private final Transport local;
    private final ChildEnvironment children;
    private @Nullable Transport openSsh;
    private boolean closed;

    Connectors(RunSetup settings, RunListener listener, ChildEnvironment children) {
        SshClasses.readMina();
        this.children = children;
        this.local = new LocalConnector(children);
        this.own = settings.connector();
        this.credentials = settings.ssh();
        this.fallback = settings.openSshFallback()
                ? new OpenSshFallback(
                        System.getenv(),
                        children,
                        true,
                        text -> listener.on(new Events.Notice(text, NoticeCode.OPENSSH_FALLBACK)))
                : null;
        this.ssh = new MinaConnector(credentials, this::asksForPassphrase, children);
    }

    @Override
    public Connection connect(Deployment deployment, Function<Deployment.Credential, String> reveal)
            throws TransportException {
        if (own != null && deployment.connector() != Deployment.Connector.NONE) {
            return own.connect(deployment.node(), deployment.host());
        }
        return switch (deployment.connector()) {
            case SSH, OPENSSH -> logIn(deployment, client -> client.connect(deployment, reveal));
            case LOCAL -> local.connect(deployment, reveal);
            case NONE ->
                throw new TransportFailure(
                        Kind.UNREACHABLE,
                        Messages.text("Connectors.noHost", deployment.node()),
                        Messages.text("Connectors.selectHost"));
        };
    }

    @Override
    public Connection connect(Deployment deployment, SameHost same, Function<Deployment.Credential, String> reveal)
            throws TransportException {
        return usesSsh(deployment)
                ? logIn(deployment, client -> client.connect(deployment, same, reveal))
                : connect(deployment, reveal);
    }

    @Override
    public Connection connectAnew(Deployment deployment, Function<Deployment.Credential, String> reveal)
            throws TransportException {
        return usesSsh(deployment)
                ? logIn(deployment, client -> client.connectAnew(deployment, reveal))
                : connect(deployment, reveal);
    }

    @Override
    public Optional<ChangedHost> identify(Deployment deployment, Connection open) throws TransportException {
        return usesSsh(deployment) ? ssh(deployment).identify(deployment, open) : Optional.empty();
    }

    /** Other nodes may reach the host with another client. */
    @Override
    public synchronized boolean stopSharing(ChangedHost host) {
        boolean builtIn = ssh.stopSharing(host);
        boolean program = openSsh != null && openSsh.stopSharing(host);
        boolean standIn = fallback != null && fallback.stopSharing(host);
        return builtIn || program || standIn;
    }

    @Override
    public Optional<SshLogin> login(Deployment deployment) throws TransportException {
        return usesSsh(deployment) ? ssh(deployment).login(deployment) : Optional.empty();
    }

    @Override
    public String address(Deployment deployment) throws TransportException {
        if (usesSsh(deployment)) {
            return ssh(deployment).address(deployment);
        }
        return own == null ? "local" : deployment.host();
    }

    @Override
    public void prepare(Deployment deployment) {
        if (usesSsh(deployment)) {
            client(deployment).prepare(deployment);
        }
    }

    private boolean asksForPassphrase(Deployment deployment) {
        return fallback != null && !deployment.connectorSet() && suitsProgram(deployment) && fallback.canAsk();
    }

    private boolean usesSsh(Deployment deployment) {
        return own == null && deployment.connector().isSsh();
    }

    private Connection logIn(Deployment deployment, OpenSshFallback.Call call) throws TransportException {
        try {
            return fallback == null || deployment.connectorSet() || !suitsProgram(deployment)
                    ? call.with(ssh(deployment))
                    : fallback.connect(ssh, deployment, call);
        } catch (TransportException | RuntimeException | LinkageError e) {
            Optional<SuilException> conflict = RequiredLibrary.MINA.conflict();
            if (deployment.connector() == Deployment.Connector.SSH && conflict.isPresent()) {
                throw conflict.get();
            }
            throw e;
        }
    }

    /** The ssh program takes keys only from files and the agent, and would use the user's own without a word. */
    private boolean suitsProgram(Deployment deployment) {
        return credentials.isOfUser()
                && credentials.keys().isEmpty()
                && credentials.knownHosts().isEmpty()
                && deployment.secretKey() == null;
    }

    private Transport ssh(Deployment deployment) throws TransportException {
        if (deployment.connector() == Deployment.Connector.OPENSSH && !suitsProgram(deployment)) {
            throw new TransportFailure(
                    Kind.KEY,
                    Messages.text("Connectors.keysInMemory", deployment.node()),
                    Messages.text("Connectors.keysInMemoryHint"));
        }
        return client(deployment);
    }

    private synchronized Transport client(Deployment deployment) {
        if (deployment.connector() != Deployment.Connector.OPENSSH) {
            return ssh;
        } else if (openSsh == null) {
            openSsh = new OpenSshConnector(System.getenv(), children, true);
            if (closed) {
                openSsh.close();
            }
        }
        return openSsh;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (openSsh != null) {
            openSsh.close();
        }
        if (fallback != null) {
            fallback.close();
        }
        ssh.close();
        local.close();
    }
}
