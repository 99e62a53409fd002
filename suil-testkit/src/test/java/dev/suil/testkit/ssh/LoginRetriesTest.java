package dev.suil.testkit.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.Banner;
import dev.suil.ssh.internal.transport.LoginRetries;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LoginRetriesTest {

    private final TransportException closed = new TransportFailure(Kind.LOST, "closed", "", null);

    @Test
    void bootingHostGetsAMinuteAndThenTheRetriesAtAPaceThatSshdAllows() {
        TransportException booting = new Banner("System is booting up.").explain(closed, "ann@web");

        assertThat(booting).hasMessageContaining("still booting");
        assertThat(delays(booting)).hasSize(12 + 2).containsOnly(Duration.ofSeconds(5));
    }

    @Test
    void otherRefusalIsNotRetried() {
        assertThat(delays(new Banner("Closed until noon").explain(closed, "ann@web")))
                .isEmpty();
    }

    private static List<Duration> delays(TransportException failure) {
        LoginRetries retries =
                new LoginRetries(TestSettings.toNamed("web").retries(2).build());
        return Stream.generate(() -> retries.after(failure))
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .toList();
    }
}
