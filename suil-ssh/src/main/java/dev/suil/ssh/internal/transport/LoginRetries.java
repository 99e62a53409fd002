package dev.suil.ssh.internal.transport;

import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.time.Duration;
import java.util.Optional;

/** Decides whether a connector tries again after a failure, and when. Use one instance for one connection. */
public final class LoginRetries {

    /** With the pause of {@link Penalties#FAILED_LOGIN}, this is one minute. */
    private static final int WHILE_BOOTING = 12;

    private final Deployment deployment;
    private int retries;
    private int whileBooting;

    public LoginRetries(Deployment deployment) {
        this.deployment = deployment;
    }

    /** How long to wait before the next attempt; empty if there is none. */
    public Optional<Duration> after(TransportException failure) {
        boolean booting = Banner.isBooting(failure);
        if (booting && whileBooting < WHILE_BOOTING) {
            whileBooting++;
            return Optional.of(Penalties.FAILED_LOGIN);
        }
        // retrying cannot fix a wrong key, and may lock the account
        if (Kind.of(failure) != Kind.UNREACHABLE
                || failure.getCause() instanceof UnsupportedByClientException
                || retries >= deployment.connectRetries()) {
            return Optional.empty();
        }
        Duration delay = deployment.retryDelay(retries++);
        return Optional.of(booting && delay.compareTo(Penalties.FAILED_LOGIN) < 0 ? Penalties.FAILED_LOGIN : delay);
    }
}
