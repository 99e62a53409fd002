package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** 0.5.0 sets up a data host whose backup and Redis do not work, and this version repairs it while it runs. */
@Tag(Tier.SUBJECT)
@Tag(Subject.RELEASES)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        programs = {"git", "mvn"},
        packages = Debs.READY)
final class RealNodesReadyUpgradeTest {

    private static final String PROCESSES =
            "systemctl show -p Id,MainPID redis-server mariadb 'postgresql@*' prometheus prometheus-node-exporter";

    @ParameterizedTest
    @ValueSource(strings = {"web-01.example.com", "web-03.example.com"})
    void upgradeRestartsNothingAndRunsNoDumpOfTheUser(String host, @TempDir Path scratch) {
        RealNodes nodes = RealNodes.of(host);
        nodes.shell(
                host, "apt-get -qy install redis-server && install -d -o redis /srv/redis && rm -f /var/lib/redis/*");
        ExampleSite site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file("data/common.yaml", "{edition: 2, lookups: workspace}\n")
                .node(nodes.host(host), "server", "deploy");
        String key = site.suil().run("keygen").out();
        site.file("data/recipients.txt", key.replaceAll("(?s).*?(age1\\w+).*", "$1\n"))
                .file(".env", "SUIL_AGE_KEY=" + key.replaceAll("(?s).*(AGE-SECRET-KEY-\\w+).*", "$1\n"))
                .file("data/roles/server.yaml", """
                        modules: [postgresql, mariadb, redis, restic, prometheus]
                        redis: {settings: {dir: /srv/redis}}
                        postgresql:
                          settings:
                            primary_conninfo: %s
                        mariadb:
                          settings:
                            wsrep_sst_auth: %<s
                        restic:
                          repository: /var/backup
                          password: test
                          dumps: {own: "echo 'it ran' >>/root/ran\\n"}
                        """.formatted(
                        site.suil().run("encrypt", "password=Sesame").out().strip()));
        SuilCommand.Result released = BuiltSuil.of("153c214c").run(site.suil(), ExampleSite.applyArguments("--all"));
        assertThat(released.exit()).as(released.all()).isZero();
        String readable = "cd /; runuser -u nobody -- grep -rsl Sesame /etc || :";
        assertThat(nodes.shell(host, readable).lines()).hasSize(2);
        assertThat(nodes.shell(host, "redis-cli set color green; redis-cli save"))
                .contains("ERR");
        String processes = nodes.shell(host, PROCESSES);

        site.apply("--all");

        assertThat(nodes.shell(host, PROCESSES)).isEqualTo(processes);
        assertThat(nodes.shell(host, readable + "; ls /root")).isEmpty();
        assertThat(site.apply("--all", "--detailed-exit-code").all()).doesNotContain("warning");
        RealNodes.await("a snapshot", () -> nodes.shell(host, "ls /srv/redis").equals("dump.rdb"));
        assertThat(nodes.shell(host, "systemctl start restic-backup && redis-cli set size 7"))
                .isEqualTo("OK");
        nodes.reboot(host);
        assertThat(nodes.shell(host, "redis-cli get color; redis-cli save").lines())
                .containsExactly("green", "OK");
        site.apply("--all", "--detailed-exit-code");
    }
}
