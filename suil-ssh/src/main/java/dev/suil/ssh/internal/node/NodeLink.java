package dev.suil.ssh.internal.node;

import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Section;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.workspace.Deployment;
import dev.suil.internal.workspace.Deployment.Credential;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.remote.Elevation;
import dev.suil.ssh.internal.remote.Reading;
import dev.suil.ssh.internal.transport.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The connection to one node, along with its privilege escalation settings. */
public final class NodeLink implements AutoCloseable {

    private final Transport transport;
    private final Interruption interruption;
    private final Revealer revealer;
    private final @Nullable String sudoPassword;
    private @Nullable Deployment deployment;
    private @Nullable Connection connection;

    /**
     * @param revealer decrypts credentials, and remembers them so that they can be removed from output
     * @param sudoPassword the sudo password for a node without one in its data; null for none
     */
    NodeLink(Transport transport, Interruption interruption, Revealer revealer, @Nullable String sudoPassword) {
        this.transport = transport;
        this.interruption = interruption;
        this.revealer = revealer;
        this.sudoPassword = sudoPassword;
    }

    /** Connects, unless the connection is still open. */
    public void open(Deployment to) throws TransportException {
        deployment = to;
        if (connection != null && connection.isOpen()) {
            return;
        }
        close();
        connection = interruption.open(() -> transport.connect(to, this::reveal));
    }

    /**
     * Logs in again and reads a section with root privileges, as the next run would. Also works after
     * {@link Interruption#stop}.
     *
     * @param limit the time limit for reading
     */
    Answer readAgain(Section section, Duration limit) throws TransportException {
        Deployment to = Objects.requireNonNull(deployment, "never connected");
        Connection fresh = interruption.openLast(() -> transport.connect(to, this::reveal));
        try {
            return Reading.read(fresh, elevation(to, fresh), List.of(section), limit)
                    .get(0);
        } finally {
            interruption.closed(fresh);
            fresh.close();
        }
    }

    /** The revealer that decrypted the credentials. */
    public Revealer revealer() {
        return revealer;
    }

    public Connection connection() {
        if (connection == null) {
            throw new IllegalStateException("not connected");
        }
        return connection;
    }

    public Elevation elevation() {
        if (deployment == null) {
            throw new IllegalStateException("not connected");
        }
        return elevation(deployment, connection());
    }

    private Elevation elevation(Deployment to, Connection on) {
        Credential own = to.sudoPassword();
        boolean sudo = Elevation.of(to, on.user(), null).sudo();
        return Elevation.of(to, on.user(), !sudo ? null : own == null ? sudoPassword : reveal(own));
    }

    private String reveal(Credential credential) {
        if (credential.secret() != null) {
            return revealer.apply(credential.secret());
        }
        String plain = credential.plain();
        return plain == null ? "" : plain;
    }

    @Override
    public void close() {
        if (connection != null) {
            interruption.closed(connection);
            connection.close();
            connection = null;
        }
    }
}
