package dev.suil.testkit.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.settings.GivenCredentials;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.SameHost;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.mina.MinaConnector;
import dev.suil.ssh.internal.transport.openssh.OpenSshFallback;
import dev.suil.testing.Needs;
import dev.suil.testing.OpenSshServer;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.UserAuthNoneFactory;
import org.apache.sshd.server.keyprovider.SimpleGeneratorHostKeyProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Locked keys, keys in an agent, and the fallback to {@code ssh}, on a real sshd. */
@Timeout(120)
@Tag(Tier.SUBJECT)
@Tag(Subject.CONNECTIONS)
@Needs(linux = true, programs = "sshd")
class FirstLoginTest {

    private static final String POST_QUANTUM = "KexAlgorithms sntrup761x25519-sha512@openssh.com";
    private static final String LAX = "StrictHostKeyChecking no\nNoHostAuthenticationForLocalhost yes\n";
    private static final String JUMP = "Host web\n  ProxyJump bastion\n";

    private final Transport builtIn = new MinaConnector();
    private final List<String> notices = new ArrayList<>();
    private OpenSshFallback fallback =
            new OpenSshFallback(Map.of(), ChildEnvironment.withoutWorkspace(), false, notices::add);

    @TempDir
    Path folder = Path.of("");

    private SshSite site = new SshSite(folder);

    @BeforeEach
    void start() {
        site = new SshSite(folder);
    }

    @AfterEach
    void stop() throws Exception {
        builtIn.close();
        fallback.close();
        site.stop();
    }

    @Test
    void lockedKeysMakeNoConnection() throws Exception {
        OpenSshServer web = site.server("web");
        OpenSshServer bastion = site.server("bastion");
        lock(web.key());
        assertThat(refused(site.to("web").keyPassword("other"))).hasMessageContaining("is wrong");
        Path pem = folder.resolve("pem");
        OpenSshServer.keygen(pem, "ecdsa", "right", "-m", "PEM");
        site.configure(site.agent() + "\n" + JUMP + "IdentityFile " + pem);

        assertThat(refused(site.to("web"))).hasMessageContainingAll("did not connect", pem + " is encrypted");
        assertThat(refused(site.to("web").key(web.key())).hint()).contains("ssh-add " + web.key());
        try (Transport openSsh = OpenSshConnectorTest.unattended()) {
            assertThat(assertThrows(
                            TransportException.class,
                            () -> openSsh.connect(site.to("web").build(), FirstLoginTest::plain)))
                    .hasMessageContaining("did not connect");
        }
        assertThat(log(web) + log(bastion)).doesNotContain("preauth", "Accepted");
        logsIn(site.to("web").keyPassword("right"));
        assertThat(notices).isEmpty();
    }

    @Test
    void hostThatNeedsNoKeyIsTriedIfOnlyDefaultKeysAreLocked() throws Exception {
        Path key = Files.createDirectory(folder.resolve(".ssh")).resolve("id_ed25519");
        OpenSshServer.keygen(key, "ed25519", "right");
        site.configure("IdentityFile " + key);
        String home = System.setProperty("user.home", folder.toString());
        try (SshServer open = SshServer.setUpDefaultServer();
                Transport openSsh = OpenSshConnectorTest.unattended();
                Transport attended = new MinaConnector(
                        GivenCredentials.OF_USER, deployment -> true, ChildEnvironment.withoutWorkspace())) {
            open.setHost("127.0.0.1");
            open.setKeyPairProvider(new SimpleGeneratorHostKeyProvider());
            open.setUserAuthFactories(List.of(UserAuthNoneFactory.INSTANCE));
            open.start();
            Deployment to = site.to("127.0.0.1")
                    .port(open.getPort())
                    .knownHosts(Files.createFile(folder.resolve("known")))
                    .acceptUnknown()
                    .build();

            builtIn.connect(to, FirstLoginTest::plain).close();
            openSsh.connect(to, FirstLoginTest::plain).close();
            assertThat(assertThrows(TransportException.class, () -> attended.connect(to, FirstLoginTest::plain)))
                    .hasMessageContaining("did not connect");
        } finally {
            System.setProperty("user.home", home);
        }
    }

    @Test
    void sshAsksForThePassphrase() throws Exception {
        lock(site.server("web").key());
        Path program = Files.writeString(folder.resolve("askpass"), "#!/bin/sh\necho right\n");
        site.run("chmod", "+x", program);
        fallback = new OpenSshFallback(
                Map.of("SSH_ASKPASS", program.toString(), "SSH_ASKPASS_REQUIRE", "force"),
                ChildEnvironment.withoutWorkspace(),
                false,
                notices::add);
        logsIn(site.to("web"));
        assertThat(notices).singleElement().asString().contains("openssh", "passphrase");
    }

    @Test
    void keyInTheAgentIsFoundByEitherOfItsFiles() throws Exception {
        Path key = site.server("web").key();
        String agent = site.agent() + "\nIdentitiesOnly yes\n";
        site.run("ssh-add", key);
        lock(key);
        Path publicKey = Files.move(Path.of(key + ".pub"), folder.resolve("only.pub"));
        Path privateKey = Files.move(key, folder.resolve("private"));
        for (Path file : List.of(privateKey, publicKey)) {
            site.configure(agent + "IdentityFile " + file);
            assertThat(site.sshLogsIn("web")).isTrue();
            logsIn(site.to("web"));
            logsIn(site.to("web").key(file));
        }
        site.run("ssh-add", "-D");
        assertThat(refused(site.to("web"))).hasMessageContainingAll("did not connect", "no ssh agent");
        assertThat(notices).isEmpty();
    }

    @Test
    void keyThatTheAgentLimitsToOneHostGoesToSsh() throws Exception {
        OpenSshServer web = site.server("web");
        site.configure(site.agent());
        Path known = Files.writeString(
                folder.resolve("known"), "web " + Files.readString(web.folder().resolve("host_ed25519.pub")));
        site.run("ssh-add", "-H", known, "-h", "web", web.key());
        Files.delete(web.key());
        logsIn(site.to("web"));
        assertThat(notices).singleElement().asString().contains("refuses to sign");
    }

    @Test
    void missingAlgorithmIsTriedOnceAndReportedOnce() throws Exception {
        OpenSshServer web = site.server("web", POST_QUANTUM);
        site.server("group", "KexAlgorithms diffie-hellman-group-exchange-sha256");
        site.server("plain");
        site.configure("Host plain\n" + POST_QUANTUM);
        for (String name : List.of("web", "web", "group", "plain")) {
            logsIn(site.to(name).retries(3));
        }
        assertThat(log(web).lines().filter(line -> line.contains("Unable to negotiate")))
                .hasSizeLessThan(2);
        assertThat(notices).hasSize(1);
    }

    @Test
    void refusedLoginAndChangedHostKeyAreFinal() throws Exception {
        OpenSshServer web = site.server("web");
        SshSite.rejectKeys(web);
        assertThat(Kind.of(refused(site.to("web")))).isEqualTo(Kind.AUTHENTICATION);
        web.changeHostKeys();
        assertThat(Kind.of(refused(site.to("web")))).isEqualTo(Kind.HOST_KEY_CHANGED);
        assertThat(notices).isEmpty();
    }

    @Test
    void configurationCannotWeakenTheHostKeyCheck() throws Exception {
        OpenSshServer web = site.server("web", POST_QUANTUM, "HostKeyAlgorithms ssh-ed25519");
        site.configure(LAX);
        List<String> known = Files.readAllLines(web.knownHosts());
        web.changeHostKeys();
        assertThat(site.sshLogsIn("web")).isTrue();
        for (String ofOneType : known) {
            Files.write(web.knownHosts(), List.of(ofOneType));
            assertThat(Kind.of(refused(site.to("web").acceptUnknown()))).isEqualTo(Kind.HOST_KEY_CHANGED);
        }
        Files.delete(web.knownHosts());
        assertThat(Kind.of(refused(site.to("web")))).isEqualTo(Kind.HOST_KEY_UNKNOWN);
        logsIn(site.to("web").acceptUnknown());
        logsIn(site.to("web"));
        site.configure(LAX + "UserKnownHostsFile " + web.key().resolve("below-a-file"));
        assertThat(Kind.of(refused(site.to("web").acceptUnknown()))).isEqualTo(Kind.HOST_KEY_UNKNOWN);
    }

    @Test
    void sharedConnectionsAreNotUsed() throws Exception {
        site.server("web");
        OpenSshServer bastion = site.server("bastion", POST_QUANTUM);
        site.configure(LAX + JUMP + "Host bastion\n" + site.controlPath());
        site.share("bastion");
        Path aside = Files.move(bastion.knownHosts(), folder.resolve("aside"));
        assertThat(Kind.of(refused(site.to("web")))).isEqualTo(Kind.HOST_KEY_UNKNOWN);
        assertThat(Kind.of(refused(site.to("bastion")))).isEqualTo(Kind.HOST_KEY_UNKNOWN);
        Files.move(aside, bastion.knownHosts());
        logsIn(site.to("web"));
    }

    @Test
    void eachClientAcceptsTheHostKeyThatTheOtherHasSeen() throws Exception {
        OpenSshServer web = site.server("web");
        Deployment to = site.to("web").build();
        SameHost first = new SameHost.AsOn(builtIn.connect(to, FirstLoginTest::plain));
        Files.delete(web.knownHosts());
        site.configure(POST_QUANTUM);
        SameHost second = new SameHost.AsOn(
                fallback.connect(builtIn, to, client -> client.connect(to, first, FirstLoginTest::plain)));
        Files.delete(web.knownHosts());
        site.configure("");
        builtIn.connect(to, second, FirstLoginTest::plain).close();
        assertThat(web.knownHosts()).content().contains("ssh-ed25519");
    }

    @Test
    void bootstrapLoginMustAgreeWithTheOrdinaryOne() throws Exception {
        OpenSshServer web = site.server("web", POST_QUANTUM);
        String right =
                Files.readString(web.folder().resolve("host_ed25519.pub")).strip();
        String wrong = Files.readString(web.folder().resolve("id.pub")).strip();
        bootstrap(site.to("web"), site.to("web").port(1));
        bootstrap(site.to("web").pin(right), site.to("web").pin(right));
        Files.writeString(web.knownHosts(), "* " + wrong);
        for (TestSettings ordinary : List.of(
                site.to("web"), site.to("web").pin(wrong), site.to("web").pin("SHA256:x"))) {
            assertThat(Kind.of(assertThrows(
                            TransportException.class,
                            () -> bootstrap(site.to("web").pin(right), ordinary))))
                    .isEqualTo(Kind.HOST_KEY_CHANGED);
        }
    }

    private void bootstrap(TestSettings fresh, TestSettings ordinary) throws TransportException {
        Deployment to = fresh.build();
        SameHost same = new SameHost.AsIn(ordinary.build());
        fallback.connect(builtIn, to, client -> client.connect(to, same, FirstLoginTest::plain))
                .close();
    }

    private void lock(Path key) throws Exception {
        site.run("ssh-keygen", "-q", "-p", "-a", "1", "-P", "", "-N", "right", "-f", key);
    }

    private void logsIn(TestSettings settings) throws TransportException {
        Deployment to = settings.build();
        try (Connection connection =
                fallback.connect(builtIn, to, client -> client.connect(to, FirstLoginTest::plain))) {
            assertThat(connection.isOpen()).isTrue();
        }
    }

    private TransportException refused(TestSettings settings) {
        return assertThrows(TransportException.class, () -> logsIn(settings));
    }

    private static String plain(Deployment.Credential credential) {
        return String.valueOf(credential.plain());
    }

    private static String log(OpenSshServer server) throws Exception {
        return Files.readString(server.folder().resolve("log"));
    }
}
