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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies through {@code connector: openssh}, to a host whose sshd penalises failed logins. */
@Tag(Tier.SUBJECT)
@Tag(Subject.CONNECTIONS)
@Needs(hosts = "web-03@trixie")
final class RealNodesOpenSshTest {

    private static final String HOST = "web-03.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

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
