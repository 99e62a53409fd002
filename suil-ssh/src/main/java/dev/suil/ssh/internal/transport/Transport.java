package dev.suil.ssh.internal.transport;

import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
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

    @Override
    void close();
}
