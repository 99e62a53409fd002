package dev.suil.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Host;
import dev.suil.cli.testing.SuilCommand.Result;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a fresh server from root on port 22 to an administrator on another port. {@code ssh} judges who gets in. */
@Tag(Tier.SUBJECT)
@Tag(Subject.ACCESS)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = Debs.READY)
final class RealNodesReadyBootstrapTest {

    private static final String BOOKWORM = "web-01.example.com";
    private static final String TRIXIE = "web-03.example.com";
    private static final String WRONG_KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B";
    private static final String FRESH = "  bootstrap: {ssh_user: root, ssh_port: 22}";

    private final RealNodes nodes = RealNodes.of(BOOKWORM, TRIXIE);

    @TempDir
    private Path scratch;

    @Test
    void wrongKeyIsUndoneAndSavedPlanMovesTheLogin() throws IOException {
        Host host = nodes.host(BOOKWORM);
        ExampleSite site = fresh(host, "");
        assertWrongKeyIsUndone(host, site);

        role(site, "users, sshd, firewall", key(host), 2222);
        Result plan = site.suil().run("apply", "--all", "--dry-run", "--diff", "full", "--out", "plan.json");
        assertThat(plan.all())
                .contains("PermitRootLogin no", "logged in with deployment.bootstrap, as root on port 22")
                .doesNotContain("suil does not log in");
        site.apply("--plan", "plan.json");
        assertOnlyLogin(host, 2222);

        RealNodes.Traffic before = nodes.traffic(BOOKWORM);
        assertThat(site.apply("--all", "--detailed-exit-code").all()).doesNotContain("bootstrap");
        assertThat(nodes.traffic(BOOKWORM).since(before)).isEqualTo(new RealNodes.Traffic(1, 1));

        assertPortChangeNeedsBothSettings(host, site);
    }

    @Test
    void hostWithASocketRebootsOnlyAfterTheNewLoginWorks() throws IOException {
        Host host = nodes.host(TRIXIE);
        ExampleSite site = fresh(host, "systemctl disable --now ssh && systemctl enable --now ssh.socket");
        assertWrongKeyIsUndone(host, site);
        assertThat(nodes.shell(TRIXIE, "touch /run/same-boot; systemctl is-active ssh.socket"))
                .isEqualTo("active");

        site.file("modules/own/module.yaml", "resources: [{file: /etc/early, content: x, notify: reboot}]\n");
        role(site, "own, firewall, users, sshd", key(host), 2222);
        // Later runs must ask for this type of key on the new port too.
        String hostKey = nodes.shell(TRIXIE, "cat /etc/ssh/ssh_host_ecdsa_key.pub");
        Path knownHosts = scratch.resolve("known_hosts");
        String all = Files.readString(knownHosts);
        Files.writeString(knownHosts, host.address() + " " + hostKey + "\n");
        site.apply("--all");

        assertThat(nodes.shell(TRIXIE, "ls /run")).doesNotContain("same-boot");
        site.apply("--all", "--detailed-exit-code");
        Files.writeString(knownHosts, all);
        assertOnlyLogin(host, 2222);
    }

    @Test
    void userWhoCannotUseSudoYetHasNotGotIn() throws IOException {
        Host host = nodes.host(BOOKWORM);
        ExampleSite site = fresh(host, "useradd -m ann && cp -r /root/.ssh ~ann && chown -R ann ~ann");
        role(site, "users", key(host), 22).node(host, "server", "ann", FRESH);

        site.apply("--all");

        assertThat(ssh(host, "ann", 22)).isEqualTo("root");
    }

    private void assertWrongKeyIsUndone(Host host, ExampleSite site) {
        role(site, "users, sshd, firewall", WRONG_KEY, 2222);

        assertThat(failedApply(site))
                .contains("the host undid them", "logging in works again", "let ann log in on port 2222");

        assertThat(ssh(host, "root", 22)).isEqualTo("root");
        assertThat(ssh(host, "root", 2222)).contains("Connection refused");
    }

    private void assertPortChangeNeedsBothSettings(Host host, ExampleSite site) throws IOException {
        role(site, "users, sshd, firewall", key(host), 2223);
        assertThat(failedApply(site))
                .contains("set deployment.ssh_port to 2223 and deployment.bootstrap.ssh_port to 2222")
                .contains("logging in works again");
        assertOnlyLogin(host, 2222);

        site.node(host, "server", "ann", "  ssh_port: 2223");
        assertThat(failedApply(site)).contains("set the old one in deployment.bootstrap");

        // The key is known only for the old port, so suil must save it for the new one.
        String hostKey = nodes.shell(host.name(), "cat /etc/ssh/ssh_host_ecdsa_key.pub");
        Files.writeString(scratch.resolve("known_hosts"), "[" + host.address() + "]:2222 " + hostKey + "\n");
        site.apply("--all", "--set", "deployment.bootstrap.ssh_port=2222");
        assertOnlyLogin(host, 2223);
        assertThat(ssh(host, "ann", 2222)).contains("timed out");
    }

    private void assertOnlyLogin(Host host, int port) {
        assertThat(ssh(host, "ann", port)).isEqualTo("root");
        assertThat(ssh(host, "root", port)).contains("Permission denied");
        assertThat(ssh(host, "root", 22)).contains("timed out");
    }

    private ExampleSite fresh(Host host, String prepare) {
        nodes.reset(host.name());
        nodes.shell(host.name(), "set -e\n" + prepare);
        return ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, host)
                .file("modules.yaml", """
                        modules: {users: {builtin: true}, sshd: {builtin: true}, firewall: {builtin: true}}
                        """)
                .node(host, "server", "ann", "  ssh_port: 2222", FRESH);
    }

    private static ExampleSite role(ExampleSite site, String modules, String key, int port) {
        return site.file(
                "data/roles/server.yaml",
                """
                modules: [%s]
                users: {accounts: {ann: {sudo: yes, keys: ['%s']}}}
                """.formatted(modules, key) + (modules.contains("sshd") ? "sshd: {port: " + port + "}\n" : ""));
    }

    private static String key(Host host) throws IOException {
        return Files.readString(Path.of(host.identityFile() + ".pub")).strip();
    }

    private static String failedApply(ExampleSite site) {
        Result result = site.suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        return result.all();
    }

    /** Who the user can become with sudo, or the error of ssh. */
    private String ssh(Host host, String user, int port) {
        return nodes.outside(
                host.name(), """
                ssh -F /dev/null -i %s -o UserKnownHostsFile=%s -o UpdateHostKeys=no -o BatchMode=yes \
                -o ConnectTimeout=3 -p %d "%s@$ADDRESS" 'sudo -n id -un 2>/dev/null' || true
                """.formatted(host.identityFile(), scratch.resolve("known_hosts"), port, user));
    }
}
