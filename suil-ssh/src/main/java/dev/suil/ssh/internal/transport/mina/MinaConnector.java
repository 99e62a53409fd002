package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.settings.GivenCredentials;
import dev.suil.ssh.internal.transport.ChangedHost;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.LoginRetries;
import dev.suil.ssh.internal.transport.SameHost;
import dev.suil.ssh.internal.transport.Threads;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.config.SshConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.sshd.client.SshClient;
import org.jspecify.annotations.Nullable;

/** Connects over SSH. One instance serves a whole run, because MINA takes longer to start than to connect. */
public final class MinaConnector implements Transport {

    private static final Duration STOP = Duration.ofSeconds(2);

    /**
     * The thread group for all threads that MINA starts. While a client closes, the JDK may still pass data to it. That
     * fails with an IllegalStateException, and the JDK would print its stack trace.
     */
    private static final ThreadGroup THREADS = new ThreadGroup("suil-ssh") {
        @Override
        public void uncaughtException(Thread thread, Throwable thrown) {
            if (!(thrown instanceof IllegalStateException)) {
                super.uncaughtException(thread, thrown);
            }
        }
    };

    private final Object lock = new Object();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Dialer dialer;
    private @Nullable CompletableFuture<SshClient> client;

    public MinaConnector() {
        this(GivenCredentials.OF_USER, deployment -> false, ChildEnvironment.withoutWorkspace());
    }

    /** @param asks whether {@code ssh} takes over a login whose keys are locked, and asks for a passphrase */
    public MinaConnector(GivenCredentials credentials, Predicate<Deployment> asks, ChildEnvironment children) {
        this.dialer = new Dialer(this::client, credentials, asks, children);
    }

    /** Starts MINA in the background, so that the first connection need not wait for it. */
    @Override
    public void prepare(Deployment deployment) {
        CompletableFuture<SshClient> unused = starting();
    }

    @Override
    public Connection connect(Deployment deployment, Function<Deployment.Credential, String> reveal)
            throws TransportException {
        return open(deployment, null, reveal);
    }

    @Override
    public Connection connect(Deployment deployment, SameHost same, Function<Deployment.Credential, String> reveal)
            throws TransportException {
        return open(deployment, same, reveal);
    }

    @Override
    public Optional<ChangedHost> identify(Deployment deployment, Connection open) throws TransportException {
        return Optional.of(dialer.identify(deployment, open));
    }

    @Override
    public boolean stopSharing(ChangedHost host) {
        return dialer.stopSharing(host);
    }

    @Override
    public Optional<SshLogin> login(Deployment deployment) throws TransportException {
        SshConfig config = dialer.target(deployment, null).config();
        return Optional.of(new SshLogin(config.user(), config.port()));
    }

    @Override
    public String address(Deployment deployment) throws TransportException {
        return dialer.address(deployment);
    }

    private Connection open(
            Deployment deployment, @Nullable SameHost same, Function<Deployment.Credential, String> reveal)
            throws TransportException {
        prepare(deployment);
        LazyPassword password = new LazyPassword(deployment.password(), reveal);
        LazyPassword passphrase = new LazyPassword(deployment.keyPassword(), reveal);
        Deployment.Credential secretKey = deployment.secretKey();
        String key = secretKey == null ? null : reveal.apply(secretKey);
        LoginRetries retries = new LoginRetries(deployment);
        while (true) {
            try {
                return new MinaConnection(
                        deployment.node(), dialer.dial(deployment, same, new Dialer.Login(password, passphrase, key)));
            } catch (TransportException e) {
                password.check();
                passphrase.check();
                if (!Threads.sleepUnless(closed, retries.after(e).orElseThrow(() -> e))) {
                    throw e;
                }
            }
        }
    }

    /** Closes all connections. */
    @Override
    public void close() {
        synchronized (lock) {
            closed.countDown();
            if (client != null) {
                try {
                    client.join().close(true).await(STOP);
                } catch (IOException | CompletionException e) {
                    // its threads are daemons: they end with the process
                }
                client = null;
            }
        }
    }

    private SshClient client() {
        return starting().join();
    }

    private CompletableFuture<SshClient> starting() {
        synchronized (lock) {
            if (closed.getCount() == 0) {
                throw new IllegalStateException("the connector is closed");
            }
            if (client == null) {
                CompletableFuture<SshClient> starting = new CompletableFuture<>();
                Thread thread = new Thread(THREADS, () -> start(starting), "suil-ssh-start");
                thread.setDaemon(true);
                thread.start();
                client = starting;
            }
            return client;
        }
    }

    private static void start(CompletableFuture<SshClient> into) {
        try {
            into.complete(Clients.start());
        } catch (RuntimeException | Error e) {
            into.completeExceptionally(e);
        }
    }
}
