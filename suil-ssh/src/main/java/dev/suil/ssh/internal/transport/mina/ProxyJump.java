package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.sshd.client.channel.ChannelDirectTcpip;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * One node's way through a jump host. MINA's built-in jump support shares one context across all hops, which would rule out per-host keys,
 * credentials and messages.
 */
final class ProxyJump implements Proxy {

    private static final SshdSocketAddress ANY_PORT = new SshdSocketAddress(SshdSocketAddress.LOCALHOST_IPV4, 0);

    private final String label;
    private final ClientSession session;
    private final List<SshdSocketAddress> ports = new CopyOnWriteArrayList<>();

    /**
     * @param label the jump host's name in messages
     * @param session other nodes use it too
     */
    ProxyJump(String label, ClientSession session) {
        this.label = label;
        this.session = session;
    }

    @Override
    public InetSocketAddress forward(String host, int port) throws IOException {
        try {
            SshdSocketAddress local = session.startLocalPortForwarding(ANY_PORT, new SshdSocketAddress(host, port));
            ports.add(local);
            return local.toInetSocketAddress();
        } catch (IllegalStateException closed) {
            throw new IOException(closed);
        }
    }

    @Override
    public TransportException explain(Target target, TransportException failure) {
        String host = target.config().host();
        int port = target.config().port();
        String refusal = Failures.isHungUp(failure)
                ? refusal(session, host, port, target.deployment().connectTimeout())
                : null;
        return refusal == null
                ? failure
                : Failures.unreachable(
                        Messages.text("ProxyJump.cannotReachPort", label, target.label(), host, port, refusal),
                        Messages.text("ProxyJump.unreachableHint"),
                        failure);
    }

    /**
     * Why the jump host cannot connect to another host; null if it can. A forwarded port does not report the reason.
     */
    static @Nullable String refusal(ClientSession session, String host, int port, Duration limit) {
        try {
            ChannelDirectTcpip channel = session.createDirectTcpipChannel(ANY_PORT, new SshdSocketAddress(host, port));
            channel.open().verify(limit);
            channel.close(true);
            return null;
        } catch (IOException e) {
            return String.valueOf(Failures.root(e).getMessage());
        }
    }

    @Override
    public void close() {
        for (SshdSocketAddress port : ports) {
            try {
                session.stopLocalPortForwarding(port);
            } catch (IOException | IllegalStateException e) {
                // the session has ended, and its ports with it
            }
        }
    }
}
