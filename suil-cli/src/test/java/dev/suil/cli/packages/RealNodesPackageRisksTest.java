package dev.suil.cli.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes that would take away what works: a wrong or conflicting package, another database version, another home. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PACKAGES)
@Needs(
        hosts = {"lb-01", "web-03@trixie"},
        packages = {Debs.READY, "systemd-timesyncd@trixie"})
final class RealNodesPackageRisksTest {

    private static final String DEBIAN_12 = "lb-01.example.com";
    private static final String DEBIAN_13 = "web-03.example.com";
    private static final String MODULE = "modules/own/module.yaml";
    private static final String ROLE = "data/roles/server.yaml";

    private final RealNodes nodes = RealNodes.of(DEBIAN_12, DEBIAN_13);

    @TempDir
    private Path scratch;

    @Test
    void misspeltPackageFailsBeforeAnyChangeUnlessACommandCanBringIt() {
        ExampleSite site = site(DEBIAN_13)
                .file(MODULE, "resources: [{package: tree}, {file: /etc/note, content: a}, {package: nginx-lite}]\n");

        SuilCommand.Result result = site.suil().line("suil apply --all --confirm");

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).contains("would fail", "has nginx-lite");
        assertThat(nodes.shell(DEBIAN_13, "ls /etc/note /usr/bin/tree 2>/dev/null || :"))
                .isEmpty();
        site.file(MODULE, "resources: [{command: touch /a, creates: /a}, {package: nginx-lite}]\n")
                .apply("--all", "--dry-run");
    }

    @Test
    void packageIsNotRefusedWhileTheRepositoryIsDownOrBeforeItsRepositoryIsAdded() {
        ExampleSite site = site(DEBIAN_13).file(MODULE, """
                resources:
                  - {file: /etc/apt/sources.list.d/own.list, content: "deb [trusted=yes] file:/srv/own ./"}
                  - package: nginx-lite
                """);
        assertThat(site.apply("--all", "--dry-run").all()).contains("nginx-lite");

        nodes.shell(DEBIAN_13, "echo 'deb http://127.0.0.1:9/debian trixie main' >/etc/apt/sources.list.d/down.list");
        site.file(MODULE, "resources: [{package: nginx-lite}]\n");

        assertThat(site.apply("--all", "--dry-run").all()).contains("if a newer package index has it");
    }

    @Test
    void misspeltReplacementLeavesTheWebServerRunning() {
        ExampleSite site = site(DEBIAN_12).file(MODULE, "resources: [{package: nginx-light}]\n");
        site.apply("--all");
        site.file(MODULE, "resources: [{package: nginx-lite}]\n");

        for (String line : List.of("suil apply --all --prune --dry-run", "suil apply --all --prune --confirm")) {
            SuilCommand.Result result = site.suil().line(line);
            assertThat(result.exit()).as(result.all()).isEqualTo(1);
            assertThat(result.all()).contains("would fail", "has nginx-lite");
        }
        assertThat(nodes.shell(DEBIAN_12, "systemctl is-active nginx")).isEqualTo("active");
    }

    @Test
    void runWithNothingToDoIsOneExecWithoutApt() {
        ExampleSite site = site(DEBIAN_12).file(MODULE, "resources: [{package: [tree, sudo]}]\n");
        site.apply("--all");
        nodes.logCommands(DEBIAN_12);
        nodes.shell(DEBIAN_12, "printf '#!/bin/sh\\ntouch /called\\n' >/usr/bin/apt-get");
        RealNodes.Traffic before = nodes.traffic(DEBIAN_12);

        site.apply("--all", "--detailed-exit-code");

        assertThat(nodes.shell(DEBIAN_12, "ls /")).doesNotContain("called");
        assertThat(nodes.traffic(DEBIAN_12).since(before)).isEqualTo(new RealNodes.Traffic(1, 1));
    }

    @Test
    void planNamesADisplacedPackageAtTheInstallationAndAtThePruning() {
        ExampleSite site = site(DEBIAN_13).file(MODULE, "resources: [{package: [tree, chrony]}]\n");
        nodes.shell(DEBIAN_13, "apt-get -q -y install systemd-timesyncd");

        assertThat(site.apply("--all", "--dry-run").all()).contains("removes other packages: systemd-timesyncd");
        site.apply("--all");

        site.file(MODULE, "resources: [{package: chrony}]\n");
        assertThat(site.apply("--all", "--prune").all()).contains("tree").doesNotContain("timesyncd");
        site.file(MODULE, "resources: []\n");
        assertThat(site.apply("--all", "--prune").all())
                .contains("unless you declare them: systemd-timesyncd")
                .doesNotContain("cannot be installed again");
    }

    @Test
    void pruningAPackageThatNoRepositoryHasIsARisk() {
        ExampleSite site = site(DEBIAN_13).file(MODULE, "resources: [{package: tree}]\n");
        site.apply("--all");
        nodes.shell(DEBIAN_13, "sed -i '/ trixie main/d' /etc/apt/sources.list && apt-get -q update");

        site.file(MODULE, "resources: []\n");

        assertThat(site.apply("--all", "--prune", "--dry-run").all()).contains("cannot be installed again: tree");
    }

    @Test
    void userLogsInAfterGettingAnotherHome() {
        String key = nodes.outside(DEBIAN_13, "cat " + nodes.host(DEBIAN_13).identityFile() + ".pub");
        // The comment leaves the files of the old home behind.
        String module = "resources: [{user: ci%s}, {authorized_key: ci, key: '" + key + "'}] # not a typo: home\n";
        ExampleSite site = site(DEBIAN_13);
        site.file(MODULE, module.formatted("")).apply("--all");

        site.file(MODULE, module.formatted(", home: /var/lib/ci")).apply("--all");

        assertThat(nodes.outside(DEBIAN_13, "ssh -F \"$SSH_CONFIG\" -l ci \"$NODE\" pwd"))
                .isEqualTo("/var/lib/ci");

        // usermod refuses a user who has a process.
        RealNodes.await(
                "the end of the session",
                () -> nodes.shell(DEBIAN_13, "pkill -u ci || echo none").equals("none"));
        site.file(MODULE, module.formatted(", home: /srv/ci, create_home: no")).apply("--all");
        site.file(MODULE, module.formatted(", home: /var/tmp/ci"));
        assertThat(site.suil().line("suil apply --all --confirm").all()).contains("before the user");
        assertThat(nodes.outside(DEBIAN_13, "ssh -F \"$SSH_CONFIG\" -l ci \"$NODE\" pwd"))
                .isEqualTo("/srv/ci");
    }

    @Test
    void databaseStaysInItsClusterWhenTheVersionChanges() {
        String role = "modules: [postgresql]\npostgresql: {databases: {shop: {}}%s}\n";
        ExampleSite site = site(DEBIAN_12).file("modules.yaml", "modules: {postgresql: {builtin: true}}\n");
        site.file(ROLE, role.formatted("")).apply("--all");

        site.file(ROLE, role.formatted(", version: 17"));

        assertThat(site.apply("--all", "--prune").all()).contains("keeps using the cluster 15/main");
        assertThat(nodes.shell(DEBIAN_12, "cd /; runuser -u postgres -- psql -At shop -c 'SHOW server_version'"))
                .startsWith("15.");
    }

    private ExampleSite site(String host) {
        nodes.reset(host);
        return ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file(ROLE, "modules: [own]\n")
                .node(nodes.host(host), "server", "deploy", "  workspace: test");
    }
}
