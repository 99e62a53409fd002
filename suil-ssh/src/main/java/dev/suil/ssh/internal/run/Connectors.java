package dev.suil.ssh.internal.run;

import dev.suil.internal.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.Connection;
import dev.suil.ssh.Connector;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.SameHost;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.local.LocalConnector;
import dev.suil.ssh.internal.transport.mina.MinaConnector;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Connects to a run's hosts. Uses the caller's connector if there is one, and otherwise SSH or a local shell, depending
 * on the deployment settings. Nothing starts until it is prepared or connects. Close it at the end of the run.
 *
 * @param own the caller's connector; null for none
 */
record Connectors(@Nullable Connector own, Transport ssh, Transport local) implements Transport {

    static Transport of(RunSettings settings) {
        return new Connectors(settings.connector(), new MinaConnector(), new LocalConnector());
    }

    @Override
    public Connection connect(Deployment deployment, Function<Deployment.Credential, String> reveal)
            throws TransportException {
        if (own != null && deployment.connector() != Deployment.Connector.NONE) {
            return own.connect(deployment.node(), deployment.host());
        }
        return switch (deployment.connector()) {
            case SSH -> ssh.connect(deployment, reveal);
            case LOCAL -> local.connect(deployment, reveal);
            case NONE ->
                throw new TransportException(
                        TransportException.Kind.UNREACHABLE,
                        Messages.text("Connectors.noHost", deployment.node()),
                        Messages.text("Connectors.selectHost"),
                        null);
        };
    }

    @Override
    public Connection connect(Deployment deployment, SameHost same, Function<Deployment.Credential, String> reveal)
            throws TransportException {
        return usesSsh(deployment) ? ssh.connect(deployment, same, reveal) : connect(deployment, reveal);
    }

    @Override
    public Optional<SshLogin> login(Deployment deployment) throws TransportException {
        return usesSsh(deployment) ? ssh.login(deployment) : Optional.empty();
    }

    @Override
    public void prepare(Deployment deployment) {
        if (usesSsh(deployment)) {
            ssh.prepare(deployment);
        }
    }

    private boolean usesSsh(Deployment deployment) {
        return own == null && deployment.connector() == Deployment.Connector.SSH;
    }

    @Override
    public void close() {
        ssh.close();
        local.close();
    }
}
