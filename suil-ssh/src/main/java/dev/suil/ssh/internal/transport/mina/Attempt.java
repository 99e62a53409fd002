package dev.suil.ssh.internal.transport.mina;

import dev.suil.ssh.TransportException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.apache.sshd.client.auth.UserAuthFactory;
import org.apache.sshd.client.auth.keyboard.UserAuthKeyboardInteractiveFactory;
import org.apache.sshd.client.auth.password.UserAuthPasswordFactory;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.AttributeRepository;
import org.apache.sshd.common.AttributeRepository.AttributeKey;
import org.apache.sshd.common.NamedFactory;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.cipher.Cipher;
import org.apache.sshd.common.kex.KeyExchangeFactory;
import org.apache.sshd.common.mac.Mac;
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

    // the algorithms and authentication methods that the ssh configuration allows
    final List<KeyExchangeFactory> keyExchanges;
    final List<NamedFactory<Cipher>> ciphers;
    final List<NamedFactory<Mac>> macs;
    final String hostKeyAlgorithms;
    final List<UserAuthFactory> methods = new ArrayList<>();

    /** The host's address; null if it is reached through a proxy. */
    volatile @Nullable InetAddress address;

    /** Why the host's key was refused. */
    volatile @Nullable TransportException refusal;

    /** The first exception in the session. */
    volatile @Nullable Throwable trouble;

    /** The host's disconnect message. */
    volatile @Nullable String farewell;

    /** The end of the text that the host has sent during the login. */
    volatile String banner = "";

    /** The remaining authentication methods, if the host requires one of them after accepting a key. */
    volatile List<String> wanted = List.of();

    /** @throws TransportException if the ssh configuration allows none of suil's algorithms of one kind */
    Attempt(Target target, HostKeyCheck check, OfferedKeys keys, boolean withPassword) throws TransportException {
        this.target = target;
        this.check = check;
        this.keys = keys;
        this.keyExchanges = Algorithms.required(target, "KexAlgorithms", Algorithms.keyExchanges());
        this.hostKeyAlgorithms =
                NamedResource.getNames(Algorithms.required(target, "HostKeyAlgorithms", check.algorithms()));
        List<NamedFactory<Cipher>> allowed = Algorithms.required(target, "Ciphers", Algorithms.ciphers());
        List<NamedFactory<Mac>> allowedMacs = Algorithms.allowed(target, "MACs", Algorithms.macs());
        // the other ciphers use no MAC, so it does not matter which ones are offered
        if (allowedMacs.isEmpty()) {
            allowed.removeIf(cipher -> cipher.getName().endsWith("-ctr"));
        }
        if (allowed.isEmpty()) {
            throw Failures.noAlgorithm(target, "MACs");
        }
        this.ciphers = allowed;
        this.macs = allowedMacs.isEmpty() ? Algorithms.macs() : allowedMacs;
        methods.add(new OfferedKeys.Factory());
        if (withPassword && keys.mayUse(UserAuthKeyboardInteractiveFactory.NAME, "KbdInteractiveAuthentication")) {
            methods.add(UserAuthKeyboardInteractiveFactory.INSTANCE);
        }
        if (withPassword && keys.mayUse(UserAuthPasswordFactory.NAME, "PasswordAuthentication")) {
            methods.add(UserAuthPasswordFactory.INSTANCE);
        }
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
