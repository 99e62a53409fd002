package dev.suil.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rights that a database server had before suil leave the data. Its client is the judge. */
@Tag(Tier.SUBJECT)
@Tag(Subject.ACCESS)
@Needs(hosts = "web-01", packages = Debs.READY)
final class RealNodesFoundRightsTest extends InheritedHost {

    @Test
    void postgresqlRightsEndWithTheKeyOrTheAdvice() throws IOException {
        nodes.resetWith("postgresql", HOST);
        deployment("prune: yes", "adopt_access: no");
        resources("{service: postgresql, running: yes}", "{postgresql_database: shop}");
        apply();
        nodes.shell(HOST, """
                cd /; runuser -u postgres -- psql -Xq shop -c "CREATE TABLE a (); CREATE ROLE readers;
                  CREATE ROLE lee LOGIN SUPERUSER PASSWORD 'x'; CREATE ROLE kim LOGIN PASSWORD 'x' IN ROLE readers;
                  CREATE ROLE bob LOGIN PASSWORD 'x'; CREATE ROLE eve LOGIN SUPERUSER PASSWORD 'x';
                  GRANT SELECT ON a TO readers, bob"
                """);
        String users = "{postgresql_user: [lee, kim, bob]}";
        resources(
                "{postgresql_user: lee, attributes: [login, superuser]}",
                "{postgresql_user: eve, attributes: [login, superuser], password: x}",
                "{postgresql_user: kim, member_of: [readers]}",
                "{postgresql_user: bob, privileges: {shop: read}}");
        apply();
        resources(users, "{postgresql_user: eve, attributes: [login, superuser], password: x}");

        Map<String, String> open = open(apply());

        assertThat(psql("lee") + psql("kim") + psql("bob")).isEqualTo("000");
        assertThat(open).hasSize(3);
        String ending = String.join(
                ", ", open.values().stream().map(InheritedHost::advice).toList());
        deployment("prune: yes", "adopt_access: yes");
        resources(users, ending);
        open = open(apply());
        assertThat(psql("lee") + psql("kim") + psql("bob")).doesNotContain("0");
        assertThat(psql("eve")).contains("password authentication failed");
        assertThat(nodes.shell(HOST, "cd /; runuser -u postgres -- psql -XAtc '\\du eve'"))
                .isEqualTo("eve||{}");
        assertThat(open).containsOnlyKeys("postgresql_user eve");
        resources(users, advice(open.get("postgresql_user eve")));
        assertThat(open(apply())).isEmpty();
    }

    @Test
    void mariadbRightsEndAndNoOtherLoginBegins() throws IOException {
        deployment("prune: yes", "adopt_access: no");
        nodes.resetWith("mariadb-server", HOST);
        resources("{service: mariadb, running: yes}");
        apply();
        nodes.shell(HOST, """
                useradd lee; mariadb -e "CREATE DATABASE shop; CREATE TABLE shop.a (n INT);
                  CREATE USER lee@localhost IDENTIFIED BY 'x', kim@localhost IDENTIFIED BY 'x', bob@localhost IDENTIFIED BY 'x';
                  GRANT SELECT ON shop.* TO lee@localhost, kim@localhost, bob@localhost"
                """);
        String lee = "{mariadb_user: lee, password: x, privileges: {shop.*: SELECT}}";
        String kim = "{mariadb_user: kim, password: x, revoke: yes%s}";
        resources(lee, kim.formatted(", privileges: {shop.*: SELECT}"), lee.replace("lee", "bob"));
        assertThat(apply().all("resource_planned")).isEmpty();
        resources(lee, kim.formatted(", privileges: {shop.*: SELECT}"));
        Map<String, String> ofBob = open(apply());
        assertThat(mariadb("bob")).isEqualTo("0");
        assertThat(ofBob.remove("mariadb_user bob@localhost")).contains("keeps a password", "absent: yes");
        String ending = String.join(
                ", ", ofBob.values().stream().map(InheritedHost::advice).toList());
        deployment("prune: yes", "adopt_access: yes");
        resources(kim.formatted(""), ending);

        assertThat(open(apply())).isEmpty();

        assertThat(mariadb("kim")).contains("SELECT command denied");
        assertThat(mariadb("bob")).contains("Access denied");
        assertThat(mariadb("lee")).contains("Access denied");
        assertThat(nodes.shell(HOST, "runuser -u lee -- mariadb -e 'DO 0' 2>&1 || :"))
                .contains("Access denied");
        hasNothingToDo();
    }

    @Test
    void definerLosesItsLoginAndKeepsTheRightsThatOthersNeed() throws IOException {
        nodes.resetWith("mariadb-server", HOST);
        deployment("prune: yes", "adopt_access: yes");
        resources("{service: mariadb, running: yes}");
        apply();
        nodes.shell(HOST, """
                mariadb -e "CREATE DATABASE shop; CREATE TABLE shop.t (n INT);
                  CREATE USER lee@localhost IDENTIFIED BY 'x', kim@localhost IDENTIFIED BY 'x';
                  GRANT SELECT ON shop.* TO lee@localhost, kim@localhost;
                  CREATE DEFINER = lee@localhost VIEW shop.a AS SELECT * FROM shop.t"
                """);
        resources("{mariadb_user: lee, password: x, privileges: {shop.*: 'SELECT, INSERT'}}");
        apply();
        resources();

        assertThat(open(apply())).isEmpty();

        assertThat(mariadb("lee")).contains("Access denied");
        assertThat(mariadb("kim")).isEqualTo("0");
        hasNothingToDo();
    }

    private String psql(String user) {
        return nodes.shell(
                HOST,
                "PGPASSWORD=x psql -XqAt -h localhost -U " + user + " shop -c 'SELECT count(*) FROM a' 2>&1 || :");
    }

    private String mariadb(String user) {
        return nodes.shell(HOST, "MYSQL_PWD=x mariadb -BN -u " + user + " -e 'SELECT count(*) FROM shop.a' 2>&1 || :");
    }
}
