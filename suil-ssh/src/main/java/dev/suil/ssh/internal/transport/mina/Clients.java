package dev.suil.ssh.internal.transport.mina;

import dev.suil.ssh.TransportException;
import java.net.SocketAddress;
import java.security.PublicKey;
import java.time.Duration;
import java.util.List;
import org.apache.sshd.client.ClientBuilder;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.auth.keyboard.UserAuthKeyboardInteractiveFactory;
import org.apache.sshd.client.auth.password.UserAuthPasswordFactory;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.config.keys.ClientIdentityLoader;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.client.session.ClientUserAuthServiceFactory;
import org.apache.sshd.common.config.keys.FilePasswordProvider;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.core.CoreModuleProperties;

/** Builds MINA's client, with only the features that suil needs. One client serves a whole run. */
final class Clients {

    private Clients() {}

    static SshClient start() {
        SshClasses.load();
        SshClient client = ClientBuilder.builder()
                .keyExchangeFactories(Algorithms.keyExchanges())
                .cipherFactories(Algorithms.ciphers())
                .macFactories(Algorithms.macs())
                .signatureFactories(Algorithms.signatures())
                .serverKeyVerifier(Clients::verify)
                .hostConfigEntryResolver(HostConfigEntryResolver.EMPTY)
                .clientIdentityLoader(ClientIdentityLoader.DEFAULT)
                .filePasswordProvider(FilePasswordProvider.EMPTY)
                .build();
        client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        client.setUserAuthFactories(List.of(
                new OfferedKeys.Factory(),
                UserAuthKeyboardInteractiveFactory.INSTANCE,
                UserAuthPasswordFactory.INSTANCE));
        client.setServiceFactories(List.of(ClientUserAuthServiceFactory.INSTANCE, QuietSession.CONNECTION));
        // a host may open channels to the agent only
        client.setChannelFactories(List.of());
        client.setAgentFactory(Agent.FORWARDING);
        client.setSessionFactory(QuietSession.factory(client));
        // with Nagle's algorithm, every command waits for 40 ms
        CoreModuleProperties.TCP_NODELAY.set(client, true);
        // a command may print nothing for hours: the keepalive notices if the host is gone
        CoreModuleProperties.IDLE_TIMEOUT.set(client, Duration.ZERO);
        CoreModuleProperties.NIO2_READ_TIMEOUT.set(client, Duration.ZERO);
        CoreModuleProperties.PASSWORD_PROMPTS.set(client, 1);
        // as ssh does: if a host's certificate is not valid, its key may still be known
        CoreModuleProperties.ABORT_ON_INVALID_CERTIFICATE.set(client, false);
        CoreModuleProperties.HEARTBEAT_REQUEST.set(client, "keepalive@openssh.com");
        client.setIoServiceFactoryFactory(LoginQueue.OF_PROCESS.network());
        client.start();
        return client;
    }

    /** Checks the host's key. A session without an {@link Attempt} trusts no host. */
    private static boolean verify(ClientSession session, SocketAddress address, PublicKey key) {
        Attempt attempt = Attempt.of(session);
        if (attempt == null) {
            return false;
        }
        try {
            attempt.check.verify(key, attempt.address);
            return true;
        } catch (TransportException e) {
            attempt.refusal = e;
            return false;
        }
    }
}
