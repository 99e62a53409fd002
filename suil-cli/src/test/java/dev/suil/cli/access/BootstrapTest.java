package dev.suil.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.testing.SuilCommand.Result;
import dev.suil.testing.OpenSshServer;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code deployment.bootstrap}: when it is used, which host keys it accepts, and that it confirms nothing. */
@Tag(Tier.CI)
@Tag(Subject.ACCESS)
final class BootstrapTest {

    private static final String PASSWORD = "from the provider";

    @TempDir
    private Path scratch;

    private EmbeddedNode host;

    /** Another host on the same address. It accepts none of the keys of {@link #host}. */
    private EmbeddedNode other;

    private SuilCommand suil;
    private Path knownHosts;
    private Path motd;
    private final Map<String, String> ordinary = new LinkedHashMap<>();
    private final Map<String, String> bootstrap = new LinkedHashMap<>();

    @BeforeEach
    void start() throws IOException {
        host = EmbeddedNode.builder().password(PASSWORD).start();
        other = EmbeddedNode.start();
        suil = SuilCommand.in(Files.createDirectory(scratch.resolve("site")), scratch);
        knownHosts = Files.copy(host.knownHosts(), scratch.resolve("known_hosts"));
        motd = host.root().resolve("motd");
        ordinary.putAll(host.deployment());
        ordinary.put("ssh_config_file", "/dev/null");
        ordinary.put("ssh_known_hosts_file", knownHosts.toString());
        ordinary.put("ssh_key", other.key().toString());
        bootstrap.put("ssh_key", host.key().toString());
        write("data/common.yaml", "modules: [m]\n");
        write("data/roles/r.yaml", "{}\n");
        write("modules/m/module.yaml", "resources: [{file: " + motd + ", content: hello}]\n");
    }

    @AfterEach
    void stop() throws IOException {
        host.close();
        other.close();
    }

    @Test
    void execWarnsOfTheBootstrapLogin() throws IOException {
        write("data/nodes/a.yaml", node());

        assertThat(suil.run("exec", "--all", "true").err()).contains("bootstrap", "1 node: OK");
    }

    @Test
    void bootstrapUsesItsOwnKeyIfTheOthersAreLocked() throws IOException {
        Path locked = scratch.resolve("locked");
        OpenSshServer.keygen(locked, "ed25519", "a passphrase");
        ordinary.remove("ssh_key");
        ordinary.put("connector", "ssh");
        ordinary.put(
                "ssh_config_file",
                Files.writeString(scratch.resolve("config"), "IdentityAgent none\nIdentityFile " + locked)
                        .toString());

        assertThat(apply("--dry-run").all()).contains("bootstrap", "is encrypted", "1 would change");
        assertThat(host.connections()).isPositive();
    }

    @Test
    void managedHostCostsOneConnectionAndOneExec() throws IOException {
        ordinary.put("ssh_key", host.key().toString());
        bootstrap.put("ssh_port", String.valueOf(other.port()));
        assertThat(apply("--confirm").exit()).isZero();
        int connections = host.connections();
        int execs = host.execs();

        assertThat(apply("--confirm").all()).doesNotContain("bootstrap");

        assertThat(host.connections() - connections).isEqualTo(1);
        assertThat(host.execs() - execs).isEqualTo(1);
        assertThat(other.connections()).isZero();
    }

    @Test
    void dryRunGetsInAndTellsModulesTheNextLogin() throws IOException {
        bootstrap.put("ssh_user", Objects.requireNonNull(ordinary.put("ssh_user", "ann")));
        bootstrap.put("sudo", "no");
        write("modules/m/module.yaml", """
                facts: {login: {command: 'echo "$SUIL_LOGIN"'}}
                resources: [{file: %s, content: "next is {{ facts.login }}"}]
                """.formatted(motd));

        Result result = apply("--dry-run");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(result.all()).contains("next is ann", "logged in with deployment.bootstrap");
    }

    @Test
    void applyIsUndoneIfOnlyBootstrapGetsIn() throws IOException {
        Result result = apply("--confirm");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.all()).contains("the host undid them", "logging in works again", "the modules must let");
        assertThat(motd).doesNotExist();
    }

    @Test
    void applyIsKeptWithoutProtection() throws IOException {
        ordinary.put("confirm", "no");

        assertThat(apply("--confirm").exit()).isZero();

        assertThat(motd).hasContent("hello");
    }

    @Test
    void bootstrapDoesNotConfirmAnEarlierApply() throws IOException {
        Path undo = Files.createDirectories(state().resolve("undo.abcdef"));
        Process watcher = new ProcessBuilder("/bin/sh", "-c", "read -r line", undo.toString()).start();
        try {
            Files.writeString(undo.resolve("watcher"), watcher.pid() + "\n");

            assertThat(apply("--confirm").all()).contains("the last apply is not confirmed");

            assertThat(undo).exists();
        } finally {
            watcher.destroy();
        }
    }

    @ParameterizedTest
    @CsvSource({"true,has changed", "false,is not known"})
    void hostKeyErrorIsFinal(boolean known, String message) throws IOException {
        ordinary.put("ssh_port", String.valueOf(other.port()));
        bootstrap.put("ssh_port", String.valueOf(host.port()));
        if (known) {
            know(host, "[127.0.0.1]:" + host.port() + ",[127.0.0.1]:" + other.port());
        }

        assertThat(apply("--dry-run").all()).contains(message);

        assertThat(host.connections()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[127.0.0.1]:CLOSED", "127.0.0.1", "[127.0.0.1]:2200", "a.example.com,[127.0.0.1]:2200"})
    void keyThatIsKnownOnAnyPortIsRequired(String name) throws IOException {
        String known = name.replace("CLOSED", closeOrdinaryPort());
        bootstrap.put("ssh_accept_unknown_hosts", "yes");
        bootstrap.put("ssh_known_hosts_file", scratch.resolve("empty").toString());

        know(other, known);
        assertThat(apply("--dry-run").all()).contains("has changed");
        assertThat(host.execs()).isZero();
        assertThat(scratch.resolve("empty")).doesNotExist();

        know(host, known);
        bootstrap.put("ssh_accept_unknown_hosts", "no");
        Result result = apply("--dry-run");
        assertThat(result.exit()).as(result.all()).isZero();
    }

    @Test
    void pinnedKeyIsRequiredEvenIfBootstrapPinsAnother() throws IOException {
        ordinary.put("ssh_host_key", key(other));
        bootstrap.put("ssh_host_key", key(host));
        closeOrdinaryPort();

        assertThat(apply("--dry-run").all()).contains("is not the one in ssh_host_key");

        assertThat(host.execs()).isZero();
    }

    @Test
    void errorNamesBothLogins() throws IOException {
        closeOrdinaryPort();
        bootstrap.put("ssh_key", scratch.resolve("missing").toString());

        assertThat(apply("--dry-run").all())
                .containsSubsequence("refused the connection", "with deployment.bootstrap:", "missing");
    }

    @Test
    void secretIsCheckedBeforeTheRunAndNeverShown() throws IOException {
        String ageKey = suil.run("keygen").out();
        write("data/recipients.txt", ageKey.replaceAll("(?s).*?(age1\\w+).*", "$1\n"));
        bootstrap.clear();
        bootstrap.put("ssh_password", suil.run("encrypt", PASSWORD).out().strip());
        write("modules/m/module.yaml", """
                resources: [{command: "echo from the' 'provider; exit 1", name: leak, unless: "false"}]
                """);

        assertThat(apply("--confirm").all()).contains("deployment.bootstrap.ssh_password");
        assertThat(host.connections()).isZero();

        suil = suil.with("SUIL_AGE_KEY", ageKey);
        assertThat(apply("--confirm").all()).contains("status 1").doesNotContain(PASSWORD);
        assertThat(suil.run("config", "--all").all()).contains("bootstrap").doesNotContain(PASSWORD);
    }

    @ParameterizedTest
    @CsvSource({
        "confirm,no,bootstrap has no key 'confirm'",
        "bootstrap,{},bootstrap has no key 'bootstrap'",
        "ssh_prot,22,ssh_port",
        "ssh_port,http,deployment.bootstrap.ssh_port"
    })
    void badSettingIsRefused(String key, String value, String message) throws IOException {
        bootstrap.put(key, value);

        assertThat(apply("--dry-run").all()).contains("data/nodes/a.yaml:", message);

        assertThat(host.connections()).isZero();
    }

    /** Moves the ordinary login to a port on which nothing listens, and returns that port. */
    private String closeOrdinaryPort() throws IOException {
        try (EmbeddedNode gone = EmbeddedNode.start()) {
            String port = String.valueOf(gone.port());
            ordinary.put("ssh_port", port);
            bootstrap.put("ssh_port", String.valueOf(host.port()));
            return port;
        }
    }

    private Path state() throws IOException {
        write("data/nodes/a.yaml", node());
        return Path.of(
                suil.run("exec", "--all", "echo \"<$SUIL_NODE_STATE>\"").out().replaceAll("(?s).*<(/.*)>.*", "$1"));
    }

    private void know(EmbeddedNode owner, String name) throws IOException {
        Files.writeString(knownHosts, name + " " + key(owner) + "\n");
    }

    private static String key(EmbeddedNode owner) throws IOException {
        return Files.readString(owner.knownHosts()).strip().split(" ", 2)[1];
    }

    private Result apply(String mode) throws IOException {
        write("data/nodes/a.yaml", node());
        return suil.run("apply", "--all", mode);
    }

    private String node() {
        return "role: r\ndeployment:\n" + lines(ordinary).indent(2) + "  bootstrap:\n"
                + lines(bootstrap).indent(4);
    }

    private static String lines(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + ": " + setting.getValue())
                .collect(Collectors.joining("\n"));
    }

    private void write(String path, String text) throws IOException {
        Path file = suil.folder().resolve(path);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text);
    }
}
