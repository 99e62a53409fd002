package dev.suil.ssh.internal.transport.mina;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.sshd.client.ClientFactoryManager;
import org.apache.sshd.client.auth.UserAuthFactory;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.session.ClientConnectionServiceFactory;
import org.apache.sshd.client.session.ClientSessionImpl;
import org.apache.sshd.client.session.SessionFactory;
import org.apache.sshd.common.FactoryManager;
import org.apache.sshd.common.Service;
import org.apache.sshd.common.ServiceFactory;
import org.apache.sshd.common.channel.PtyChannelConfigurationHolder;
import org.apache.sshd.common.io.IoSession;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.logging.SimplifiedLog;
import org.apache.sshd.core.CoreModuleProperties;
import org.jspecify.annotations.Nullable;

/**
 * The session for an {@link Attempt}. It never logs the data that it sends or receives. MINA's own session logs every
 * byte if the program that uses suil logs at TRACE. That would include passwords and files with secrets.
 */
final class QuietSession extends ClientSessionImpl {

    /** How many keepalives a host may leave unanswered. When the next one is due, the connection is closed. */
    private static final int DEAD_AFTER = 2;

    /** Sets each session's keepalive here, because MINA reads it before the session is fully initialized. */
    static final ServiceFactory CONNECTION = new ClientConnectionServiceFactory() {
        @Override
        public Service create(Session session) throws IOException {
            Attempt attempt = Attempt.of(session);
            if (attempt != null) {
                CoreModuleProperties.HEARTBEAT_INTERVAL.set(
                        session, attempt.target.deployment().keepalive());
                CoreModuleProperties.HEARTBEAT_NO_REPLY_MAX.set(session, DEAD_AFTER);
            }
            return super.create(session);
        }
    };

    private final @Nullable Attempt attempt;

    private QuietSession(ClientFactoryManager client, IoSession connection) throws Exception {
        super(client, connection);
        attempt = Attempt.of(this);
        if (attempt != null) {
            setKeyExchangeFactories(attempt.keyExchanges);
            setCipherFactories(attempt.ciphers);
            setMacFactories(attempt.macs);
            setSignatureFactories(Algorithms.allSignatures());
            String rekey = attempt.target.config().text("rekeylimit");
            if (rekey != null && attempt.target.config().fromClient()) {
                limitKeys(rekey.split(" ", 2));
            }
        }
    }

    /** @param limits after how many bytes and seconds to exchange new keys; 0 for the default */
    private void limitKeys(String[] limits) {
        long bytes = Long.parseLong(limits[0]);
        long seconds = Long.parseLong(limits[1]);
        if (bytes > 0) {
            CoreModuleProperties.REKEY_BYTES_LIMIT.set(this, bytes);
        }
        if (seconds > 0) {
            CoreModuleProperties.REKEY_TIME_LIMIT.set(this, Duration.ofSeconds(seconds));
        }
        refreshConfiguration();
    }

    /** MINA asks for these before the session is fully initialized. */
    @Override
    public List<UserAuthFactory> getUserAuthFactories() {
        Attempt own = Attempt.of(this);
        return own == null ? super.getUserAuthFactories() : own.methods;
    }

    /** The host key algorithms. MINA would offer all signature algorithms of the session. */
    @Override
    protected String resolveAvailableSignaturesProposal(FactoryManager manager) {
        return attempt == null ? super.resolveAvailableSignaturesProposal(manager) : attempt.hostKeyAlgorithms;
    }

    /** Returns a session factory for the client. */
    static SessionFactory factory(ClientFactoryManager client) {
        return new SessionFactory(client) {
            @Override
            protected ClientSessionImpl doCreateSession(IoSession connection) throws Exception {
                return new QuietSession(getClient(), connection);
            }
        };
    }

    @Override
    protected SimplifiedLog getSimplifiedLogger() {
        return SimplifiedLog.EMPTY;
    }

    /**
     * Returns the host name. MINA compares it with the names in the host certificate, which never include addresses.
     */
    @Override
    public SocketAddress getConnectAddress() {
        return attempt == null
                ? super.getConnectAddress()
                : InetSocketAddress.createUnresolved(attempt.target.certifiedName(), 0);
    }

    /** Stores the disconnect message first, because MINA stops waiting for authentication before it calls listeners. */
    @Override
    protected void handleDisconnect(int code, String message, String language, Buffer buffer) throws Exception {
        if (attempt != null) {
            attempt.farewell = message;
        }
        super.handleDisconnect(code, message, language, buffer);
    }

    @Override
    protected void signalExceptionCaught(Throwable thrown) {
        if (attempt != null && attempt.trouble == null) {
            attempt.trouble = thrown;
        }
        super.signalExceptionCaught(thrown);
    }

    @Override
    public ChannelExec createExecChannel(
            String command, @Nullable Charset charset, PtyChannelConfigurationHolder pty, Map<String, ?> env)
            throws IOException {
        return createExecChannel(command.getBytes(charset == null ? StandardCharsets.UTF_8 : charset), pty, env);
    }

    @Override
    public CommandChannel createExecChannel(byte[] command, PtyChannelConfigurationHolder pty, Map<String, ?> env)
            throws IOException {
        CommandChannel channel = new CommandChannel(command, pty, env);
        getConnectionService().registerChannel(channel);
        return channel;
    }
}
