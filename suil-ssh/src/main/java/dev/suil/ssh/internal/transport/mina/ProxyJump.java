package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.TransportException.Kind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    private static final Pattern FORM =
            Pattern.compile("(?:ssh://)?(?:([^@\\s]+)@)?(\\[[0-9A-Fa-f:.%a-z]+]|[^:\\s\\[\\]]+)(?::(\\d{1,5}))?/?");

    /** A host in the {@code ProxyJump} option: {@code [user@]host[:port]} or {@code ssh://[user@]host[:port]}. */
    record Address(
            @Nullable String user, String host, @Nullable Integer port) {}

    /** Parses a comma-separated list of hosts, in connection order. */
    static List<Address> parse(@Nullable String text) throws TransportException {
        List<Address> jumps = new ArrayList<>();
        if (text == null || text.isBlank() || text.equals("none")) {
            return jumps;
        }
        for (String part : text.split(",")) {
            Matcher form = FORM.matcher(part.strip());
            if (!form.matches() || form.group(2).startsWith("-")) {
                throw new TransportException(
                        Kind.UNREACHABLE,
                        Messages.text("ProxyJump.invalidJumpHost", part.strip()),
                        Messages.text("ProxyJump.syntaxHint"),
                        null);
            }
            String port = form.group(3);
            jumps.add(new Address(form.group(1), form.group(2), port == null ? null : Integer.valueOf(port)));
        }
        return jumps;
    }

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
