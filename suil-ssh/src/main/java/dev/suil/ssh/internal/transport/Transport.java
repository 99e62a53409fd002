package dev.suil.ssh.internal.transport;

import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import java.util.Optional;
import java.util.function.Function;

/** Opens connections to nodes. Thread-safe. */
public interface Transport extends AutoCloseable {

    /**
     * Connects and authenticates. Retries as often as {@code deployment} allows.
     *
     * @param reveal decrypts a credential from {@code deployment}; called only for credentials that are tried
     * @throws TransportException if connecting fails; it includes the reason and a hint
     */
    Connection connect(Deployment deployment, Function<Deployment.Credential, String> reveal) throws TransportException;

    /** Starts in the background what a connection to this node will need. Calling it is optional. */
    default void prepare(Deployment deployment) {}

    /**
     * Like {@link #connect(Deployment, Function)}, for a host that suil also knows by another login. It
     * never uses a shared connection.
     */
    default Connection connect(Deployment deployment, SameHost same, Function<Deployment.Credential, String> reveal)
            throws TransportException {
        return connect(deployment, reveal);
    }

    /** Like {@link #connect(Deployment, Function)}, but always logs in, even if a shared connection is open. */
    default Connection connectAnew(Deployment deployment, Function<Deployment.Credential, String> reveal)
            throws TransportException {
        return connect(deployment, reveal);
    }

    /** Identifies the host of an open connection, for {@link #stopSharing}; empty if it is not reached over SSH. */
    default Optional<ChangedHost> identify(Deployment deployment, Connection open) throws TransportException {
        return Optional.empty();
    }

    /**
     * Makes later logins connect to {@code host} again if it is their jump host, because an open connection survives a
     * change that locks out new ones. Connections that are in use stay open.
     *
     * @return whether it has been a jump host in this run
     */
    default boolean stopSharing(ChangedHost host) {
        return false;
    }

    /** The login that {@code deployment} leads to; empty if its SSH settings are not used. */
    default Optional<SshLogin> login(Deployment deployment) throws TransportException {
        return Optional.empty();
    }

    /** The machine that {@code deployment} leads to, as a saved plan names it. */
    default String address(Deployment deployment) throws TransportException {
        return deployment.host();
    }

    /** A connection whose login may have asked the user a question, such as for a passphrase or a code. */
    interface Attended {
        boolean askedUser();
    }

    /** A connection that can ask its host to forward to another one. */
    interface Forwarding {
        /** Whether the host opens such a connection within a few seconds. */
        boolean forwards(String host, int port);
    }

    /** A user on a port, after the user's ssh configuration was applied. */
    record SshLogin(String user, int port) {}

    @Override
    void close();
}
