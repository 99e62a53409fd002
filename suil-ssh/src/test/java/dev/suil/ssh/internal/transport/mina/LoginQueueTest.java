package dev.suil.ssh.internal.transport.mina;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LoginQueueTest {

    private long now;
    private final LoginQueue queue = new LoginQueue(() -> now);

    @Test
    void finishedLoginMakesRoomForTheNext() {
        List<LoginQueue.Login> logins = fill();
        assertThat(queue.hasRoom()).isFalse();

        logins.get(0).close();

        assertThat(queue.hasRoom()).isTrue();
    }

    @Test
    void slowHostsDoNotHoldUpOthers() {
        List<LoginQueue.Login> logins = fill();

        now += Duration.ofSeconds(1).toNanos();

        assertThat(queue.hasRoom()).isTrue();
        assertThat(logins).noneMatch(LoginQueue.Login::wasDelayed);
    }

    @Test
    void noMoreLoginsStartWhileAnswersWaitForThisMachine() {
        List<LoginQueue.Login> logins = fill();
        Runnable answer = queue.watched(() -> {});

        now += Duration.ofSeconds(1).toNanos();
        answer.run();

        assertThat(queue.hasRoom()).isFalse();
        assertThat(logins).allMatch(LoginQueue.Login::wasDelayed);
    }

    private List<LoginQueue.Login> fill() {
        return Stream.generate(queue::start).limit(LoginQueue.AT_ONCE).toList();
    }
}
