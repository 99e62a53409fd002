package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that MariaDB's views, triggers, routines and events outlive the account that made them. Its client judges. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
@Needs(hosts = {"web-01", "web-02"})
final class RealNodesDefinersTest {

    private static final String SERVER = "web-01.example.com";
    private static final String CLIENT = "web-02.example.com";
    private static final String SHOP = "shop: {password: x, privileges: {shop.*: ALL}}";
    private static final String USE = "INSERT INTO t VALUES (f()); SELECT * FROM v";
    private static final List<String> OBJECTS = List.of(
            "VIEW v AS SELECT * FROM t",
            "TRIGGER tr AFTER INSERT ON t FOR EACH ROW INSERT INTO log VALUES (1)",
            "FUNCTION f() RETURNS INT DETERMINISTIC RETURN (SELECT count(*) FROM log)",
            "EVENT e ON SCHEDULE EVERY 1 SECOND DO INSERT INTO log VALUES (2)");

    private final RealNodes nodes = RealNodes.of(SERVER, CLIENT);
    private final String address = nodes.host(CLIENT).address();
    private final String network = address.replaceFirst("\\d+$", "0/24");
    private ExampleSite site;

    @BeforeEach
    void server(@TempDir Path scratch) {
        nodes.resetWith("mariadb-server", SERVER, CLIENT);
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(SERVER))
                .file("modules.yaml", "modules: {mariadb: {builtin: true}}\n")
                .node(nodes.host(SERVER), "server", "deploy", "  workspace: ours");
    }

    @Test
    void oldAddressIsLockedUntilItDefinesNothing() {
        migrated("from: " + address, SHOP);

        assertThat(apply("from: 192.0.2.1", SHOP)).contains("locked, because it defines event shop.e, function shop.f");
        assertThat(remote("shop", "x", "DO 0")).contains("Access denied");
        assertThat(local("shop", "x", USE)).isEqualTo("yes");
        root("SET GLOBAL event_scheduler = 1");
        RealNodes.await(
                "the event", () -> !root("SELECT 1 FROM log WHERE n = 2").isEmpty());
        root("SET GLOBAL event_scheduler = 0");

        String changed = SHOP.replace("password: x", "password: y");
        assertThat(apply("from: 192.0.2.2", changed)).doesNotContain("shop@" + address);
        assertThat(remote("shop", "y", "DO 0")).contains("Access denied");
        assertThat(accounts()).contains(address, "192.0.2.2").doesNotContain("192.0.2.1");

        apply("allow: [" + address + "]", changed);
        assertThat(remote("shop", "y", USE)).isEqualTo("yes");

        apply("allow: !append []", changed);
        root("DROP VIEW v; DROP TRIGGER tr; DROP FUNCTION f; DROP EVENT e");
        for (String object : OBJECTS) {
            root("CREATE DEFINER = shop@'" + address + "' " + object);
            assertThat(run("--dry-run")).as(object).contains("nothing to do");
            root("DROP " + object.replaceFirst("(\\w+ \\w+).*", "$1"));
        }
        apply("allow: !append []", changed);
        assertThat(accounts()).doesNotContain(address);
    }

    @Test
    void addressInADeclaredNetworkStaysOpenAndManaged() {
        String both = "shop: {password: x, privileges: {shop.*: ALL, other.*: SELECT}}";
        String allow = "allow: [" + network + "]";
        migrated("allow: [" + address + "]", both);
        root("CREATE DATABASE other; CREATE TABLE other.t (n INT)");

        apply(allow, both);
        assertThat(remote("shop", "x", USE + "; SELECT * FROM other.t")).isEqualTo("yes");
        assertThat(accounts()).contains(address);

        String changed = SHOP.replace("password: x", "password: y");
        apply(allow, changed);
        assertThat(remote("shop", "x", "DO 0")).contains("Access denied");
        assertThat(remote("shop", "y", USE)).isEqualTo("yes");
        assertThat(remote("shop", "y", "SELECT * FROM other.t")).contains("denied");

        apply("allow: [192.0.2.1]", changed);
        assertThat(remote("shop", "y", "DO 0")).contains("Access denied");
        apply(allow, changed);
        assertThat(remote("shop", "y", USE)).isEqualTo("yes");

        assertThat(apply(allow, "shop: {password: y}")).contains("loses rights, but still defines");
        assertThat(remote("shop", "y", "SELECT * FROM t")).contains("denied");
        apply(allow, changed);
        apply(allow, "", "--prune");
        assertThat(remote("shop", "y", "DO 0")).contains("Access denied");

        root("DROP DATABASE shop");
        assertThat(apply(allow, changed)).contains("- mariadb_user shop@" + address + " user: present");
        assertThat(accounts()).doesNotContain(address);
        assertThat(remote("shop", "y", "DO 0")).isEqualTo("yes");
    }

    @Test
    void nameOfADeclaredAddressStaysOpenAndManaged() {
        String resolving = "settings: {skip-name-resolve: off}, allow: [%s]";
        apply(resolving.formatted(address), SHOP);
        root("GRANT ALL ON shop.* TO shop@'" + CLIENT + "' IDENTIFIED BY 'x'; CREATE USER shop@'unused.test'");
        assertThat(remote("shop", "x", "CREATE TABLE t (n INT); CREATE VIEW v AS SELECT * FROM t"))
                .isEqualTo("yes");

        String changed = SHOP.replace("password: x", "password: y");
        apply(resolving.formatted(address), changed);
        assertThat(remote("shop", "y", "SELECT * FROM v")).isEqualTo("yes");
        assertThat(remote("shop", "x", "DO 0")).contains("Access denied");
        assertThat(accounts()).doesNotContain("unused.test");

        assertThat(withoutTheName()).contains("nothing to do", CLIENT + " does not resolve");
        assertThat(remote("shop", "y", "SELECT * FROM v")).isEqualTo("yes");

        assertThat(apply(resolving.formatted("192.0.2.1"), changed)).contains("locked, because it defines view shop.v");
        assertThat(remote("shop", "y", "DO 0")).contains("Access denied");
        assertThat(local("shop", "y", "SELECT * FROM v")).isEqualTo("yes");
        assertThat(withoutTheName()).contains("nothing to do").doesNotContain("does not resolve");

        apply(resolving.formatted(network), changed);
        assertThat(remote("shop", "y", "SELECT * FROM v")).isEqualTo("yes");

        root("DROP VIEW v");
        assertThat(withoutTheName()).doesNotContain("does not resolve");
        assertThat(accounts()).doesNotContain(CLIENT);
    }

    @Test
    void unknownNameIsLockedIfTheServerResolvesNoNames() {
        apply("allow: !append []", SHOP);
        root("CREATE USER shop@'gone.test'; CREATE DEFINER = shop@'gone.test' VIEW v AS SELECT 1");

        assertThat(apply("allow: !append []", SHOP)).contains("locked").doesNotContain("does not resolve");
    }

    /** Applies while the server cannot resolve the name of the client. */
    private String withoutTheName() {
        nodes.shell(SERVER, "cp /etc/hosts /root/hosts && grep -v web-02 /root/hosts >/etc/hosts");
        try {
            return run();
        } finally {
            nodes.shell(SERVER, "cat /root/hosts >/etc/hosts");
        }
    }

    @Test
    void lockedNetworkLendsNoRightThatTheDataTookAway() {
        String both = "shop: {password: x, privileges: {shop.*: ALL, other.*: SELECT}}";
        migrated("allow: [" + network + "]", both);
        root("CREATE DATABASE other; CREATE TABLE other.t (n INT)");

        assertThat(apply("allow: [" + address + "]", both)).contains("locked");
        assertThat(remote("shop", "x", USE + "; SELECT * FROM other.t")).isEqualTo("yes");

        apply("allow: [" + address + "]", SHOP);
        assertThat(remote("shop", "x", USE)).isEqualTo("yes");
        assertThat(remote("shop", "x", "SELECT * FROM other.t")).contains("denied");
    }

    @Test
    void prunedUserKeepsWhatOthersNeedAndAbsentDropsItWithARisk() {
        String allow = "allow: [" + address + "]";
        String app = SHOP.replace("shop:", "app:");
        migrated(allow, SHOP + ", " + app);

        apply(allow, app, "--prune");
        assertThat(remote("shop", "x", "DO 0")).contains("Access denied");
        assertThat(remote("app", "x", USE)).isEqualTo("yes");
        assertThat(run("--dry-run", "--prune", "--detailed-exit-code")).doesNotContain("gives access");

        apply(allow, app + ", shop: {password: x}");
        assertThat(remote("shop", "x", "SELECT * FROM t")).contains("denied");

        assertThat(apply("allow: !append []", app + ", shop: {absent: yes}"))
                .contains("Risks", "shop@" + address + " is dropped, but still defines")
                .doesNotContain("shop@localhost is dropped");
        assertThat(accounts()).isEmpty();
    }

    @Test
    void oldAddressGoesWithTheDatabaseOfItsObjects() {
        migrated("allow: [" + address + "]", SHOP);
        site.file(
                "data/roles/server.yaml",
                "modules: [mariadb]\nmariadb: {databases: {shop: {absent: yes, remove_data: yes}}, users: {%s}}"
                        .formatted(SHOP));

        assertThat(run()).doesNotContain("defines");
        assertThat(accounts()).doesNotContain(address);
    }

    private void migrated(String clients, String users) {
        apply(clients, users);
        String sql = "CREATE TABLE t (n INT); CREATE TABLE log (n INT); CREATE " + String.join("; CREATE ", OBJECTS);
        assertThat(remote("shop", "x", sql)).isEqualTo("yes");
    }

    /** Returns the output of the first apply. A second one must have nothing to do. */
    private String apply(String clients, String users, String... more) {
        site.file(
                "data/roles/server.yaml",
                "modules: [mariadb]\nmariadb: {%s, databases: {shop: {}}, users: {%s}}".formatted(clients, users));
        String first = run(more);
        assertThat(run(more)).as(first).contains("nothing to do");
        return first;
    }

    private String run(String... more) {
        return site.apply(Stream.concat(Stream.of("--all"), Stream.of(more)).toArray(String[]::new))
                .all()
                .replaceAll("\\s+", " ");
    }

    private List<String> accounts() {
        return nodes.shell(SERVER, "mariadb -BNe \"SELECT Host FROM mysql.user WHERE User = 'shop'\"")
                .lines()
                .toList();
    }

    private String root(String sql) {
        return nodes.shell(SERVER, "mariadb -BN shop -e \"" + sql + "\"");
    }

    private String remote(String user, String password, String sql) {
        return client(CLIENT, nodes.host(SERVER).address(), user, password, sql);
    }

    private String local(String user, String password, String sql) {
        return client(SERVER, "localhost", user, password, sql);
    }

    /** Returns {@code yes} if the statements work, and otherwise the error. */
    private String client(String from, String to, String user, String password, String sql) {
        return nodes.shell(
                from,
                "MYSQL_PWD=%s mariadb -BN -h %s -u %s -e '%s' %s 2>&1 >/dev/null && echo yes; :"
                        .formatted(password, to, user, sql, sql.equals("DO 0") ? "" : "shop"));
    }
}
