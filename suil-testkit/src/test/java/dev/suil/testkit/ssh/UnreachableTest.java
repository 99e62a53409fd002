package dev.suil.testkit.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.suil.ssh.Connection;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.mina.MinaConnector;
import dev.suil.testing.Needs;
import dev.suil.testing.OpenSshServer;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests hosts that disconnect, stop responding or refuse sessions. */
@Timeout(60)
@Tag(Tier.VERIFY)
class UnreachableTest {

    private final Transport connector = newConnector();

    /** The connector under test. */
    Transport newConnector() {
        return new MinaConnector();
    }

    @AfterEach
    void closeConnector() {
        connector.close();
    }

    @Test
    void hostThatDisconnectsIsRetriedUpToTheLimit() throws Exception {
        AtomicInteger accepted = new AtomicInteger();
        ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread hangsUp = new Thread(() -> {
            try {
                while (true) {
                    server.accept().close();
                    accepted.incrementAndGet();
                }
            } catch (IOException e) {
                // the test is over
            }
        });
        try (server) {
            hangsUp.start();
            TransportException refused = refused(
                    TestSettings.to("127.0.0.1", server.getLocalPort(), "u").retries(3));
            assertThat(Kind.of(refused)).isEqualTo(Kind.UNREACHABLE);
            assertThat(refused.hint()).as(refused.toString()).contains("sshd");
        }
        hangsUp.join();
        assertThat(accepted).hasValue(4);
    }

    @Test
    @Needs(linux = true, programs = "sshd")
    void rejectedLoginEndsWithTheBannerAsPlainText(@TempDir Path folder) throws Exception {
        Path banner =
                Files.writeString(folder.resolve("banner"), "x".repeat(2000) + "\u001b[2J\nAsk the\r\nhelp desk\n");
        try (OpenSshServer server = OpenSshServer.start("Banner " + banner, "DenyUsers *")) {
            TransportException refused = refused(TestSettings.of(server.deployment()));
            assertThat(Kind.of(refused)).isEqualTo(Kind.AUTHENTICATION);
            assertThat(refused.getMessage())
                    .contains("the server says: ...")
                    .endsWith("help desk")
                    .doesNotContain("\u001b", "\n")
                    .hasSizeLessThan(800);
        }
    }

    @Test
    void silentHostIsUnreachableAfterTheTimeout() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            TransportException refused = refused(
                    TestSettings.to("127.0.0.1", server.getLocalPort(), "u").timeout(Duration.ofSeconds(1)));
            assertThat(Kind.of(refused)).isEqualTo(Kind.UNREACHABLE);
            assertThat(refused).hasMessageContaining("within 1 s");
        }
    }

    @Test
    @Needs(linux = true, programs = "sshd")
    void runningCommandFailsIfTheHostStopsResponding() throws Exception {
        try (OpenSshServer server = OpenSshServer.start();
                Connection connection =
                        connect(TestSettings.of(server.deployment()).keepalive(Duration.ofMillis(100)));
                Exec exec = connection.exec("echo up; cat")) {
            assertThat(exec.stdout().readNBytes(3)).hasSize(3);
            server.freeze();
            TransportException lost =
                    catchThrowableOfType(TransportException.class, () -> exec.await(Duration.ofSeconds(30)));
            assertThat(Kind.of(lost)).isEqualTo(Kind.LOST);
        }
    }

    /** With the default of 15 s, a dead host is detected within 45 s. */
    @Test
    @Needs(linux = true, programs = "sshd")
    void silentHostIsDroppedAfterTwoUnansweredKeepAlives() throws Exception {
        try (OpenSshServer server = OpenSshServer.start();
                Relay relay = new Relay(server.port())) {
            Map<String, String> deployment = server.deployment();
            deployment.put("ssh_port", String.valueOf(relay.port()));
            Path alias = Files.writeString(
                    server.folder().resolve("config"), "Host *\n  HostKeyAlias [127.0.0.1]:" + server.port() + "\n");
            TestSettings way = TestSettings.of(deployment).config(alias).keepalive(Duration.ofMillis(500));
            try (Connection connection = connect(way);
                    Exec exec = connection.exec("echo up; cat")) {
                assertThat(exec.stdout().readNBytes(3)).hasSize(3);
                relay.silence();
                assertThat(catchThrowable(() -> exec.await(Duration.ofSeconds(30))))
                        .isInstanceOf(TransportException.class);
            }
            // two keep-alive messages and the disconnect
            assertThat(relay.heard()).isBetween(1, 3);
        }
    }

    @Test
    @Needs(linux = true, programs = "sshd")
    void commandOverTheSessionLimitIsRefusedAndTheConnectionStaysOpen() throws Exception {
        try (OpenSshServer server = OpenSshServer.start("MaxSessions 1");
                Connection connection = connect(TestSettings.of(server.deployment()));
                Exec first = connection.exec("cat")) {
            TransportException refused = catchThrowableOfType(
                    TransportException.class, () -> connection.exec("true").close());
            assertThat(refused.hint()).contains("MaxSessions");
            first.stdin().close();
            assertThat(first.await(SshResult.LIMIT)).hasValue(0);
        }
    }

    private Connection connect(TestSettings way) throws TransportException {
        return connector.connect(way.build(), credential -> "");
    }

    private TransportException refused(TestSettings way) {
        return catchThrowableOfType(TransportException.class, () -> connect(way).close());
    }
}
