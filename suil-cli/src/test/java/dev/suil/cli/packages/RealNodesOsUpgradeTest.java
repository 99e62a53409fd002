package dev.suil.cli.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a host from Debian 12 to 13, and applies the same data again. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PACKAGES)
@Needs(hosts = "lb-01", packages = RealNodesOsUpgradeTest.PACKAGES, programs = "curl")
final class RealNodesOsUpgradeTest {

    static final String PACKAGES =
            "chrony fail2ban libpam-pwquality logrotate nftables nginx postgresql python3-systemd unattended-upgrades";
    private static final String HOST = "lb-01.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);

    @Test
    void databaseAndSiteKeepWorking(@TempDir Path scratch) {
        nodes.script("base", "trixie");
        nodes.script(("fetch-upgrade bookworm trixie " + PACKAGES).split(" "));
        ExampleSite site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(HOST))
                .file(
                        "modules.yaml",
                        "modules: {base: {builtin: true}, nginx: {builtin: true}, postgresql: {builtin: true}}\n")
                .file("data/roles/server.yaml", """
                        modules: [base, nginx, postgresql]
                        nginx: {sites: {www.example.com: {root: /srv/www}}}
                        postgresql:
                          users: {shop: {password: only for this test}}
                          databases: {shop: {owner: shop}}
                        """)
                .node(nodes.host(HOST), "server", "deploy", "  workspace: test", "  prune: yes");
        nodes.shell(HOST, "mkdir -p /srv/www && echo welcome >/srv/www/index.html");
        site.apply("--all");
        query("CREATE TABLE orders AS SELECT 4711 AS id");

        nodes.shell(HOST, """
                set -e
                sed -i s/bookworm/trixie/ /etc/apt/sources.list
                export DEBIAN_FRONTEND=noninteractive
                apt-get -q update
                apt-get -q -y -o Dpkg::Options::=--force-confold -o Dpkg::Options::=--force-unsafe-io dist-upgrade""");
        nodes.reboot(HOST);
        assertThat(nodes.shell(HOST, "cat /etc/debian_version")).startsWith("13.");

        assertThat(site.apply("--all").all()).contains("keeps using the cluster 15/main");
        assertServes("15.");
        site.apply("--all", "--detailed-exit-code");

        // The steps that the warning names.
        nodes.shell(HOST, """
                set -e
                DEBIAN_FRONTEND=noninteractive apt-get -q -y install postgresql-17
                [ ! -e /etc/postgresql/17/main ] || pg_dropcluster --stop 17 main
                pg_upgradecluster 15 main""");

        assertThat(site.apply("--all").all()).doesNotContain("keeps using");
        assertServes("17.");
        site.apply("--all", "--detailed-exit-code");
    }

    private void assertServes(String version) {
        assertThat(query("SELECT id FROM orders")).isEqualTo("4711");
        assertThat(query("SHOW server_version")).startsWith(version);
        assertThat(nodes.outside(HOST, "curl -sS --noproxy '*' -H 'Host: www.example.com' \"http://$ADDRESS/\""))
                .isEqualTo("welcome");
    }

    /** Logs in over TCP with the password, as an application does. */
    private String query(String sql) {
        return nodes.shell(
                HOST,
                "PGPASSWORD='only for this test' psql -XAt -h 127.0.0.1 -U shop shop -c '" + sql + "' 2>/dev/null");
    }
}
