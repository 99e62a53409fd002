package dev.suil.ssh.internal.transport.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.ssh.Connection;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.testing.Tier;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag(Tier.VERIFY)
class LocalConnectorTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Connection connection = new LocalConnection(ChildEnvironment.withoutWorkspace());

    @Test
    void returnsSeparateOutputStreamsAndTheExitStatus() throws Exception {
        try (Exec exec = connection.exec("echo out; echo err >&2; exit 7")) {
            assertThat(exec.await(LIMIT)).hasValue(7);
            assertThat(exec.stdout().readAllBytes()).asString().isEqualTo("out\n");
            assertThat(exec.stderr().readAllBytes()).asString().isEqualTo("err\n");
        }
    }

    @Test
    void signalExitStatusIs128PlusItsNumber() throws Exception {
        try (Exec exec = connection.exec("kill -TERM $$")) {
            assertThat(exec.await(LIMIT)).hasValue(143);
        }
    }

    @Test
    void inputArrivesBeforeTheStreamIsClosed() throws Exception {
        try (Exec exec = connection.exec("while read line; do echo \"got $line\"; done")) {
            BufferedReader answers = new BufferedReader(new InputStreamReader(exec.stdout(), StandardCharsets.UTF_8));
            OutputStream in = exec.stdin();
            for (String line : new String[] {"one", "two"}) {
                in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
                assertThat(answers.readLine()).isEqualTo("got " + line);
            }
            in.close();
            assertThat(exec.await(LIMIT)).hasValue(0);
        }
    }

    @Test
    void waitingTimesOutAndClosingEndsTheCommand() throws Exception {
        Exec exec = connection.exec("sleep 1000");
        assertThat(exec.await(Duration.ofMillis(20))).isEmpty();
        exec.close();
        assertThat(exec.await(LIMIT)).isPresent();
    }

    @Test
    void aClosedConnectionRunsNothing() {
        connection.close();
        assertThat(connection.isOpen()).isFalse();
        assertThatThrownBy(() -> connection.exec("true")).isInstanceOf(TransportException.class);
    }

    @Test
    void programsDoNotInheritSuilSecrets() {
        Map<String, String> environment = new HashMap<>(Map.of(
                "SUIL_AGE_KEY", "x", "SUIL_AGE_KEY_FILE", "x", "SUIL_SUDO_PASSWORD", "x", "SUIL_AGE_RECIPIENT", "y"));
        ChildEnvironment.withoutWorkspace().clean(environment);
        assertThat(environment).containsOnlyKeys("SUIL_AGE_RECIPIENT");
    }
}
