package dev.suil.testkit.ssh;

import static org.assertj.core.api.Assertions.assertThat;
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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests agent authentication with a real ssh-agent. */
@Timeout(60)
@Tag(Tier.VERIFY)
@Needs(linux = true, programs = "ssh-agent")
class AgentTest {

    private final Transport connector = newConnector();

    @TempDir
    Path folder = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private EmbeddedNode node;

    @SuppressWarnings("NullAway.Init")
    private Process agent;

    private Path socket = Path.of("");

    /** The connector under test. */
    Transport newConnector() {
        return new MinaConnector();
    }

    @BeforeEach
    void start() throws IOException {
        node = EmbeddedNode.start();
        socket = folder.resolve("agent");
        agent = new ProcessBuilder("ssh-agent", "-D", "-a", socket.toString())
                .redirectErrorStream(true)
                .start();
        // the agent prints its socket when it is ready
        assertThat(agent.getInputStream().read()).isPositive();
    }

    @AfterEach
    void stop() throws IOException {
        connector.close();
        if (agent != null) {
            agent.destroy();
            node.close();
        }
    }

    @Test
    void agentKeyAuthenticates() throws Exception {
        for (String type : new String[] {"ed25519", "ecdsa", "rsa"}) {
            Path key = folder.resolve(type);
            OpenSshServer.keygen(key, type, "");
            add(key);
            node.authorize(Files.readString(folder.resolve(type + ".pub")));
            try (Connection connection = connect(way().key(null).agent())) {
                SshResult.run(connection, "true").ok();
            }
            run("ssh-add", "-q", "-D");
        }
    }

    @Test
    void publicKeySelectsTheAgentKey() throws Exception {
        Path key = folder.resolve("key");
        OpenSshServer.keygen(key, "ed25519", "");
        add(key);
        Path half = folder.resolve("key.pub");
        node.authorize(Files.readString(half));
        Files.delete(key);
        connect(way().key(half).agent()).close();
    }

    @Test
    void anEncryptedKeyThatTheAgentHoldsNeedsNoPassphrase() throws Exception {
        Path key = folder.resolve("key");
        OpenSshServer.keygen(key, "ed25519", "");
        add(key);
        node.authorize(Files.readString(folder.resolve("key.pub")));
        run("ssh-keygen", "-q", "-p", "-f", key.toString(), "-P", "", "-N", "locked");
        connect(way().key(key).agent()).close();
    }

    @Test
    void agentIsUsedOnlyIfAllowed() throws Exception {
        add(node.key());
        TransportException refused = catchThrowableOfType(
                TransportException.class, () -> connect(way().key(null)).close());
        assertThat(Kind.of(refused)).isEqualTo(Kind.AUTHENTICATION);
        connect(way().key(null).agent()).close();
    }

    @Test
    @Needs(programs = "sshd")
    void commandsCanUseTheAgentOnlyIfItIsForwarded() throws Exception {
        try (OpenSshServer server = OpenSshServer.start()) {
            add(server.key());
            TestSettings way = TestSettings.of(server.deployment()).config(configuration());
            try (Connection connection = connect(way.forwardAgent())) {
                assertThat(SshResult.run(connection, "ssh-add -L").ok().text())
                        .startsWith(Files.readString(server.folder().resolve("id.pub"))
                                .substring(0, 60));
            }
            TestSettings without = TestSettings.of(server.deployment()).config(configuration());
            try (Connection connection = connect(without)) {
                assertThat(SshResult.run(connection, "echo $SSH_AUTH_SOCK").ok().text())
                        .isBlank();
            }
        }
    }

    private void add(Path key) throws Exception {
        run("ssh-add", "-q", key.toString());
    }

    private void run(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("SSH_AUTH_SOCK", socket.toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** Selects the agent through the ssh configuration, because a test cannot set its own environment variables. */
    private TestSettings way() throws IOException {
        return TestSettings.of(node.deployment()).config(configuration());
    }

    private Path configuration() throws IOException {
        return Files.writeString(
                folder.resolve("config"), "Host *\n  IdentityAgent " + socket + "\n  IdentityFile none\n");
    }

    private Connection connect(TestSettings way) throws TransportException {
        return connector.connect(way.build(), credential -> "");
    }
}
