package dev.suil.ssh.internal.transport.mina;

import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.ChangedHost;
import dev.suil.ssh.internal.transport.HostKey;
import dev.suil.ssh.internal.transport.config.JumpHost;
import dev.suil.ssh.internal.transport.config.JumpHostMatch;
import dev.suil.ssh.internal.transport.mina.ConnectionLimiter.Attempted;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.util.buffer.Buffer;

/**
 * The sessions with jump hosts. Nodes share them, because a jump host may limit new connections. They end with the
 * client. Thread-safe.
 */
final class JumpSessions {

    private static final String KEEPALIVE = "keepalive@openssh.com";

    private final Map<JumpHost.Login, CompletableFuture<Optional<ClientSession>>> sessions = new ConcurrentHashMap<>();

    /** The key of each jump host that was reached. */
    private final Map<JumpHost, HostKey> keys = new ConcurrentHashMap<>();

    /** @param limit how long an open session may take to answer */
    ClientSession get(JumpHost.Login login, Duration limit, Attempted<ClientSession> logIn) throws TransportException {
        CompletableFuture<Optional<ClientSession>> own = new CompletableFuture<>();
        while (true) {
            CompletableFuture<Optional<ClientSession>> shared = sessions.putIfAbsent(login, own);
            if (shared == null) {
                return share(login, own, logIn);
            }
            Optional<ClientSession> session = shared.join();
            if (session.isEmpty()) {
                // In turns, the timeouts of all waiting nodes would add up.
                return logIn.open();
            } else if (answers(session.get(), limit)) {
                return session.get();
            }
            // It is not closed: it may only be busy with other nodes.
            sessions.remove(login, shared);
        }
    }

    private ClientSession share(
            JumpHost.Login login, CompletableFuture<Optional<ClientSession>> own, Attempted<ClientSession> logIn)
            throws TransportException {
        try {
            ClientSession session = logIn.open();
            keys.put(
                    login.route().get(login.route().size() - 1),
                    HostKeyCheck.describe(HostKeyCheck.plain(session.getServerKey())));
            own.complete(Optional.of(session));
            return session;
        } finally {
            if (!own.isDone()) {
                sessions.remove(login, own);
                own.complete(Optional.empty());
            }
        }
    }

    /** Forgets the sessions with {@code host} and through it. Returns whether there ever was one. */
    boolean stopSharing(ChangedHost host) {
        Predicate<JumpHost> changed = jump -> JumpHostMatch.isSame(host, jump, keys.get(jump));
        sessions.keySet().removeIf(login -> login.route().stream().anyMatch(changed));
        return keys.keySet().stream().anyMatch(changed);
    }

    /** The jump host may have rebooted since the last node, without closing its connections. */
    private static boolean answers(ClientSession session, Duration limit) {
        try {
            Buffer request = session.createBuffer(SshConstants.SSH_MSG_GLOBAL_REQUEST);
            request.putString(KEEPALIVE);
            request.putBoolean(true);
            session.request(KEEPALIVE, request, limit);
            return session.isOpen();
        } catch (IOException | IllegalStateException e) {
            return false;
        }
    }
}
