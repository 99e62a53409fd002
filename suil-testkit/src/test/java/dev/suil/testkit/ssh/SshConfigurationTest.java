package dev.suil.testkit.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.suil.ssh.Connection;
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
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the ssh configuration supplies any settings missing from the node's data. */
@Timeout(60)
@Tag(Tier.VERIFY)
class SshConfigurationTest {

    private final Transport connector = newConnector();

    @TempDir
    Path folder = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private EmbeddedNode node;

    /** The connector under test. */
    Transport newConnector() {
        return new MinaConnector();
    }

    @BeforeEach
    void start() throws IOException {
        node = EmbeddedNode.start();
    }

    @AfterEach
    void stop() throws IOException {
        connector.close();
        node.close();
    }

    @Test
    void aHostIsFoundWithItsUserPortKeyAndKnownHosts() throws Exception {
        Path config = config("""
                Host web
                  HostName 127.0.0.1
                  Port %d
                  User somebody
                  IdentityFile %s
                  UserKnownHostsFile %s /does/not/exist
                """.formatted(node.port(), node.key(), node.knownHosts()));
        try (Connection connection = connect(TestSettings.toNamed("web").config(config))) {
            assertThat(connection.user()).isEqualTo("somebody");
            SshResult.run(connection, "true").ok();
        }
    }

    @Test
    @Needs(programs = "ssh")
    void includesAndMatchesAreReadIfThereIsAnSshClient() throws Exception {
        Path more = Files.writeString(
                folder.resolve("more"), "Match host web\n  Port " + node.port() + "\n  HostName 127.0.0.1\n");
        Path config = config("Include " + more + "\n");
        connect(way().named("web").config(config)).close();
    }

    @Test
    void aliasIsLookedUpInKnownHosts() throws Exception {
        Path known = folder.resolve("known");
        Files.writeString(known, Files.readString(node.knownHosts()).replaceFirst("^\\S+", "the-alias"));
        Path config = config("Host *\n  HostKeyAlias the-alias\n");
        connect(way().knownHosts(known).config(config)).close();
        TransportException refused = refused(way().knownHosts(known));
        assertThat(Kind.of(refused)).isEqualTo(Kind.HOST_KEY_UNKNOWN);
    }

    @Test
    void newHostIsStoredHashedOnRequestAndRecognisedLater() throws Exception {
        Path known = folder.resolve("known");
        Path config = config("Host *\n  HashKnownHosts yes\n");
        connect(way().knownHosts(known).config(config).acceptUnknown()).close();
        assertThat(Files.readString(known)).startsWith("|1|").doesNotContain("127.0.0.1");
        connect(way().knownHosts(known)).close();
        node.changeHostKeys();
        assertThat(Kind.of(refused(way().knownHosts(known)))).isEqualTo(Kind.HOST_KEY_CHANGED);
    }

    @Test
    void secondKnownHostsFileIsReadToo() throws Exception {
        Path empty = Files.createFile(folder.resolve("empty"));
        connect(way().knownHosts(empty, folder.resolve("missing"), node.knownHosts()))
                .close();
    }

    @Test
    void hostIsReachedThroughJumpHosts() throws Exception {
        try (EmbeddedNode bastion = EmbeddedNode.start()) {
            bastion.authorize(Files.readString(publicHalf()));
            Path known = folder.resolve("known");
            Files.writeString(known, Files.readString(node.knownHosts()) + Files.readString(bastion.knownHosts()));
            String jump = "suil@127.0.0.1:" + bastion.port();
            try (Connection connection = connect(way().knownHosts(known).jump(jump))) {
                SshResult.run(connection, "true").ok();
            }
            assertThat(bastion.connections()).isEqualTo(1);
            assertThat(bastion.execs()).isZero();
            assertThat(node.execs()).isEqualTo(1);
            TransportException refused = refused(way().jump(jump));
            assertThat(Kind.of(refused)).isEqualTo(Kind.HOST_KEY_UNKNOWN);
            assertThat(refused).hasMessageContaining("jump host");
        }
    }

    @Test
    void loginsShareOneConnectionToAJumpHostUntilItEnds() throws Exception {
        try (EmbeddedNode bastion = EmbeddedNode.start()) {
            TestSettings way = through(bastion);
            for (Future<Connection> each : fourAtOnce(() -> connect(way))) {
                try (Connection connection = each.get()) {
                    SshResult.run(connection, "true").ok();
                }
            }
            try (Connection later = connect(way)) {
                assertThat(bastion.connections()).isEqualTo(1);

                bastion.drop();
                assertThatThrownBy(() -> SshResult.run(later, "true").ok()).isNotNull();
            }

            connect(way).close();
            assertThat(bastion.connections()).isEqualTo(2);
        }
    }

    @Test
    void firstOfTwoJumpHostsIsShared() throws Exception {
        try (EmbeddedNode outer = EmbeddedNode.start();
                EmbeddedNode inner = EmbeddedNode.start()) {
            TestSettings way = through(outer, inner);
            for (Future<Connection> each : fourAtOnce(() -> connect(way))) {
                try (Connection connection = each.get()) {
                    SshResult.run(connection, "true").ok();
                }
            }
            assertThat(outer.connections()).isEqualTo(1);
            assertThat(inner.connections()).isPositive();
            assertThat(node.execs()).isEqualTo(4);
        }
    }

    @Test
    void keyThatTheJumpHostRejectsCannotUseTheConnectionOfAnother() throws Exception {
        Path other = folder.resolve("other");
        OpenSshServer.keygen(other, "ed25519", "");
        node.authorize(Files.readString(Path.of(other + ".pub")));
        try (EmbeddedNode bastion = EmbeddedNode.start();
                Connection allowed = connect(through(bastion))) {
            connect(way().key(other)).close();

            assertThat(refused(through(bastion).key(other))).hasMessageContaining("jump host");
            SshResult.run(allowed, "true").ok();
        }
    }

    @Test
    void silentJumpHostFailsEachLoginThatWaitsForIt() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            TestSettings way =
                    way().jump("suil@127.0.0.1:" + silent.getLocalPort()).timeout(Duration.ofSeconds(1));
            for (Future<TransportException> each : fourAtOnce(() -> refused(way))) {
                assertThat(each.get()).hasMessageContaining("jump host");
            }
        }
    }

    @Test
    @Needs(linux = true, programs = "sshd")
    void deadHostBehindAJumpHostIsReported() throws Exception {
        int free;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            free = socket.getLocalPort();
        }
        try (OpenSshServer bastion = OpenSshServer.start()) {
            TestSettings way = TestSettings.of(bastion.deployment())
                    .jump("%s@127.0.0.1:%d".formatted(System.getProperty("user.name"), bastion.port()));
            assertThat(refused(way.port(free)))
                    .hasMessageContaining("jump host 127.0.0.1 (on the way to node) cannot reach node")
                    .hasMessageContaining("refused");
        }
    }

    @Test
    @Needs(linux = true, programs = "sshd")
    void hostIsReachedThroughAProxyCommand() throws Exception {
        try (OpenSshServer server = OpenSshServer.start()) {
            // runs sshd on standard input and output; the host name does not resolve
            Path config = config("Host *\n  HostKeyAlias [127.0.0.1]:%d\n  ProxyCommand %s -i -f %s/sshd_config\n"
                    .formatted(server.port(), OpenSshServer.program().orElseThrow(), server.folder()));
            TestSettings way = TestSettings.of(server.deployment())
                    .named("nowhere.invalid")
                    .config(config);
            try (Connection connection = connect(way)) {
                assertThat(SshResult.run(connection, "echo through").ok().text())
                        .isEqualTo("through\n");
            }
        }
    }

    @Test
    void failedProxyCommandShowsItsError() throws Exception {
        Path config = config("Host *\n  ProxyCommand sh -c 'echo no way to %h >&2; exit 1'\n");
        TransportException refused = refused(way().config(config));
        assertThat(refused).hasMessageContaining("no way to 127.0.0.1)");
        assertThat(refused.hint()).contains("ProxyCommand");
    }

    @Test
    void aConfigurationThatSshCannotReadIsReported() throws Exception {
        Path config = config("Host *\n  NoSuchKeyword yes\n");
        assertThat(refused(way().config(config))).hasMessageContaining("ssh configuration");
    }

    /** The way to the node through jump hosts that accept its key. */
    private TestSettings through(EmbeddedNode... jumps) throws IOException {
        StringBuilder known = new StringBuilder(Files.readString(node.knownHosts()));
        StringJoiner route = new StringJoiner(",");
        for (EmbeddedNode jump : jumps) {
            jump.authorize(Files.readString(publicHalf()));
            known.append(Files.readString(jump.knownHosts()));
            route.add("suil@127.0.0.1:" + jump.port());
        }
        return way().knownHosts(Files.writeString(folder.resolve("known"), known))
                .jump(route.toString());
    }

    private static <T> List<Future<T>> fourAtOnce(Callable<T> login) throws InterruptedException {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            return threads.invokeAll(Collections.nCopies(4, login));
        } finally {
            threads.shutdown();
        }
    }

    private Path publicHalf() throws IOException {
        Path half = folder.resolve("half.pub");
        Process keygen = new ProcessBuilder("ssh-keygen", "-y", "-f", node.key().toString())
                .redirectOutput(half.toFile())
                .start();
        assertThat(keygen.onExit().join().exitValue()).isZero();
        return half;
    }

    private Path config(String text) throws IOException {
        return Files.writeString(folder.resolve("config"), text);
    }

    private TestSettings way() {
        return TestSettings.of(node.deployment());
    }

    private Connection connect(TestSettings way) throws TransportException {
        return connector.connect(way.build(), credential -> Objects.requireNonNull(credential.plain()));
    }

    private TransportException refused(TestSettings way) {
        return catchThrowableOfType(TransportException.class, () -> connect(way).close());
    }
}
