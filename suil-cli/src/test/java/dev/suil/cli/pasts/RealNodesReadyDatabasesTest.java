package dev.suil.cli.pasts;

import static org.assertj.core.api.Assertions.assertThat;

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

/** Tests hosts with two database servers, whose clients use the wrong one by default. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PASTS)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = "restic")
final class RealNodesReadyDatabasesTest {

    private static final String BOOKWORM = "web-01.example.com";
    private static final String TRIXIE = "web-03.example.com";
    private static final String BACKUP = "restic: {repository: /srv/backup, password: test, paths: !replace [/opt]}\n";

    private final RealNodes nodes = RealNodes.of(BOOKWORM, TRIXIE);

    @TempDir
    private Path scratch;

    @ParameterizedTest
    @ValueSource(strings = {BOOKWORM, TRIXIE})
    void onlyTheDeclaredClusterIsChangedAndDumped(String host) {
        ExampleSite site = site(host, "postgresql", """
                v=$(ls /etc/postgresql)
                pg_conftool $v main set port 5433 && systemctl restart postgresql@$v-main
                pg_createcluster $v other -p 5432 --start -- -A trust --no-sync
                for port in 5432 5433; do for name in old older; do
                  runuser -u postgres -- psql -p $port -c "CREATE DATABASE $name" -c "\\c $name" -c 'CREATE TABLE t ()'
                done; done
                printf '%s\\n' PGHOST=127.0.0.1 PGHOSTADDR=127.0.0.1 PGPORT=5432 >>/etc/environment
                echo 'Defaults env_keep += "PG*"' >/etc/sudoers.d/pg
                echo "* * $v 127.0.0.1:5432 *" >>/etc/postgresql-common/user_clusters""");
        String role = BACKUP + """
                modules: [postgresql, own, restic]
                postgresql:
                  settings: {port: PORT}
                  databases: {shop: {}, OLD: {absent: yes, remove_data: yes}}
                """;

        site.file("data/roles/server.yaml", role.replace("PORT", "5433").replace("OLD", "old"));
        String plan = dryRun(site).all();
        site.apply("--all");
        assertThat(databases(host, 5432)).isEqualTo("old older");
        assertThat(databases(host, 5433)).isEqualTo("older shop");
        assertThat(plan).containsPattern("present in PostgreSQL \\d+/main");

        site.file("data/roles/server.yaml", role.replace("PORT", "5434").replace("OLD", "older"));
        assertThat(dryRun(site).all()).containsPattern("present in PostgreSQL \\d+/main");
        site.apply("--all");
        assertThat(databases(host, 5432)).isEqualTo("old older");
        assertThat(databases(host, 5434)).isEqualTo("shop");
        assertThat(dump(host, "postgresql")).contains("shop").doesNotContain("old");

        site.file("modules/own/module.yaml", "resources: [{postgresql_database: old, absent: yes, remove_data: yes}]");
        nodes.shell(host, ": >/etc/environment");
        assertThat(site.suil().run(ExampleSite.applyArguments("--all")).all()).contains("set cluster or port");
        nodes.shell(host, ": >/etc/postgresql-common/user_clusters");
        assertThat(dryRun(site).all()).contains("present in PostgreSQL on port 5432");

        // The owner is created in the same run, by a module that names the server in another way.
        site.file("data/roles/server.yaml", role.replace("PORT", "5434") + "  users: {ann: {}}\n")
                .file("modules/own/module.yaml", "resources: [{postgresql_database: wiki, owner: ann, port: 5434}]")
                .apply("--all");
        assertThat(databases(host, 5434)).isEqualTo("shop wiki");
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOKWORM, TRIXIE})
    void onlyTheLoginOfTheMariadbClientConfigurationCounts(String host) {
        ExampleSite site = site(host, "mariadb-server", """
                mariadb-install-db --no-defaults --user=mysql --datadir=/srv/other --skip-test-db
                systemd-run -p Type=notify -p User=mysql mariadbd --no-defaults --datadir=/srv/other --port=3307 \\
                  --bind-address=127.0.0.1 --socket=/srv/other/sock
                old='CREATE DATABASE old; CREATE TABLE old.t (a INT);'
                mariadb -e "$old CREATE USER shop@'192.0.2.1'"
                mariadb -S /srv/other/sock -e "$old GRANT ALL ON *.* TO far@localhost IDENTIFIED BY 'far'"
                printf '%s\\n' [client] host=127.0.0.1 port=3307 user=far password=far >/root/.my.cnf""");
        String role = BACKUP + """
                modules: [mariadb, restic]
                mariadb:
                  users: {shop: {}}
                  databases: {NEW: {}, old: {absent: yes, remove_data: yes}}
                """;

        site.file("data/roles/server.yaml", role.replace("NEW", "shop"));
        String plan = dryRun(site).all();
        site.apply("--all");
        assertThat(nodes.shell(host, "ls /srv/other").lines()).contains("old").doesNotContain("shop");
        assertThat(nodes.shell(host, "mariadb --no-defaults -e 'SHOW DATABASES; SELECT Host FROM mysql.user'")
                        .lines())
                .contains("shop")
                .doesNotContain("old", "192.0.2.1");
        assertThat(plan).contains("present in MariaDB at /run/mysqld/mysqld.sock");
        assertThat(dump(host, "mariadb")).contains("`shop`").doesNotContain("`old`");

        nodes.shell(host, """
                mariadb --no-defaults -e "ALTER USER root@localhost IDENTIFIED BY 'root #1';
                  GRANT ALL ON *.* TO boss@localhost IDENTIFIED BY 'boss #1' WITH GRANT OPTION"
                """);
        for (String user : new String[] {"root", "boss"}) {
            nodes.shell(host, "user=" + user + "\n" + """
                    printf '%s\\n' [client] socket=/srv/other/sock user=$user "password='$user #1'" \\
                      [mysql] table vertical verbose xml force safe-updates database=gone >/root/.my.cnf""");
            site.file("data/roles/server.yaml", role.replace("NEW", "by_" + user))
                    .apply("--all");
            assertThat(dump(host, "mariadb")).contains("`shop`", "`by_" + user + "`");
        }
    }

    private ExampleSite site(String host, String server, String prepare) {
        nodes.reset(host);
        nodes.shell(host, "set -e; cd /; apt-get -q update; apt-get -q -y install restic " + server + "\n" + prepare);
        return ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file("modules.yaml", """
                        modules: {postgresql: {builtin: true}, mariadb: {builtin: true}, restic: {builtin: true}}
                        """)
                .file("modules/own/module.yaml", "resources: []\n")
                .node(nodes.host(host), "server", "deploy");
    }

    private static SuilCommand.Result dryRun(ExampleSite site) {
        return site.suil().run("apply", "--all", "--dry-run");
    }

    private String databases(String host, int port) {
        return nodes.shell(
                host,
                "cd /; runuser -u postgres -- psql -p " + port
                        + " -Atc 'SELECT datname FROM pg_database WHERE oid >= 16384 ORDER BY 1' | xargs");
    }

    /** Makes a backup, and returns the lines of a dump that create databases. */
    private String dump(String host, String name) {
        nodes.shell(host, "HOME=/root restic-backup");
        return nodes.shell(host, "restic-backup dump latest /var/backups/restic/" + name + " | grep '^CREATE DATAB'");
    }
}
