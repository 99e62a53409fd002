package dev.suil.ssh.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PenaltiesTest {

    private Duration now = Duration.ZERO;
    private final Penalties penalties = new Penalties(() -> now.toNanos());

    @Test
    void failedLoginsNeverReachTheLimitOfSshd() {
        for (int failed = 1; failed <= 20; failed++) {
            now = now.plus(penalties.delay());
            fail(Kind.AUTHENTICATION);
            assertThat(Duration.ofSeconds(5L * failed).minus(now)).isLessThan(Duration.ofSeconds(15));
        }
        assertThat(penalties.delay()).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void oneFailedLoginAndAHostThatIsDownCauseNoDelay() {
        fail(Kind.AUTHENTICATION);
        for (int i = 0; i < 20; i++) {
            fail(Kind.UNREACHABLE);
        }
        assertThat(penalties.delay()).isZero();
    }

    private void fail(Kind kind) {
        penalties.count(new TransportFailure(kind, "", "", null));
    }
}
