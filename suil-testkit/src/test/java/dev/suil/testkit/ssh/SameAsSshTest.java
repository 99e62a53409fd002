package dev.suil.testkit.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.suil.ssh.Connection;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.mina.MinaConnector;
import dev.suil.testing.Needs;
import dev.suil.testing.OpenSshServer;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares both connectors with {@code ssh}, on a real sshd. {@code openssh} always agrees with it. The built-in client
 * agrees, or says to use {@code openssh}.
 */
@Timeout(120)
@Tag(Tier.CI)
@Tag(Subject.CONNECTIONS)
@Needs(linux = true, programs = "sshd")
class SameAsSshTest {

    /** OpenSSH's software stand-in for a FIDO device, from Debian's package {@code openssh-tests}. */
    private static final String SK_DUMMY = "/usr/lib/openssh/regress/misc/sk-dummy/sk-dummy.so";

    private static final String IN = "logged in";
    private static final String USE_OPENSSH = "connector: openssh";

    @TempDir
    Path folder = Path.of("");

    private SshSite site = new SshSite(folder);

    @BeforeEach
    void start() {
        site = new SshSite(folder);
    }

    @AfterEach
    void stop() throws Exception {
        site.stop();
    }

    @Test
    @Needs(programs = SK_DUMMY)
    void fidoKey() throws Exception {
        OpenSshServer server = site.server("web");
        String agent = site.agent();
        for (String type : List.of("ed25519-sk", "ecdsa-sk")) {
            Path key = folder.resolve(type);
            OpenSshServer.keygen(key, type, "", "-w", SK_DUMMY);
            SshSite.rejectKeys(server);
            server.authorize(Files.readString(Path.of(key + ".pub")));
            site.run("ssh-add", "-S", SK_DUMMY, key);
            allLogIn(agent);
            allLogIn(agent + "\nIdentitiesOnly yes\nIdentityFile " + key);
            onlySshLogsIn("SecurityKeyProvider " + SK_DUMMY + "\nIdentityFile " + key, "FIDO");
            assertThat(outcome(new MinaConnector(), site.to("web").key(key)))
                    .contains("FIDO", "ssh-add " + key, USE_OPENSSH);
        }
    }

    @Test
    void userCertificate() throws Exception {
        Path authority = key("ca", "ed25519");
        SshSite.rejectKeys(site.server("web", "TrustedUserCAKeys " + authority + ".pub"));
        String agent = site.agent();
        for (String type : List.of("ed25519", "rsa")) {
            Path key = key(type, type);
            OpenSshServer.certifyUser(authority, SshSite.USER, key);
            allLogIn("IdentityFile " + key + "\nPubkeyAcceptedAlgorithms -ssh-ed25519");
            noneLogsIn("IdentityFile " + key + "\nPubkeyAcceptedAlgorithms -*-cert-*", "PubkeyAcceptedAlgorithms");
            site.run("ssh-add", "-D");
            site.run("ssh-add", key);
            allLogIn(agent);
        }
    }

    @Test
    void sharedConnectionToAJumpHost() throws Exception {
        site.server("web");
        OpenSshServer bastion = site.server("bastion");
        String lines = "Host web\n  ProxyJump bastion\nHost bastion\n  " + site.controlPath();
        allLogIn(lines);
        site.share("bastion");
        // as with a second factor, nobody can log in unattended
        SshSite.rejectKeys(bastion);
        onlySshLogsIn(lines, "jump host bastion");
    }

    @Test
    void serverWithOnlyPostQuantumKeyExchange() throws Exception {
        site.server("web", "KexAlgorithms sntrup761x25519-sha512@openssh.com");
        onlySshLogsIn("", "requires a post-quantum key exchange");
    }

    @Test
    void revokedKey() throws Exception {
        Path hostKey = site.server("web").folder().resolve("host_ed25519.pub");
        Path other = Path.of(key("other", "ed25519") + ".pub");
        Path list = folder.resolve("revoked");
        String option = "RevokedHostKeys " + list;
        noneLogsIn(option, "RevokedHostKeys");
        Files.writeString(list, "# comment\n\n" + Files.readString(other));
        allLogIn(option);
        Files.writeString(list, Files.readString(other) + Files.readString(hostKey));
        noneLogsIn(option, "is revoked in " + list);
        Files.writeString(list, "no key\n");
        noneLogsIn(option, "RevokedHostKeys");
        for (String kind : List.of("key: ", "sha1: ", "sha256: ")) {
            noneLogsIn(krl(kind + Files.readString(hostKey), other), "is revoked");
        }
        allLogIn(krl("key: " + Files.readString(other), other));
    }

    @Test
    void hostCertificate() throws Exception {
        Path authority = key("ca", "ed25519");
        Path ca = Path.of(authority + ".pub");
        Path key = key("host", "ed25519");
        site.run("ssh-keygen", "-q", "-s", authority, "-h", "-I", "web-1", "-z", 105, "-n", "127.0.0.1", key + ".pub");
        OpenSshServer server = site.server("web", "HostKey " + key, "HostCertificate " + key + "-cert.pub");
        Files.writeString(server.knownHosts(), "@cert-authority * " + Files.readString(ca));
        allLogIn("HostKeyAlgorithms *-cert-*");
        noneLogsIn("CASignatureAlgorithms -ssh-ed25519", "CASignatureAlgorithms");
        // a list, a range, a bitmap, a name and the authority itself
        for (String revoked : List.of(
                "serial: 105",
                "serial: 1-9000",
                "serial: 101\nserial: 103\nserial: 105\nserial: 107",
                "id: web-1",
                "key: " + Files.readString(ca))) {
            noneLogsIn(krl(revoked, ca), "is revoked");
        }
        allLogIn(krl("serial: 101\nserial: 103\nserial: 106\nserial: 9000-90000\nid: web-2", ca));
        allLogIn(krl("serial: 105", Path.of(key + ".pub")));
        Files.writeString(server.knownHosts(), "* " + Files.readString(Path.of(key + ".pub")));
        noneLogsIn(krl("serial: 105", ca), "is revoked");
    }

    @Test
    void restrictedAlgorithms() throws Exception {
        site.server(
                "web",
                "KexAlgorithms curve25519-sha256,diffie-hellman-group-exchange-sha256",
                "Ciphers aes128-ctr,aes192-ctr,aes256-gcm@openssh.com",
                "MACs hmac-sha2-256,umac-128@openssh.com");
        noneLogsIn("KexAlgorithms -curve*,diffie-*", "KexAlgorithms");
        noneLogsIn("Ciphers chacha20-poly1305@openssh.com", "Ciphers");
        noneLogsIn("Ciphers aes128-ctr\nMACs -hmac-sha2-256,umac*", "MACs");
        noneLogsIn("HostKeyAlgorithms rsa-*", "HostKeyAlgorithms");
        noneLogsIn("PubkeyAcceptedAlgorithms -ssh-ed25519", "PubkeyAcceptedAlgorithms");
        allLogIn("KexAlgorithms +diffie-hellman-group14-sha1\nCiphers ^aes128-ctr\nHostKeyAlgorithms -ssh-ed*");
        allLogIn("MACs umac-128@openssh.com\nRekeyLimit 1K 1h");
        onlySshLogsIn("KexAlgorithms diffie-hellman-group-exchange-sha256", "KexAlgorithms");
        onlySshLogsIn("Ciphers aes192-ctr", "Ciphers");
    }

    @Test
    void otherRestrictions() throws Exception {
        OpenSshServer server = site.server("web");
        noneLogsIn("PubkeyAuthentication no", "PubkeyAuthentication");
        noneLogsIn("PreferredAuthentications hostbased", "PreferredAuthentications");
        noneLogsIn("AddressFamily inet6", "AddressFamily");
        noneLogsIn("BindInterface nowhere0", "BindInterface");
        noneLogsIn("KnownHostsCommand /bin/sh -c \"echo @revoked '*' %t %K\"", "is revoked");
        noneLogsIn("KnownHostsCommand /bin/sh -c false", "KnownHostsCommand");
        allLogIn("UserKnownHostsFile /dev/null\nKnownHostsCommand /bin/cat " + server.knownHosts());
        String key = Files.readString(Path.of(server.key() + ".pub"));
        SshSite.rejectKeys(server);
        server.authorize("from=\"127.0.0.2\" " + key);
        allLogIn("BindAddress 127.0.0.2");
    }

    @Test
    void shortRsaKeys() throws Exception {
        Path key = key("short", "rsa");
        OpenSshServer server = site.server("web", "HostKey " + key);
        String line = Files.readString(Path.of(key + ".pub"));
        SshSite.rejectKeys(server);
        server.authorize(line);
        site.configure("IdentityFile " + key + "\nRequiredRSASize 2048");
        assumeTrue(site.sshLogsIn("web"), "this ssh has no RequiredRSASize");
        noneLogsIn("IdentityFile " + key + "\nRequiredRSASize 3072", "RequiredRSASize");
        Files.writeString(server.knownHosts(), "* " + line);
        noneLogsIn("RequiredRSASize 3072", "is not allowed by RequiredRSASize");
    }

    /** These imitate the files of the systems; only the ssh of this machine reads them. */
    @Test
    void defaultConfigurationsOfSystems() throws Exception {
        site.server("web");
        String debianAndUbuntu = "SendEnv LANG LC_*\nHashKnownHosts yes\nGSSAPIAuthentication yes";
        String redHat = """
                Match final all
                  GSSAPIAuthentication yes
                  ForwardX11Trusted yes
                  Ciphers aes256-gcm@openssh.com,chacha20-poly1305@openssh.com,aes256-ctr,aes128-gcm@openssh.com
                  MACs hmac-sha2-256-etm@openssh.com,hmac-sha1-etm@openssh.com,umac-128-etm@openssh.com,hmac-sha2-256
                  GSSAPIKexAlgorithms gss-curve25519-sha256-,gss-nistp256-sha256-
                  KexAlgorithms curve25519-sha256,ecdh-sha2-nistp256,diffie-hellman-group-exchange-sha256
                  PubkeyAcceptedAlgorithms ecdsa-sha2-nistp256,ssh-ed25519,sk-ssh-ed25519@openssh.com,rsa-sha2-256
                  CASignatureAlgorithms ecdsa-sha2-nistp256,ssh-ed25519,rsa-sha2-256
                  RequiredRSASize 2048""";
        String macOs = """
                SendEnv LANG LC_*
                UseKeychain yes
                Ciphers ^aes128-gcm@openssh.com,aes256-gcm@openssh.com
                KexAlgorithms ^ecdh-sha2-nistp256
                MACs ^hmac-sha2-256-etm@openssh.com,hmac-sha2-256""";
        String systemd = "Host unix/* vsock/*\n  ProxyCommand systemd-ssh-proxy %h %p\n  ProxyUseFdpass yes";
        for (String lines : List.of(debianAndUbuntu, redHat, macOs, systemd)) {
            allLogIn("IgnoreUnknown UseKeychain,GSSAPIKexAlgorithms,RequiredRSASize\n" + lines);
        }
    }

    private Path key(String name, String type) throws Exception {
        Path key = folder.resolve(name);
        OpenSshServer.keygen(key, type, "", type.equals("rsa") ? new String[] {"-b", "2048"} : new String[0]);
        return key;
    }

    /** Writes a key revocation list, and returns the line that names it. */
    private String krl(String revoked, Path authority) throws Exception {
        Path file = folder.resolve("krl");
        site.run("ssh-keygen", "-kf", file, "-s", authority, Files.writeString(folder.resolve("spec"), revoked + "\n"));
        return "RevokedHostKeys " + file;
    }

    private void allLogIn(String lines) throws Exception {
        compare(lines, true, IN);
    }

    private void noneLogsIn(String lines, String reason) throws Exception {
        compare(lines, false, reason);
    }

    private void onlySshLogsIn(String lines, String reason) throws Exception {
        compare(lines, true, reason, USE_OPENSSH);
    }

    private void compare(String lines, boolean logsIn, String... fromBuiltIn) throws Exception {
        site.configure(lines);
        assertThat(site.sshLogsIn("web")).as("ssh with %s", lines).isEqualTo(logsIn);
        assertThat(outcome(new MinaConnector(), site.to("web"))).as(lines).contains(fromBuiltIn);
        String outcome = outcome(OpenSshConnectorTest.unattended(), site.to("web"));
        assertThat(outcome.equals(IN)).as("openssh with %s: %s", lines, outcome).isEqualTo(logsIn);
    }

    /** Closes the connector, which would keep its connections to jump hosts. */
    private static String outcome(Transport connector, TestSettings settings) throws Exception {
        try (connector;
                Connection connection = connector.connect(settings.build(), credential -> "")) {
            return SshResult.run(connection, "printf '" + IN + "'").ok().text();
        } catch (TransportException e) {
            return e.getMessage() + "\n" + e.hint();
        }
    }
}
