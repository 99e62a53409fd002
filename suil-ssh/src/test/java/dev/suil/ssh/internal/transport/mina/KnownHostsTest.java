package dev.suil.ssh.internal.transport.mina;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.ssh.internal.transport.mina.KnownHosts.Changed;
import dev.suil.ssh.internal.transport.mina.KnownHosts.Known;
import dev.suil.ssh.internal.transport.mina.KnownHosts.Revoked;
import dev.suil.ssh.internal.transport.mina.KnownHosts.Unknown;
import dev.suil.ssh.internal.transport.mina.KnownHosts.Verdict;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownHostsTest {

    private static final PublicKeyEntry KEY = key("ssh-ed25519", "one");
    private static final PublicKeyEntry OTHER = key("ssh-ed25519", "other");
    private static final PublicKeyEntry RSA = key("ssh-rsa", "rsa");

    @TempDir
    Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "web.example.com web.example.com 22 true",
                "web.example.com WEB.example.com 22 true",
                "web.example.com web.example.org 22 false",
                "web.example.com,192.0.2.1 192.0.2.1 22 true",
                "*.example.com web.example.com 22 true",
                "w?b.example.com web.example.com 22 true",
                "*.example.com,!web.example.com web.example.com 22 false",
                "*.example.com,!web.example.com db.example.com 22 true",
                "[web]:2222 web 2222 true",
                "[web]:2222 web 2223 false",
                "[web]:2222 web 22 false",
                "[*.example.com]:2222 a.example.com 2222 true",
            })
    void lineAppliesToHostsThatMatchItsPatterns(String patterns, String host, int port, boolean known)
            throws IOException {
        assertThat(judge(patterns + " " + KEY, host, port, KEY) instanceof Known)
                .isEqualTo(known);
    }

    @Test
    void hashedHostNameIsRecognised() throws IOException {
        String line = KnownHosts.hash("[web]:2222") + " " + KEY;
        assertThat(line).doesNotContain("web");
        assertThat(judge(line, "web", 2222, KEY)).isInstanceOf(Known.class);
        assertThat(judge(line, "db", 2222, KEY)).isInstanceOf(Unknown.class);
        // as ssh-keygen -H writes it
        String written = "|1|wzLw33m8C8hPwiUMQeXNgkyxtLo=|kr3o0NPefryzxH9/l1jSD4UJB+g= " + KEY;
        assertThat(judge(written, "web.example.com", 22, KEY)).isInstanceOf(Known.class);
    }

    @Test
    void entryWithoutAPortAcceptsItsKeyButNeverReportsAChangedKey() throws IOException {
        assertThat(judge("web " + KEY, "web", 2222, KEY)).isInstanceOf(Known.class);
        assertThat(judge("web " + OTHER, "web", 2222, KEY)).isInstanceOf(Unknown.class);
    }

    @Test
    void differentKeyOfAKnownHostCountsAsChangedRegardlessOfType() throws IOException {
        for (PublicKeyEntry known : List.of(OTHER, RSA)) {
            Verdict verdict = judge("# comment\n\nweb " + known, "web", 22, KEY);
            assertThat(verdict)
                    .isInstanceOfSatisfying(
                            Changed.class,
                            changed -> assertThat(changed.known().place()).endsWith("known_hosts:3"));
        }
        assertThat(judge("web " + RSA + "\nweb " + KEY, "web", 22, KEY)).isInstanceOf(Known.class);
    }

    @Test
    void changedKeyReportPrefersTheEntryOfTheSameType() throws IOException {
        assertThat(judge("web " + RSA + "\nweb " + OTHER, "web", 22, KEY))
                .isInstanceOfSatisfying(
                        Changed.class,
                        changed -> assertThat(changed.known().number()).isEqualTo(2));
    }

    @Test
    void revokedKeyIsRefusedEvenIfAnotherLineListsIt() throws IOException {
        for (int port : new int[] {22, 2222}) {
            assertThat(judge("web " + KEY + "\n@revoked * " + KEY, "web", port, KEY))
                    .isInstanceOf(Revoked.class);
        }
        assertThat(judge("web " + KEY + "\n@revoked * " + OTHER, "web", 22, KEY))
                .isInstanceOf(Known.class);
    }

    @Test
    void certificateFromAKnownAuthorityIsTrustedButItsBareKeyIsNot() throws IOException {
        KnownHosts hosts = read("@cert-authority *.example.com " + RSA, "web.example.com", 22);
        assertThat(hosts.judge(KEY, RSA)).isInstanceOf(Known.class);
        assertThat(hosts.judge(KEY, OTHER)).isInstanceOf(Unknown.class);
        assertThat(hosts.judge(RSA, null)).isInstanceOf(Unknown.class);
        assertThat(hosts.hasAuthority()).isTrue();
        assertThat(hosts.keyTypes()).isEmpty();
    }

    @Test
    void hostAuthorityAppliesToAllPorts() throws IOException {
        KnownHosts hosts = read("@cert-authority *.example.com " + RSA, "web.example.com", 2222);
        assertThat(hosts.hasAuthority()).isTrue();
        assertThat(hosts.judge(KEY, RSA)).isInstanceOf(Known.class);
        assertThat(hosts.judge(KEY, OTHER)).isInstanceOf(Unknown.class);
    }

    @Test
    void unreadableLinesDoNotHideOtherLines() throws IOException {
        assertThat(judge("web\nweb ssh-ed25519\nweb ssh-ed25519 %%%\n@new web x y\nweb " + KEY, "web", 22, KEY))
                .isInstanceOf(Known.class);
    }

    @Test
    void truncatedOrMislabelledKeyIsIgnored() throws IOException {
        for (String line : List.of(
                "web ssh-ed25519 AAAATgAAAAdz",
                "web ssh-ed25519 AAAAC3NzaC1lZDI1NTE5",
                "web ssh-ed25519 " + RSA.toString().split(" ")[1],
                "web 1024 65537 1352")) {
            assertThat(judge(line, "web", 22, KEY)).as(line).isInstanceOf(Unknown.class);
        }
    }

    @Test
    void unreadableFileIsNotTreatedAsEmpty() {
        assertThatThrownBy(() -> KnownHosts.read(List.of(folder), "web", 22, null))
                .isInstanceOf(IOException.class);
    }

    @Test
    void newEntryAlwaysStartsOnANewLine() throws IOException {
        Path file = Files.writeString(folder.resolve("known_hosts"), "db " + OTHER);
        KnownHosts.append(file, "web", KEY);
        assertThat(Files.readAllLines(file)).containsExactly("db " + OTHER, "web " + KEY);
    }

    private Verdict judge(String text, String host, int port, PublicKeyEntry key) throws IOException {
        return read(text, host, port).judge(key, null);
    }

    private KnownHosts read(String text, String host, int port) throws IOException {
        Path file = Files.writeString(folder.resolve("known_hosts"), text + "\n");
        return KnownHosts.read(List.of(file), host, port, null);
    }

    private static PublicKeyEntry key(String type, String text) {
        byte[] name = type.getBytes(StandardCharsets.US_ASCII);
        byte[] rest = text.getBytes(StandardCharsets.US_ASCII);
        ByteBuffer bytes = ByteBuffer.allocate(2 * Integer.BYTES + name.length + rest.length);
        bytes.putInt(name.length).put(name).putInt(rest.length).put(rest);
        return new PublicKeyEntry(type, bytes.array());
    }
}
