package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.apache.sshd.client.channel.ChannelDirectTcpip;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * A jump host. MINA's built-in jump support shares one context across all hops, which would rule out per-host keys,
 * credentials and messages.
 *
 * @param label the host's name in messages
 */
record ProxyJump(String label, ClientSession session) implements Proxy {

    private static final SshdSocketAddress ANY_PORT = new SshdSocketAddress(SshdSocketAddress.LOCALHOST_IPV4, 0);

    @Override
    public InetSocketAddress forward(String host, int port) throws IOException {
        return session.startLocalPortForwarding(ANY_PORT, new SshdSocketAddress(host, port))
                .toInetSocketAddress();
    }

    @Override
    public TransportException explain(Target target, TransportException failure) {
        String host = target.config().host();
        int port = target.config().port();
        String refusal = Failures.isHungUp(failure)
                ? refusal(host, port, target.deployment().connectTimeout())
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
    private @Nullable String refusal(String host, int port, Duration limit) {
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
        session.close(true);
    }
}
