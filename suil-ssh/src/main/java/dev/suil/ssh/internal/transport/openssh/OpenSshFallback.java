package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.ChangedHost;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.UnsupportedByClientException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Logs in with {@code ssh} if the built-in client has met a {@link UnsupportedByClientException}. One instance serves a whole run. */
public final class OpenSshFallback implements AutoCloseable {

    private final OpenSshConnector openSsh;
    private final Consumer<String> notice;
    private boolean reported;

    /** The logins that skip the built-in client, because a host may count each failed attempt. */
    private final Set<Deployment> switched = ConcurrentHashMap.newKeySet();

    /** A login that either client can make. */
    @FunctionalInterface
    public interface Call {
        Connection with(Transport client) throws TransportException;
    }

    /**
     * @param terminal whether ssh may ask questions on the terminal, if there is one
     * @param notice gets one message, before ssh first logs in
     */
    public OpenSshFallback(
            Map<String, String> environment, ChildEnvironment children, boolean terminal, Consumer<String> notice) {
        this.openSsh = new OpenSshConnector(environment, children, terminal, true);
        this.notice = notice;
    }

    public Connection connect(Transport builtIn, Deployment deployment, Call call) throws TransportException {
        if (!switched.contains(deployment)) {
            try {
                return call.with(builtIn);
            } catch (TransportException e) {
                if (!(e.getCause() instanceof UnsupportedByClientException limit)
                        || !openSsh.canOvercome(limit, deployment)) {
                    throw e;
                }
                switched.add(deployment);
                report(deployment, limit);
            }
        }
        return call.with(openSsh);
    }

    /** See {@link Transport#stopSharing}. */
    public boolean stopSharing(ChangedHost host) {
        return openSsh.stopSharing(host);
    }

    /** Whether ssh can ask the user for a passphrase. */
    public boolean canAsk() {
        return openSsh.canAsk();
    }

    /** Other nodes wait here, so that no question of ssh comes before the notice. */
    private synchronized void report(Deployment deployment, UnsupportedByClientException limit) {
        if (!reported) {
            reported = true;
            notice.accept(Messages.text("OpenSshFallback.notice", deployment.node(), limit.getMessage()));
        }
    }

    @Override
    public void close() {
        openSsh.close();
    }
}
