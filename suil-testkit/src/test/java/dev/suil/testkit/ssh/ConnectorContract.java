package dev.suil.testkit.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.suil.internal.workspace.Deployment.Credential;
import dev.suil.ssh.Connection;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.mina.MinaConnector;
import dev.suil.testing.OpenSshServer;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How suil must behave with every SSH server. */
@Timeout(120)
@Tag(Tier.VERIFY)
abstract class ConnectorContract {

    private static final int LARGE = 20 * 1024 * 1024;

    private final Transport connector = newConnector();

    @TempDir
    Path folder = Path.of("");

    /** Working connection settings for the server under test. */
    abstract TestSettings way();

    abstract int port();

    /** Ends every connection abruptly. */
    abstract void drop();

    /** Replaces the host keys of the server. */
    abstract void changeHostKeys() throws IOException;

    /** Authorizes a key. */
    abstract void authorize(Path publicKey) throws IOException;

    /** The connector under test. */
    Transport newConnector() {
        return new MinaConnector();
    }

    int statusOfSignal(int number) {
        return 128 + number;
    }

    @AfterEach
    void closeConnector() {
        connector.close();
    }

    @Test
    void returnsSeparateOutputStreamsAndTheExitStatus() throws Exception {
        try (Connection connection = connect(way())) {
            SshResult talk = SshResult.run(connection, "echo out; echo err >&2; exit 7");
            assertThat(talk.text()).isEqualTo("out\n");
            assertThat(talk.errors()).isEqualTo("err\n");
            assertThat(talk.status()).isEqualTo(7);
        }
    }

    @Test
    void status255IsNotALostConnection() throws Exception {
        try (Connection connection = connect(way())) {
            assertThat(SshResult.run(connection, "exit 255").status()).isEqualTo(255);
            assertThat(connection.isOpen()).isTrue();
        }
    }

    @Test
    void signalExitStatusIs128PlusItsNumber() throws Exception {
        try (Connection connection = connect(way())) {
            assertThat(SshResult.run(connection, "kill -KILL $$").status()).isEqualTo(statusOfSignal(9));
            assertThat(SshResult.run(connection, "kill -TERM $$").status()).isEqualTo(statusOfSignal(15));
        }
    }

    @Test
    @Tag(Tier.CI)
    @Tag(Subject.CONNECTIONS)
    void everyByteIsTransferredInBothDirections() throws Exception {
        byte[] bytes = new byte[LARGE];
        new Random(1).nextBytes(bytes);
        try (Connection connection = connect(way())) {
            assertThat(Arrays.equals(
                            SshResult.run(connection, "cat", bytes).ok().out(), bytes))
                    .isTrue();
            assertThat(Arrays.equals(
                            SshResult.run(connection, "cat >&2", bytes).ok().err(), bytes))
                    .isTrue();
        }
    }

    @Test
    void aCommandThatReadsNothingDoesNotBlockItsSender() throws Exception {
        try (Connection connection = connect(way())) {
            SshResult talk;
            try {
                talk = SshResult.run(connection, "exit 5", new byte[LARGE]);
            } catch (IOException closed) {
                // the server may report that the input is closed
                return;
            }
            assertThat(talk.status()).isEqualTo(5);
        }
    }

    @Test
    void inputArrivesBeforeTheStreamIsClosed() throws Exception {
        try (Connection connection = connect(way());
                Exec exec = connection.exec("while read line; do echo \"got $line\"; done")) {
            BufferedReader answers = new BufferedReader(new InputStreamReader(exec.stdout(), StandardCharsets.UTF_8));
            OutputStream in = exec.stdin();
            for (String line : new String[] {"one", "two", "three"}) {
                in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
                assertThat(answers.readLine()).isEqualTo("got " + line);
            }
            in.close();
            assertThat(exec.await(SshResult.LIMIT)).hasValue(0);
        }
    }

    @Test
    void oneConnectionRunsManyCommandsSequentiallyAndInParallel() throws Exception {
        try (Connection connection = connect(way())) {
            for (int i = 0; i < 20; i++) {
                assertThat(SshResult.run(connection, "echo " + i).ok().text()).isEqualTo(i + "\n");
            }
            try (Exec waiting = connection.exec("read line; echo \"$line\"")) {
                assertThat(SshResult.run(connection, "echo beside").ok().text()).isEqualTo("beside\n");
                waiting.stdin().write("now\n".getBytes(StandardCharsets.UTF_8));
                assertThat(waiting.await(SshResult.LIMIT)).hasValue(0);
            }
        }
    }

    /** A server ends the connection if the client refers to a channel that both sides have closed. */
    @Test
    @Tag(Tier.CI)
    @Tag(Subject.CONNECTIONS)
    void connectionSurvivesCommandsThatEndWhileBeingClosed() throws Exception {
        try (Connection connection = connect(way())) {
            for (int i = 0; i < 300; i++) {
                try (Exec exec = connection.exec("echo")) {
                    assertThat(exec.stdout().read()).isEqualTo('\n');
                    // vary the delay, so that the command sometimes ends before it is closed
                    for (int spin = 0; spin < 50 * (i % 100); spin++) {
                        Thread.onSpinWait();
                    }
                }
            }
            assertThat(SshResult.run(connection, "echo still").ok().text()).isEqualTo("still\n");
        }
    }

    @Test
    void waitingTimesOutAndTheCommandContinues() throws Exception {
        try (Connection connection = connect(way());
                Exec exec = connection.exec("read line; exit 4")) {
            assertThat(exec.await(Duration.ofMillis(50))).isEmpty();
            exec.stdin().write('\n');
            assertThat(exec.await(SshResult.LIMIT)).hasValue(4);
        }
    }

    @Test
    void aCommandThatIsClosedEndsOnTheNode() throws Exception {
        Path gone = folder.resolve("gone");
        try (Connection connection = connect(way())) {
            try (Exec exec =
                    connection.exec("trap 'echo x > " + gone + "; exit 1' TERM HUP; echo up; cat; echo x > " + gone)) {
                assertThat(exec.stdout().read()).isEqualTo('u');
            }
            assertThat(connection.isOpen()).isTrue();
            // The command either reports its exit or is killed. Either way, no process has its name any more. The
            // pattern must not match the searching process itself.
            String name = gone.resolveSibling("[g]one") + "; exit";
            SshResult.run(
                            connection,
                            "i=0; while [ $i -lt 500 ] && ! [ -e " + gone + " ] && pgrep -f '" + name
                                    + "' >/dev/null; do i=$((i+1)); done; [ $i -lt 500 ]")
                    .ok();
        }
    }

    @Test
    void brokenConnectionFailsTheCommandAndItsStreams() throws Exception {
        try (Connection connection = connect(way());
                Exec exec = connection.exec("echo up; cat")) {
            assertThat(exec.stdout().readNBytes(3)).hasSize(3);
            drop();
            assertThatThrownBy(() -> exec.await(SshResult.LIMIT)).satisfies(is(Kind.LOST));
            assertThatThrownBy(() -> exec.stdout().read()).isInstanceOf(IOException.class);
            assertThat(connection.isOpen()).isFalse();
            assertThatThrownBy(() -> connection.exec("true")).satisfies(is(Kind.LOST));
        }
    }

    @Test
    void anUnknownHostIsRefusedWithItsFingerprintAndAHint() throws Exception {
        Path empty = Files.createFile(folder.resolve("known_hosts"));
        TransportException refused = refused(way().knownHosts(empty));
        assertThat(Kind.of(refused)).isEqualTo(Kind.HOST_KEY_UNKNOWN);
        assertThat(refused).hasMessageContaining("SHA256:").hasMessageContaining("node");
        assertThat(refused.hint())
                .contains("ssh_accept_unknown_hosts")
                .contains(empty.toString())
                .contains("[127.0.0.1]:" + port());
        assertThat(empty).isEmptyFile();
    }

    @Test
    void anAcceptedNewHostIsKeptAndKnownFromThenOn() throws Exception {
        Path file = folder.resolve("new/known_hosts");
        connect(way().knownHosts(file).acceptUnknown()).close();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("new"))))
                .isEqualTo("rwx------");
        connect(way().knownHosts(file)).close();
        assertThat(Files.readAllLines(file)).hasSize(1);
    }

    @Test
    void aChangedHostKeyIsRefusedEvenIfNewOnesAreAccepted() throws Exception {
        Path file = folder.resolve("known_hosts");
        Files.writeString(file, "# first line\n");
        connect(way().knownHosts(file).acceptUnknown()).close();
        changeHostKeys();
        for (TestSettings way : new TestSettings[] {
            way().knownHosts(file), way().knownHosts(file).acceptUnknown()
        }) {
            TransportException refused = refused(way);
            assertThat(Kind.of(refused)).isEqualTo(Kind.HOST_KEY_CHANGED);
            assertThat(refused).hasMessageContaining(file + ":2");
            assertThat(refused.hint()).contains("line 2").contains(file.toString());
        }
        assertThat(Files.readAllLines(file)).hasSize(2);
    }

    @Test
    void aPinnedKeyIsTheOnlyOneAccepted() throws Exception {
        Path file = folder.resolve("known_hosts");
        connect(way().knownHosts(file).acceptUnknown()).close();
        String key = Files.readString(file).strip().split(" ", 2)[1];
        Path empty = folder.resolve("none");
        connect(way().knownHosts(empty).pin(key)).close();
        String other = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
        TransportException refused = refused(way().pin(other));
        assertThat(Kind.of(refused)).isEqualTo(Kind.HOST_KEY_CHANGED);
        assertThat(refused).hasMessageContaining("ssh_host_key");
    }

    @Test
    void aKeyThatTheHostDoesNotKnowIsNamedAndNotTriedAgain() throws Exception {
        Path key = folder.resolve("other");
        OpenSshServer.keygen(key, "ed25519", "");
        TransportException refused = refused(way().key(key).retries(5));
        assertThat(Kind.of(refused)).isEqualTo(Kind.AUTHENTICATION);
        assertThat(refused).hasMessageContaining(key.toString());
        assertThat(refused.hint()).contains("authorized_keys");
    }

    @Test
    void missingOrInvalidKeyFileIsReported() throws Exception {
        TransportException missing = refused(way().key(folder.resolve("nowhere")));
        assertThat(Kind.of(missing)).isEqualTo(Kind.KEY);
        assertThat(missing).hasMessageContaining("does not exist");
        Path text = Files.writeString(folder.resolve("text"), "no key\n");
        assertThat(Kind.of(refused(way().key(text)))).isEqualTo(Kind.KEY);
    }

    @Test
    void anEncryptedKeyNeedsItsPassphrase() throws Exception {
        for (String form : new String[] {"OPENSSH", "PEM", "PKCS8"}) {
            Path key = folder.resolve("encrypted-" + form);
            if (form.equals("OPENSSH")) {
                OpenSshServer.keygen(key, "ed25519", "right");
            } else {
                OpenSshServer.keygen(key, "rsa", "right", "-m", form);
            }
            authorize(key.resolveSibling(key.getFileName() + ".pub"));
            connect(way().key(key).keyPassword("right")).close();
            TransportException wrong = refused(way().key(key).keyPassword("wrong"));
            assertThat(Kind.of(wrong)).isEqualTo(Kind.KEY);
            assertThat(wrong).hasMessageContaining("passphrase").hasMessageContaining("wrong");
            TransportException none = refused(way().key(key));
            assertThat(Kind.of(none)).isEqualTo(Kind.KEY);
            assertThat(none).hasMessageContaining("encrypted");
            assertThat(none.hint()).contains("ssh_key_password");
        }
    }

    @Test
    void keysOfEveryTypeAreAccepted() throws Exception {
        for (String type : new String[] {"ed25519", "ecdsa", "rsa"}) {
            Path key = folder.resolve(type);
            OpenSshServer.keygen(key, type, "");
            authorize(folder.resolve(type + ".pub"));
            try (Connection connection = connect(way().key(key))) {
                SshResult.run(connection, "true").ok();
            }
        }
    }

    @Test
    void closedPortIsUnreachable() throws Exception {
        int free;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            free = socket.getLocalPort();
        }
        TransportException refused =
                refused(TestSettings.to("127.0.0.1", free, "u").retries(2));
        assertThat(Kind.of(refused)).isEqualTo(Kind.UNREACHABLE);
        assertThat(refused).hasMessageContaining("refused").hasMessageContaining(String.valueOf(free));
        assertThat(refused.hint()).contains("sshd");
    }

    @Test
    void unresolvableNameIsUnreachable() {
        TransportException refused = refused(TestSettings.to("no-such-host.invalid", 22, "u"));
        assertThat(Kind.of(refused)).isEqualTo(Kind.UNREACHABLE);
        assertThat(refused).hasMessageContaining("no-such-host.invalid");
        assertThat(refused.hint()).contains("ssh_host");
    }

    Connection connect(TestSettings way) throws TransportException {
        return connector.connect(way.build(), ConnectorContract::plain);
    }

    TransportException refused(TestSettings way) {
        TransportException thrown = catchThrowableOfType(
                TransportException.class, () -> connect(way).close());
        assertThat(thrown).as("connecting fails").isNotNull();
        return thrown;
    }

    static java.util.function.Consumer<Throwable> is(Kind kind) {
        return thrown -> assertThat(SshResult.kind(thrown)).isEqualTo(kind);
    }

    private static String plain(Credential credential) {
        String plain = credential.plain();
        if (plain == null) {
            throw new IllegalStateException("a test has no secrets");
        }
        return plain;
    }
}
