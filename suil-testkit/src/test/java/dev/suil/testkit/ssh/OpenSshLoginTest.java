package dev.suil.testkit.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.Connection;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.SameHost;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.mina.MinaConnector;
import dev.suil.ssh.internal.transport.openssh.OpenSshConnector;
import dev.suil.testing.Needs;
import dev.suil.testing.OpenSshServer;
import dev.suil.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code connector: openssh} does beyond the contract: passwords, shared connections and bootstrap logins. */
@Timeout(60)
@Tag(Tier.VERIFY)
@Needs(linux = true, programs = "sshd")
class OpenSshLoginTest {

    private static final String PASSWORD = " it's a \\$ecret ";

    private final Transport connector = OpenSshConnectorTest.unattended();

    @TempDir
    Path folder = Path.of("");

    private SshSite site = new SshSite(folder);

    @BeforeEach
    void start() {
        site = new SshSite(folder);
    }

    @AfterEach
    void stop() throws Exception {
        connector.close();
        site.stop();
    }

    @Test
    void passwordIsTriedOnceAndIsInNoArgumentVariableOrFile() throws Exception {
        Path seen = folder.resolve("seen");
        // ssh runs this during the login
        Path spy = Files.writeString(folder.resolve("spy"), """
                { env; ps -eo args; [ -z "$SSH_ASKPASS" ] || cat "${SSH_ASKPASS%%/*}"/*; } >>%s 2>/dev/null || true
                """.formatted(seen));
        Path config = site.configure("BatchMode yes\nKnownHostsCommand /bin/sh " + spy);
        try (EmbeddedNode node = EmbeddedNode.builder().password(PASSWORD).start()) {
            TestSettings way = TestSettings.of(node.deployment()).key(null).config(config);
            try (Connection connection = connect(way.password(PASSWORD))) {
                SshResult.run(connection, "true").ok();
            }
            assertThat(node.connections()).isEqualTo(1);
            assertThat(node.execs()).isEqualTo(1);
            assertThat(seen).content().contains("SSH_ASKPASS=").doesNotContain("$ecret");

            TransportException refused = refused(way.password("guess").retries(3));
            assertThat(Kind.of(refused)).isEqualTo(Kind.AUTHENTICATION);
            assertThat(refused).hasMessageContaining("the password").hasMessageNotContaining("guess");
            assertThat(node.connections()).isEqualTo(2);
        }
    }

    @Test
    void neitherConnectorSendsAPasswordThatTheConfigurationForbids() throws Exception {
        try (EmbeddedNode node = EmbeddedNode.builder().password(PASSWORD).start();
                Transport builtIn = new MinaConnector()) {
            for (String lines : List.of(
                    "PasswordAuthentication no\nKbdInteractiveAuthentication no",
                    "PreferredAuthentications publickey",
                    "NumberOfPasswordPrompts 0")) {
                TestSettings way = TestSettings.of(node.deployment())
                        .key(null)
                        .password(PASSWORD)
                        .config(site.configure(lines));
                assertThat(Kind.of(refused(way))).isEqualTo(Kind.AUTHENTICATION);
                assertThatThrownBy(() -> builtIn.connect(way.build(), OpenSshLoginTest::plain))
                        .hasMessageContaining(lines.substring(0, lines.indexOf(' ')));
            }
        }
    }

    @Test
    void jumpHostDoesNotGetThePasswordButTheUserCanAnswerIt() throws Exception {
        Path askpass = Files.writeString(folder.resolve("askpass"), "#!/bin/sh\necho 123456\n");
        assertThat(askpass.toFile().setExecutable(true)).isTrue();
        Map<String, String> environment = Map.of("SSH_ASKPASS", askpass.toString(), "SSH_ASKPASS_REQUIRE", "force");
        try (EmbeddedNode node = EmbeddedNode.builder().password(PASSWORD).start();
                EmbeddedNode bastion = EmbeddedNode.builder().password("123456").start();
                Transport attended = new OpenSshConnector(environment, ChildEnvironment.withoutWorkspace(), false)) {
            TestSettings way = TestSettings.of(node.deployment())
                    .key(null)
                    .knownHosts(node.knownHosts(), bastion.knownHosts())
                    .jump("suil@127.0.0.1:" + bastion.port());
            assertThat(refused(way.password("123456"))).hasMessageContaining("jump host");
            assertThat(node.connections()).isZero();
            attended.connect(way.password(PASSWORD).build(), OpenSshLoginTest::plain)
                    .close();
        }
    }

    @Test
    void sharedConnectionIsUsedAndLeftOpenButNeverForANewLogin() throws Exception {
        OpenSshServer server = site.server("web");
        site.configure(site.controlPath());
        site.share("web");
        SshSite.rejectKeys(server);

        try (Connection connection = connect(site.to("web"))) {
            SshResult.run(connection, "true").ok();
        }
        assertThatThrownBy(() -> connector.connectAnew(site.to("web").build(), OpenSshLoginTest::plain))
                .satisfies(ConnectorContract.is(Kind.AUTHENTICATION));
        assertThat(site.sshLogsIn("web")).isTrue();
    }

    @Test
    void deadSharedConnectionFailsItsCommandAndIsNotUsedAgain() throws Exception {
        OpenSshServer server = site.server("web");
        site.configure(site.controlPath());
        site.share("web");
        try (Connection connection = connect(site.to("web").keepalive(Duration.ofMillis(200)));
                Exec exec = connection.exec("echo up; cat")) {
            assertThat(exec.stdout().readNBytes(3)).hasSize(3);
            server.freeze();
            assertThatThrownBy(() -> exec.await(SshResult.LIMIT)).satisfies(ConnectorContract.is(Kind.LOST));
        }
        try (Connection connection = connect(site.to("web").timeout(Duration.ofSeconds(2)))) {
            SshResult.run(connection, "true").ok();
        }
    }

    @Test
    void commandOpensNoConnectionOfItsOwnIfTheMasterIsGone() throws Exception {
        try (EmbeddedNode node = EmbeddedNode.builder().start()) {
            Map<String, String> host = node.deployment();
            site.configure("%s\nHostName 127.0.0.1\nPort %d\nUser %s\nIdentityFile %s\nUserKnownHostsFile %s"
                    .formatted(
                            site.controlPath(),
                            node.port(),
                            host.get("ssh_user"),
                            host.get("ssh_key"),
                            node.knownHosts()));
            site.share("web");
            Path socket = folder.resolve("shared");
            try (Connection connection = connect(site.to("web"))) {
                // the connection still seems open, so a client is started
                Path moved = Files.move(socket, folder.resolve("moved"));
                assertThatThrownBy(() -> connection.exec("true")).satisfies(ConnectorContract.is(Kind.LOST));
                Files.move(moved, socket);
                SshResult.run(connection, "true").ok();
                site.run("ssh", "-F", "/dev/null", "-S", socket, "-O", "exit", "web");
                assertThatThrownBy(() -> SshResult.run(connection, "true")).satisfies(ConnectorContract.is(Kind.LOST));
            }
            assertThat(node.connections()).isEqualTo(1);
        }
    }

    @Test
    void setEnvArrivesUnchangedOnOwnAndSharedConnections() throws Exception {
        site.server("web", "AcceptEnv ODD");
        site.configure("SetEnv \"ODD=it's $a = b\" \n" + site.controlPath());
        for (boolean shared : List.of(false, true)) {
            if (shared) {
                site.share("web");
            }
            try (Connection connection = connect(site.to("web"))) {
                assertThat(SshResult.run(connection, "echo \"$ODD\"").ok().text())
                        .isEqualTo("it's $a = b\n");
            }
        }
    }

    @Test
    void sharedConnectionWithoutAFreeSessionDoesNotCountAsDead() throws Exception {
        site.server("web", "MaxSessions 1");
        site.configure(site.controlPath());
        site.share("web");
        try (Connection connection = connect(site.to("web").keepalive(Duration.ofMillis(100)));
                Exec exec = connection.exec("cat")) {
            assertThat(exec.await(Duration.ofSeconds(3))).isEmpty();
            exec.stdin().close();
            assertThat(exec.await(SshResult.LIMIT)).hasValue(0);
        }
    }

    @Test
    void optionsForInteractiveUseDoNotDisturbCommands() throws Exception {
        site.server("web", "AcceptEnv COLOUR");
        site.configure("""
                RequestTTY force
                RemoteCommand tmux
                LogLevel QUIET
                PermitLocalCommand yes
                LocalCommand touch %s/made
                SetEnv COLOUR=green
                ControlMaster auto
                ControlPersist 60
                %s""".formatted(folder, site.controlPath()));
        try (Connection connection = connect(site.to("web"))) {
            assertThat(SshResult.run(connection, "echo $COLOUR").ok().text()).isEqualTo("green\n");
        }
        assertThat(folder.resolve("made")).doesNotExist();
        assertThat(folder.resolve("shared")).doesNotExist();
    }

    @Test
    void namesAndPathsStayText() throws Exception {
        OpenSshServer server = site.server("web");
        Path odd = Files.createDirectory(folder.resolve("a b%h\"'"));
        Path key = Files.copy(server.key(), odd.resolve("id"));
        Path known = Files.copy(server.knownHosts(), odd.resolve("known"));
        TestSettings way = TestSettings.of(server.deployment()).key(key).knownHosts(known);
        connect(way.jump("127.0.0.1:" + server.port())).close();

        String option = "-oProxyCommand=touch${IFS}" + folder.resolve("made");
        refused(TestSettings.to(option, server.port(), SshSite.USER).knownHosts(known));
        refused(TestSettings.to("127.0.0.1", server.port(), option).knownHosts(known));
        refused(way.jump(option + "@127.0.0.1:" + server.port()));
        assertThat(folder.resolve("made")).doesNotExist();
    }

    @Test
    void pinnedFingerprintIsTheOnlyOneAcceptedWhateverTheConfigurationSays() throws Exception {
        site.server("web");
        site.configure("UserKnownHostsFile /dev/null");
        String fingerprint =
                String.valueOf(refused(site.to("web")).getMessage()).replaceFirst(".* ", "");
        site.configure("UserKnownHostsFile /dev/null\nStrictHostKeyChecking no");

        connect(site.to("web")).close();
        connect(site.to("web").pin(fingerprint)).close();
        assertThat(refused(site.to("web").pin("SHA256:" + "A".repeat(43)))).hasMessageContaining("ssh_host_key");
    }

    @Test
    void bootstrapLoginNeedsTheKeyThatIsKnownForTheOrdinaryOne() throws Exception {
        OpenSshServer server = site.server("web");
        Path known = Files.writeString(
                folder.resolve("known"),
                "\n" + Files.readString(server.knownHosts()).replace(":" + server.port(), ":1"));
        Deployment fresh = site.to("web").knownHosts(known).acceptUnknown().build();
        SameHost same =
                new SameHost.AsIn(site.to("web").port(1).knownHosts(known).build());

        connector.connect(fresh, same, OpenSshLoginTest::plain).close();
        server.changeHostKeys();
        assertThatThrownBy(() -> connector.connect(fresh, same, OpenSshLoginTest::plain))
                .hasMessageContainingAll("has changed", known + ":");
    }

    @Test
    void keyOfTheBootstrapLoginIsSavedForTheOrdinaryOneAndNoOtherIs() throws Exception {
        site.server("web");
        site.server("other");
        Path known = folder.resolve("known");
        try (Connection bootstrap = connect(site.to("web"))) {
            site.configure("UserKnownHostsFile /dev/null");
            SameHost same = new SameHost.AsOn(bootstrap);
            Deployment other = site.to("other").knownHosts(known).build();
            assertThatThrownBy(() -> connector.connect(other, same, OpenSshLoginTest::plain))
                    .hasMessageContaining("may be another host");
            assertThat(known).doesNotExist();
            connector
                    .connect(site.to("web").knownHosts(known).build(), same, OpenSshLoginTest::plain)
                    .close();
        }
        connect(site.to("web").knownHosts(known)).close();
    }

    private Connection connect(TestSettings way) throws TransportException {
        return connector.connect(way.build(), OpenSshLoginTest::plain);
    }

    private TransportException refused(TestSettings way) {
        TransportException thrown = catchThrowableOfType(
                TransportException.class, () -> connect(way).close());
        assertThat(thrown).as("connecting fails").isNotNull();
        return thrown;
    }

    private static String plain(Deployment.Credential credential) {
        return Objects.requireNonNull(credential.plain());
    }
}
