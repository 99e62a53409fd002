package dev.suil.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that database users and rights that leave the data no longer work. Clients on another host are the judges. */
@Tag(Tier.SUBJECT)
@Tag(Subject.ACCESS)
@Needs(hosts = {"web-01", "web-02"})
final class RealNodesRightsEndTest {

    private static final String SERVER = "web-01.example.com";
    private static final String CLIENT = "web-02.example.com";

    private final RealNodes nodes = RealNodes.of(SERVER, CLIENT);

    @TempDir
    private Path scratch;

    @Test
    void postgresqlRightsEnd() {
        ExampleSite site = site("psql", "postgresql-client-15");
        String role = """
                modules: [postgresql]
                postgresql:
                  allow: [%s]
                  databases: {shop: {}}
                  users:
                    readers: {attributes: [], privileges: {shop: read}}
                """.formatted(nodes.host(CLIENT).address());
        apply(site, role);
        postgres("""
                CREATE TABLE a (); CREATE TABLE b (); CREATE ROLE old LOGIN CREATEDB PASSWORD 'old';
                GRANT SELECT ON b TO old; GRANT CONNECT ON DATABASE shop TO PUBLIC""");
        String given = role + """
                    dba: {password: x, attributes: [login, superuser]}
                    reader: {password: x, privileges: {shop: read}}
                    writer: {password: x, privileges: {shop: write}}
                    member: {password: x, member_of: [readers]}
                    ann: {password: x}
                    bob: {password: x, privileges: {shop: read}}
                    old: {privileges: {shop: write}}
                """;
        apply(site, given);
        for (String user : new String[] {"dba", "reader", "writer", "member", "ann", "bob"}) {
            assertThat(psql(user, "x", user.equals("ann") ? "" : "FROM a"))
                    .as(user)
                    .isEqualTo("yes");
        }
        postgres("""
                GRANT TRUNCATE ON b TO reader; CREATE TABLE notes AS SELECT 'GRANT SELECT ON a TO bob;' AS text;
                CREATE FUNCTION give() RETURNS void LANGUAGE sql AS '
                GRANT SELECT ON a TO bob;
                '""");
        nodes.shell(SERVER, "cd /; runuser -u postgres -- pg_dumpall --clean --if-exists >/root/dump");

        String taken = role + """
                    dba: {password: x}
                    reader: {password: x}
                    writer: {password: x, privileges: {}}
                    member: {password: x}
                    ann: {}
                    old: {}
                """;
        assertThat(apply(site, taken))
                .contains("access ends: attribute superuser", "postgresql_user bob", "gives access");
        for (String user : new String[] {"dba", "reader", "writer", "member"}) {
            assertThat(psql(user, "x", "FROM a")).as(user).contains("permission denied");
        }
        assertThat(psql("ann", "x", "")).contains("authentication failed");
        assertThat(psql("old", "old", "FROM a")).contains("permission denied");
        assertThat(psql("old", "old", "FROM b")).isEqualTo("yes");
        assertThat(psql("reader", "x", "WHERE has_table_privilege('b', 'TRUNCATE') HAVING count(*) = 1"))
                .isEqualTo("yes");
        assertThat(psql("bob", "x", "FROM a")).isEqualTo("yes");

        nodes.shell(
                CLIENT,
                "PGPASSWORD=x setsid -f psql -h " + address()
                        + " -U bob shop -c 'SELECT pg_sleep(999)' >/dev/null 2>&1");
        String sessions = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'bob'";
        RealNodes.await("the session", () -> postgres(sessions).equals("1"));
        apply(site, taken, "--prune");
        assertThat(psql("bob", "x", "")).contains("authentication failed");
        RealNodes.await("the end of the session", () -> postgres(sessions).equals("0"));
        assertThat(apply(site, taken, "--prune", "-v"))
                .contains("nothing to do", "postgresql_user bob", "a closed account");

        nodes.shell(SERVER, "postgresql-restore /root/dump");
        assertThat(apply(site, taken)).doesNotContain("superuser", "membership", "state: privileges");
        for (String user : new String[] {"dba", "reader", "writer", "member"}) {
            assertThat(psql(user, "x", "FROM a")).as(user).contains("permission denied");
        }
        assertThat(psql("ann", "x", "") + psql("bob", "x", "")).doesNotContain("yes");
        assertThat(postgres("SELECT * FROM notes; SELECT length(prosrc) FROM pg_proc WHERE proname = 'give'"))
                .isEqualTo("GRANT SELECT ON a TO bob;\n27");
        assertThat(nodes.shell(SERVER, "cat /var/backups/postgresql-rights.sql"))
                .contains("public.b TO old");

        nodes.shell(SERVER, "cd /; runuser -u postgres -- psql -q </root/dump");
        assertThat(apply(site, taken))
                .contains("does not state: attribute superuser", "membership in readers", "state: privileges in shop");

        apply(site, given.replace("ann: {password: x}", "ann: {password: x, attributes: []}"));
        assertThat(psql("ann", "x", "")).contains("not permitted to log in");
        apply(site, given, "--prune");
        assertThat(psql("ann", "x", "")).contains("not permitted to log in");
        String unlocked = given.replace("ann: {password: x}", "ann: {password: x, attributes: [login]}");
        apply(site, unlocked);
        assertThat(psql("ann", "x", "")).isEqualTo("yes");
        assertThat(psql("bob", "x", "FROM a")).isEqualTo("yes");
        assertThat(apply(site, unlocked.replaceFirst("bob: .*", "bob: {absent: yes}")))
                .doesNotContainIgnoringCase("no longer declared");

        apply(site, "modules: []", "--prune");
        assertThat(nodes.shell(SERVER, "ss -Hltn; pgrep -l postgres; :")).doesNotContain("5432", "postgres");
        assertThat(nodes.shell(SERVER, "ls /var/lib/postgresql/*/main")).contains("base");
        assertThat(apply(site, "modules: []", "--prune")).contains("nothing to do", "postgresql_database shop");
    }

    @Test
    void mariadbRightsEnd() {
        ExampleSite site = site("mariadb", "mariadb-client");
        String client = nodes.host(CLIENT).address();
        String role = """
                modules: [mariadb]
                mariadb:
                  allow: [%s]
                  databases: {shop: {}}
                  users:
                    app: {}
                """.formatted(client);
        apply(site, role);
        root("CREATE TABLE a (n INT); GRANT SELECT ON shop.* TO old@'" + client + "' IDENTIFIED BY 'old'");
        String given = role + """
                    dba: {password: x, privileges: {"*.*": "ALL, GRANT OPTION"}}
                    reader: {password: x, privileges: {shop.*: SELECT}}
                    writer: {password: x, privileges: {shop.*: ALL}}
                    ann: {password: x}
                    bob: {password: x, privileges: {shop.*: SELECT}}
                    old: {privileges: {shop.*: ALL}}
                """;
        apply(site, given);
        for (String user : new String[] {"dba", "reader", "writer", "ann", "bob"}) {
            assertThat(mariadb(user, "x", user.equals("ann") ? "DO 0" : "DO (SELECT 1 FROM shop.a)"))
                    .as(user)
                    .isEqualTo("yes");
        }
        root("GRANT INSERT ON shop.* TO reader@'" + client + "'");
        nodes.shell(SERVER, "mariadb-dump-local --all-databases --routines --events --flush-privileges >/root/dump");

        String taken = role + """
                    dba: {password: x}
                    reader: {password: x}
                    writer: {password: x, privileges: {}}
                    ann: {}
                    old: {}
                """;
        assertThat(apply(site, taken)).contains("access ends: privileges on *.*", "mariadb_user bob@", "gives access");
        for (String user : new String[] {"dba", "reader", "writer"}) {
            assertThat(mariadb(user, "x", "SELECT * FROM shop.a")).as(user).contains("SELECT command denied");
        }
        assertThat(mariadb("ann", "x", "DO 0")).contains("Access denied");
        assertThat(mariadb("ann", "", "DO 0")).contains("Access denied");
        assertThat(mariadb("old", "old", "SELECT * FROM shop.a")).isEqualTo("yes");
        assertThat(mariadb("old", "old", "DELETE FROM shop.a")).contains("DELETE command denied");
        assertThat(mariadb("reader", "x", "INSERT INTO shop.a VALUES (1)")).isEqualTo("yes");

        nodes.shell(
                CLIENT, "MYSQL_PWD=x setsid -f mariadb -h " + address() + " -u bob -e 'DO SLEEP(999)' >/dev/null 2>&1");
        String sessions = "SELECT count(*) FROM information_schema.processlist WHERE user = 'bob'";
        RealNodes.await("the session", () -> root(sessions).equals("1"));
        apply(site, taken, "--prune");
        assertThat(mariadb("bob", "x", "DO 0")).contains("Access denied");
        RealNodes.await("the end of the session", () -> root(sessions).equals("0"));
        assertThat(apply(site, taken, "--prune", "-v"))
                .contains("nothing to do", "mariadb_user bob@", "a closed account");

        nodes.shell(SERVER, "mariadb-restore /root/dump");
        assertThat(root("SELECT count(*) FROM a")).isEqualTo("0");
        for (String user : new String[] {"dba", "reader", "writer"}) {
            assertThat(mariadb(user, "x", "SELECT * FROM shop.a")).as(user).contains("SELECT command denied");
        }
        assertThat(mariadb("ann", "x", "DO 0") + mariadb("bob", "x", "DO 0")).doesNotContain("yes");
        assertThat(nodes.shell(SERVER, "cat /var/backups/mariadb-rights.sql")).contains("'bob'");

        nodes.shell(SERVER, "mariadb </root/dump");
        assertThat(apply(site, taken)).contains("does not state: privileges on *.*", "does not state: password");

        apply(site, given);
        assertThat(mariadb("bob", "x", "DO (SELECT 1 FROM shop.a)")).isEqualTo("yes");
        assertThat(apply(site, given.replaceFirst("bob: .*", "bob: {absent: yes}")))
                .doesNotContainIgnoringCase("no longer declared");

        apply(site, "modules: []", "--prune");
        assertThat(nodes.shell(SERVER, "ss -Hltn; pgrep -l mariadb; :")).doesNotContain("3306", "mariadb");
        assertThat(nodes.shell(SERVER, "ls /var/lib/mysql/shop")).contains("a.ibd");
        assertThat(apply(site, "modules: []", "--prune")).contains("nothing to do", "mariadb_database shop");
    }

    private ExampleSite site(String program, String client) {
        nodes.reset(SERVER);
        nodes.shell(
                CLIENT, "command -v " + program + " || { apt-get -q update; apt-get -q -y install " + client + "; }");
        return ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(SERVER))
                .file("modules.yaml", "modules: {postgresql: {builtin: true}, mariadb: {builtin: true}}\n")
                .node(nodes.host(SERVER), "server", "deploy", "  workspace: ours", "  prune: no", "  adopt_access: no");
    }

    private static String apply(ExampleSite site, String role, String... more) {
        return site.file("data/roles/server.yaml", role)
                .apply(Stream.concat(Stream.of("--all"), Stream.of(more)).toArray(String[]::new))
                .all()
                .replaceAll("\\s+", " ");
    }

    private String address() {
        return nodes.host(SERVER).address();
    }

    private String postgres(String sql) {
        return nodes.shell(SERVER, "cd /; runuser -u postgres -- psql -XqAt shop -c \"" + sql + "\"");
    }

    private String root(String sql) {
        return nodes.shell(SERVER, "mariadb -BN shop -e \"" + sql + "\"");
    }

    /** Returns {@code yes} if the query works, and otherwise the error. */
    private String psql(String user, String password, String from) {
        return nodes.shell(
                CLIENT,
                "LC_ALL=C PGPASSWORD=%s psql -XqAt -h %s -U %s shop -c \"SELECT 'yes' FROM (SELECT count(*) %s) AS one\" 2>&1; :"
                        .formatted(password, address(), user, from));
    }

    /** Returns {@code yes} if the statement works, and otherwise the error. */
    private String mariadb(String user, String password, String sql) {
        return nodes.shell(
                CLIENT,
                "MYSQL_PWD=%s mariadb -BN -h %s -u %s -e '%s' 2>&1 >/dev/null && echo yes; :"
                        .formatted(password, address(), user, sql));
    }
}
