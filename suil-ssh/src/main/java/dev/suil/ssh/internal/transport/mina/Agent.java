package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.apache.sshd.agent.SshAgent;
import org.apache.sshd.agent.SshAgentConstants;
import org.apache.sshd.agent.SshAgentFactory;
import org.apache.sshd.agent.SshAgentServer;
import org.apache.sshd.agent.common.AbstractAgentProxy;
import org.apache.sshd.agent.local.ChannelAgentForwardingFactory;
import org.apache.sshd.common.FactoryManager;
import org.apache.sshd.common.channel.ChannelFactory;
import org.apache.sshd.common.session.ConnectionService;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;

/** Talks to an ssh agent on this machine through its Unix socket. MINA's own agent client needs a native library. */
final class Agent extends AbstractAgentProxy {

    /** Lets a host use the agent if the node's configuration forwards it. */
    static final SshAgentFactory FORWARDING = new SshAgentFactory() {

        @Override
        public List<ChannelFactory> getChannelForwardingFactories(FactoryManager manager) {
            return List.of(ChannelAgentForwardingFactory.OPENSSH);
        }

        @Override
        public SshAgent createClient(Session session, FactoryManager manager) throws IOException {
            Attempt attempt = Attempt.of(session);
            Path agent = attempt == null ? null : attempt.target.forwardedAgent();
            if (agent == null) {
                throw new IOException(Messages.text("Agent.agentNotForwarded"));
            }
            return new Agent(agent);
        }

        @Override
        public SshAgentServer createServer(ConnectionService service) {
            throw new UnsupportedOperationException("only servers need this");
        }
    };

    private static final int MAX_ANSWER = 1 << 20;

    private final SocketChannel socket;

    Agent(Path path) throws IOException {
        super(null);
        socket = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            socket.connect(UnixDomainSocketAddress.of(path));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** The agent's public keys in Base64, also those of types that MINA cannot read. */
    List<String> publicKeys() throws IOException {
        Buffer answer = request(prepare(createBuffer(SshAgentConstants.SSH2_AGENTC_REQUEST_IDENTITIES)));
        List<String> keys = new ArrayList<>();
        if (answer.getUByte() == SshAgentConstants.SSH2_AGENT_IDENTITIES_ANSWER) {
            for (int left = answer.getInt(); left > 0; left--) {
                keys.add(Base64.getEncoder().encodeToString(answer.getBytes()));
                answer.getBytes(); // the comment
            }
        }
        return keys;
    }

    @Override
    protected synchronized Buffer request(Buffer question) throws IOException {
        ByteBuffer out = ByteBuffer.wrap(question.array(), question.rpos(), question.available());
        while (out.hasRemaining()) {
            socket.write(out);
        }
        int length = read(4).getInt();
        if (length < 1 || length > MAX_ANSWER) {
            throw new IOException(Messages.text("Agent.invalidLength", length));
        }
        return new ByteArrayBuffer(read(length).array());
    }

    private ByteBuffer read(int length) throws IOException {
        ByteBuffer in = ByteBuffer.allocate(length);
        while (in.hasRemaining()) {
            if (socket.read(in) < 0) {
                throw new EOFException(Messages.text("Agent.hungUp"));
            }
        }
        return in.flip();
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public synchronized void close() throws IOException {
        socket.close();
    }
}
