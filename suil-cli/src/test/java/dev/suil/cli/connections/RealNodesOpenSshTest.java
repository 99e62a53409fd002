package dev.suil.cli.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Traffic;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies through {@code connector: openssh}, to a host whose sshd penalises failed logins. */
@Tag(Tier.SUBJECT)
@Tag(Subject.CONNECTIONS)
@Needs(hosts = "web-03@trixie")
final class RealNodesOpenSshTest {

    private static final String HOST = "web-03.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    @TempDir
    private Path temporary;

    private ExampleSite site;

    @BeforeEach
    void cleanHost() {
        nodes.reset(HOST);
        site = ExampleSite.in(scratch, nodes.host(HOST)).file("data/roles/plain.yaml", "modules: [plain]\n");
    }

    @Test
    void lockOutIsUndoneAlthoughASharedConnectionStillWorks() throws Exception {
        Path config = Files.writeString(scratch.resolve("config"), "ControlPath " + scratch.resolve("shared") + "\n");
        node("deploy", "ssh_config_file: " + config);
        String file = "  - {file: /etc/motd, content: hello}\n";
        assertThat(apply(file).exit()).isZero();
        nodes.logCommands(HOST);
        Traffic before = traffic();
        assertThat(apply(file).exit()).isZero();
        assertThat(traffic().since(before)).isEqualTo(new Traffic(1, 1));

        ssh(config, "-M", "-N", "-o", "ControlPersist=600");
        try {
            SuilCommand.Result result = apply("""
                      - {file: /etc/motd, content: changed}
                      - authorized_key: deploy
                        exact: true
                        key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFjqj9JhcuhSu6kUHhwkwfAEfye0lNdHbFX+Sw+7T8QT typo
                    """);
            assertThat(result.all())
                    .contains("the next run cannot log in", "the host undid them", "logging in works again");
        } finally {
            ssh(config, "-O", "exit");
        }
        assertThat(nodes.shell(HOST, "cat /etc/motd")).isEqualTo("hello");
    }

    @Test
    void freshHostGetsANewUserAndPortWithASudoPasswordAndReboots() throws IOException {
        nodes.shell(HOST, "echo deploy:secret | chpasswd; echo 'deploy ALL=(ALL) ALL' >/etc/sudoers.d/deploy");
        String boot = nodes.shell(HOST, "cat /proc/sys/kernel/random/boot_id");
        node("admin", "ssh_port: 2222", "bootstrap: {ssh_user: deploy, ssh_port: 22, sudo_password: secret}");

        SuilCommand.Result result =
                apply("""
                  - {user: admin, shell: /bin/sh}
                  - {authorized_key: admin, key: "%s"}
                  - {file: /etc/sudoers.d/admin, content: "admin ALL=(ALL) NOPASSWD: ALL\\n", mode: "0440"}
                  - {file: /etc/ssh/sshd_config.d/port.conf, content: "Port 2222\\n", notify: [restart ssh, reboot]}
                """.formatted(Files.readString(Path.of(nodes.host(HOST).identityFile() + ".pub"))
                        .strip()));

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(result.all()).contains("logged in with deployment.bootstrap");
        assertThat(nodes.shell(HOST, "cat /proc/sys/kernel/random/boot_id")).isNotEqualTo(boot);
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, true", "false, false"})
    void ctrlCLetsTheRunningOperationFinish(boolean throughJumpHost, boolean envBlocksSignals) throws Exception {
        if (!envBlocksSignals) {
            // as on macOS
            Path env = Files.writeString(
                    Files.createDirectory(scratch.resolve("bin")).resolve("env"), "#!/bin/sh\nexit 1\n");
            assertThat(env.toFile().setExecutable(true)).isTrue();
        }
        Process suil = startHeld(throughJumpHost);
        try {
            // a terminal signals the whole process group
            assertThat(new ProcessBuilder("kill", "-INT", "--", "-" + suil.pid())
                            .start()
                            .waitFor())
                    .isZero();
            RealNodes.await("suil to notice", () -> printed().contains("interrupted") || !suil.isAlive());
            nodes.shell(HOST, "touch /run/go");
            assertThat(suil.waitFor()).as(printed()).isEqualTo(130);
        } finally {
            suil.destroyForcibly();
        }
        assertThat(printed()).doesNotContain("lost");
        assertThat(nodes.shell(HOST, "ls /etc/held-*")).isEqualTo("/etc/held-first");
        assertThat(sshProcesses()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void killedSuilLeavesNoSshAndNoLock(boolean throughJumpHost) throws Exception {
        Process suil = startHeld(throughJumpHost);
        assertThat(sshProcesses()).isNotEmpty();
        suil.destroyForcibly().waitFor();

        RealNodes.await(
                "ssh to end while the operation still runs",
                () -> sshProcesses().isEmpty());
        assertThat(temporary).isEmptyDirectory();
        nodes.shell(HOST, "touch /run/go; flock -w 60 /run/suil/lock true");
    }

    /** Starts an apply in its own process group, and waits until its first operation runs. That waits for /run/go. */
    private Process startHeld(boolean throughJumpHost) throws IOException {
        node(
                "deploy",
                throughJumpHost ? "ssh_proxy_jump: deploy@" + nodes.host(HOST).address() : "");
        site.file("modules/plain/module.yaml", """
                resources:
                  - command: touch /run/held; until [ -e /run/go ]; do sleep 0.1; done; touch /etc/held-first
                    creates: /etc/held-first
                  - {command: touch /run/second, creates: /run/second}
                  - {command: touch /run/third, creates: /run/third}
                  - {file: /etc/held-last, content: last}
                """);
        ProcessBuilder builder = site.suil().process(ExampleSite.applyArguments("--node", HOST));
        builder.command()
                .addAll(
                        0,
                        List.of(
                                "setsid",
                                "env",
                                "--default-signal",
                                "TMPDIR=" + temporary,
                                "PATH=" + scratch.resolve("bin") + ":" + System.getenv("PATH")));
        Process suil = builder.redirectErrorStream(true)
                .redirectOutput(scratch.resolve("printed").toFile())
                .start();
        RealNodes.await(
                "the operation to run",
                () -> !suil.isAlive() || nodes.shell(HOST, "ls /run").contains("held"));
        assertThat(suil.isAlive()).as(printed()).isTrue();
        return suil;
    }

    private String printed() {
        try {
            return Files.readString(scratch.resolve("printed"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Masters, clients and scripts all name a file in the temporary folder. */
    private List<String> sshProcesses() {
        return nodes.outside(HOST, "ps -eww -o args")
                .lines()
                .filter(line -> line.contains(temporary + "/suil-"))
                .toList();
    }

    /** Since OpenSSH 9.8, logins are logged under the name sshd-session. */
    private Traffic traffic() {
        List<String> lines = nodes.shell(HOST, "journalctl --sync; journalctl -o cat -t sshd -t sshd-session")
                .lines()
                .toList();
        return new Traffic(count(lines, "Accepted publickey "), count(lines, "Starting session: "));
    }

    private static int count(List<String> lines, String start) {
        return (int) lines.stream().filter(line -> line.startsWith(start)).count();
    }

    private void node(String user, String... settings) {
        site.node(nodes.host(HOST), "plain", user, "  connector: openssh", "  " + String.join("\n  ", settings));
    }

    private SuilCommand.Result apply(String resources) {
        site.file("modules/plain/module.yaml", "resources:\n" + resources);
        return site.suil().run(ExampleSite.applyArguments("--node", HOST));
    }

    private void ssh(Path config, String... options) throws Exception {
        RealNodes.Host host = nodes.host(HOST);
        List<String> command = new ArrayList<>(List.of("ssh", "-F", config.toString(), "-i", host.identityFile()));
        command.addAll(List.of("-o", "UserKnownHostsFile=" + scratch.resolve("known_hosts")));
        command.addAll(List.of(options));
        command.add("deploy@" + host.address());
        Process ssh = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(ssh.waitFor()).isZero();
    }
}
