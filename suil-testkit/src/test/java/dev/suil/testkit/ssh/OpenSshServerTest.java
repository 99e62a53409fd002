package dev.suil.testkit.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.testing.Needs;
import dev.suil.testing.OpenSshServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the local sshd against the contract. */
@Needs(linux = true, programs = "sshd")
class OpenSshServerTest extends ConnectorContract {

    @SuppressWarnings("NullAway.Init")
    private OpenSshServer server;

    @BeforeEach
    void start() throws IOException {
        server = OpenSshServer.start();
    }

    @AfterEach
    void stop() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    @Override
    TestSettings way() {
        return TestSettings.of(server.deployment());
    }

    @Override
    int port() {
        return server.port();
    }

    @Override
    void drop() {
        server.drop();
    }

    @Override
    void changeHostKeys() throws IOException {
        server.changeHostKeys();
    }

    @Override
    void authorize(Path publicKey) throws IOException {
        server.authorize(Files.readString(publicKey));
    }

    @Test
    void aHostIsKnownByAnyOfItsKeys() throws Exception {
        for (String line : Files.readAllLines(server.knownHosts())) {
            Path known = Files.writeString(folder.resolve("known_hosts"), line + "\n");
            connect(way().knownHosts(known)).close();
            String[] words = line.split(" ");
            connect(way().knownHosts().pin(words[1] + " " + words[2])).close();
        }
    }

    @Test
    void hostCertificateFromAKnownAuthorityIsAccepted() throws Exception {
        Path authority = folder.resolve("ca");
        OpenSshServer.keygen(authority, "ed25519", "");
        server.certify(authority, "127.0.0.1");
        Path known = folder.resolve("known_hosts");
        String key = Files.readString(folder.resolve("ca.pub"));
        Files.writeString(known, "@cert-authority [127.0.0.1]:" + server.port() + " " + key);
        connect(way().knownHosts(known)).close();
        Files.writeString(known, "@cert-authority other.example.com " + key);
        assertThat(Kind.of(refused(way().knownHosts(known)))).isEqualTo(Kind.HOST_KEY_UNKNOWN);
    }

    @Test
    void certificateMatchesTheHostNameNotTheAddress() throws Exception {
        Path authority = folder.resolve("ca");
        OpenSshServer.keygen(authority, "ed25519", "");
        server.certify(authority, "web.example.com");
        Path known = Files.writeString(
                folder.resolve("known_hosts"),
                "@cert-authority *.example.com " + Files.readString(folder.resolve("ca.pub")));
        assertThat(Kind.of(refused(way().knownHosts(known)))).isEqualTo(Kind.HOST_KEY_UNKNOWN);
        for (String name : List.of("web.example.com", "db.example.com")) {
            Path config = Files.writeString(folder.resolve("config"), "Host *\n  HostKeyAlias " + name + "\n");
            TestSettings named = way().knownHosts(known).config(config);
            if (name.startsWith("web")) {
                connect(named).close();
            } else {
                assertThat(refused(named)).hasMessageContaining("no valid certificate");
            }
        }
    }

    @Test
    void certificateAuthenticatesAKeyThatTheHostDoesNotKnow() throws Exception {
        Path authority = folder.resolve("ca");
        OpenSshServer.keygen(authority, "ed25519", "");
        try (OpenSshServer trusting = OpenSshServer.start("TrustedUserCAKeys " + authority + ".pub")) {
            for (String type : List.of("ed25519", "ecdsa", "rsa")) {
                Path key = folder.resolve(type);
                OpenSshServer.keygen(key, type, "");
                TestSettings way = TestSettings.of(trusting.deployment()).key(key);
                assertThat(Kind.of(refused(way))).isEqualTo(Kind.AUTHENTICATION);
                OpenSshServer.certifyUser(authority, System.getProperty("user.name"), key);
                connect(way).close();
                Path elsewhere = Files.move(folder.resolve(type + "-cert.pub"), folder.resolve("of-" + type));
                connect(way.config(Files.writeString(
                                folder.resolve("config"), "Host *\n  CertificateFile " + elsewhere + "\n")))
                        .close();
            }
        }
    }

    @Test
    void tooManyAuthenticationAttemptsAreReported() throws Exception {
        try (OpenSshServer strict = OpenSshServer.start("MaxAuthTries 1")) {
            Path key = folder.resolve("other");
            OpenSshServer.keygen(key, "ed25519", "");
            for (int i = 0; i < 20; i++) {
                assertThat(refused(TestSettings.of(strict.deployment()).key(key)))
                        .hasMessageContaining("Too many authentication failures");
            }
        }
    }

    @Test
    void hostThatRequiresMoreThanAKeyIsReported() throws Exception {
        try (OpenSshServer strict = OpenSshServer.start("AuthenticationMethods publickey,password")) {
            assertThat(refused(TestSettings.of(strict.deployment())))
                    .hasMessageContaining("accepts the key, but also wants: password");
        }
    }

    @Test
    void manyClientsConnectIfTheServerAdmitsOneAtATime() throws Exception {
        try (OpenSshServer strict = OpenSshServer.start("MaxStartups 1")) {
            List<CompletableFuture<Void>> all = new ArrayList<>();
            ExecutorService threads = Executors.newFixedThreadPool(12);
            for (int i = 0; i < 12; i++) {
                all.add(CompletableFuture.runAsync(
                        () -> connectAndClose(TestSettings.of(strict.deployment())), threads));
            }
            threads.shutdown();
            CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).join();
        }
    }

    private void connectAndClose(TestSettings way) {
        try {
            connect(way).close();
        } catch (TransportException e) {
            throw new IllegalStateException(e);
        }
    }
}
