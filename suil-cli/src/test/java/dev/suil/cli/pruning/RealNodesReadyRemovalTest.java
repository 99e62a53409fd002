package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes the modules sshd, firewall and restic out of a role, with pruning. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = Debs.READY)
final class RealNodesReadyRemovalTest {

    private static final String ROLE = "data/roles/server.yaml";
    private static final String BACKUP =
            "restic: {repository: /srv/backup, password: only for this test, paths: !replace [/opt]}\n";

    @ParameterizedTest
    @ValueSource(strings = {"web-01.example.com", "web-03.example.com"})
    void accessStaysAsNarrowAndBackupsStayReadable(String host, @TempDir Path scratch) {
        RealNodes nodes = RealNodes.of(host);
        nodes.reset(host);
        nodes.shell(host, """
                set -e
                systemctl disable --now ssh && systemctl enable --now ssh.socket
                apt-get -q update && apt-get -q -y install restic""");
        ExampleSite site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file("modules.yaml", """
                        modules: {sshd: {builtin: true}, firewall: {builtin: true}, restic: {builtin: true}}
                        """)
                .file(ROLE, BACKUP + """
                        modules: [sshd, firewall, restic]
                        sshd: {port: 2222}
                        firewall: {open: {debug: {ports: 8081}, web: {ports: 8080}}}
                        """)
                .node(nodes.host(host), "server", "deploy", "  workspace: test\n  ssh_port: 2222");
        site.apply("--all", "--set", "deployment.bootstrap.ssh_port=22");
        nodes.shell(host, "restic-backup");
        String ssh = "ssh -F \"$SSH_CONFIG\" -o ConnectTimeout=2 -p %d -l %s \"$NODE\" id -un || true";
        assertThat(nodes.outside(host, ssh.formatted(8081, "deploy"))).contains("refused");

        site.file(ROLE, BACKUP + """
                modules: [sshd, firewall, restic]
                sshd: {port: 2222}
                firewall: {open: {web: {ports: 8080}}}
                """);
        assertThat(site.apply("--all").all()).doesNotContainIgnoringCase("no longer declared");
        assertThat(site.apply("--all", "--detailed-exit-code").all()).doesNotContain("debug");
        assertThat(nodes.outside(host, ssh.formatted(8081, "deploy"))).contains("timed out");

        site.file(ROLE, "modules: []\n");
        String listed = site.apply("--all").all();
        assertThat(nodes.outside(host, ssh.formatted(8080, "deploy"))).contains("refused");
        String pruned = site.apply("--all", "--prune").all();
        assertThat(nodes.shell(host, "systemctl list-timers --all")).doesNotContain("restic");
        // The nodes script would wait for port 22.
        site.file("modules/own/module.yaml", "resources: [{file: /etc/boot, content: again, notify: reboot}]\n")
                .file(ROLE, "modules: [own]\n")
                .apply("--all");

        assertThat(nodes.outside(host, ssh.formatted(2222, "deploy")))
                .as(pruned)
                .isEqualTo("deploy");
        assertThat(nodes.outside(host, ssh.formatted(2222, "root"))).contains("Permission denied");
        assertThat(nodes.outside(host, ssh.formatted(8080, "deploy"))).contains("timed out");
        assertThat(nodes.shell(host, "systemctl list-timers --all")).doesNotContain("restic");
        assertThat(nodes.shell(host, "set -a; . /etc/restic/environment; restic snapshots"))
                .contains("1 snapshots");
        String[] kept = {"/etc/ssh/sshd_config", "firewall default", "/etc/restic/environment"};
        assertThat(listed).contains(kept);
        assertThat(site.apply("--all", "--prune", "--detailed-exit-code", "-v").all())
                .contains(kept);
    }
}
