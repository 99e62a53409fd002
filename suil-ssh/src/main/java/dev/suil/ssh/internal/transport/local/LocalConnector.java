package dev.suil.ssh.internal.transport.local;

import dev.suil.internal.host.LinuxTools;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.util.function.Function;

/** Opens connections to this machine. */
public record LocalConnector(ChildEnvironment children) implements Transport {

    @Override
    public Connection connect(Deployment deployment, Function<Deployment.Credential, String> reveal)
            throws TransportException {
        if (!LinuxTools.canRead()) {
            throw new TransportFailure(
                    Kind.UNREACHABLE,
                    Messages.text("LocalConnector.needsLinux", System.getProperty("os.name")),
                    Messages.text("LocalConnector.needsLinuxHint"));
        }
        return new LocalConnection(children);
    }

    @Override
    public void close() {}
}
