package dev.suil.ssh.internal.transport.mina;

import dev.suil.ssh.TransportException;
import java.util.List;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.AttributeRepository;
import org.apache.sshd.common.AttributeRepository.AttributeKey;
import org.apache.sshd.common.session.Session;
import org.jspecify.annotations.Nullable;

/**
 * One connection attempt. MINA's callbacks find it through their session, read their settings from it, and record
 * failures in it. MINA itself reports little more than that a session closed.
 */
final class Attempt {

    private static final AttributeKey<Attempt> ATTEMPT = new AttributeKey<>();

    final Target target;
    final HostKeyCheck check;
    final OfferedKeys keys;

    /** Why the host's key was refused. */
    volatile @Nullable TransportException refusal;

    /** The first exception in the session. */
    volatile @Nullable Throwable trouble;

    /** The host's disconnect message. */
    volatile @Nullable String farewell;

    /** The remaining authentication methods, if the host requires one of them after accepting a key. */
    volatile List<String> wanted = List.of();

    Attempt(Target target, HostKeyCheck check, OfferedKeys keys) {
        this.target = target;
        this.check = check;
        this.keys = keys;
    }

    /** The attempt that a session belongs to; null if there is none. */
    static @Nullable Attempt of(Session session) {
        AttributeRepository context = session instanceof ClientSession client ? client.getConnectionContext() : null;
        return context == null ? null : context.getAttribute(ATTEMPT);
    }

    /** The context to open a session with, so that {@link #of} finds this attempt. */
    AttributeRepository context() {
        return AttributeRepository.ofKeyValuePair(ATTEMPT, this);
    }
}
