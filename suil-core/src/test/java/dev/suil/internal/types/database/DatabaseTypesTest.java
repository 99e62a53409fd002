package dev.suil.internal.types.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.Items;
import dev.suil.internal.types.ReferenceTest;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the SQL sent to database servers: passwords are hashed, names are quoted, and only differences are applied. */
class DatabaseTypesTest {

    private static final String PASSWORD = "p\u00e4ssw\u00f6rd \u20ac";

    /** The password as stored by PostgreSQL 15 and MariaDB 10.11. */
    private static final String SCRAM = "SCRAM-SHA-256$4096:6qh4TR7FwEZFXnTZH46Yfw==$"
            + "P9NVO3UCYj2rfv/uMUxpYFvoMRgSqIW0YwwU3gc3iBQ=:WwoyvARt2pOHqAnBZe6Xbl+nRxEKMhAPfgVSnkeigsM=";

    private static final String NATIVE = "*D027AD51A51AEC3438576BE6B74D8DAEF904D8F1";

    /** The password {@code secret} as stored by MariaDB 10.11. */
    private static final String ED25519 = "ZIgUREUg5PVgQ6LskhXmO+eZLS0nC8be6HPjYWR4YJY";

    @Test
    void existingPasswordIsRecognised() {
        Resource role = declare("postgresql_user", "shop", Map.of("password", PASSWORD));
        Entry is = entry(Map.of("digest", digest(SCRAM), "salt", "4096:6qh4TR7FwEZFXnTZH46Yfw==", "seed", "1"));
        assertThat(plan(role, is)).isEqualTo(Plan.nothing());

        Resource user = declare("mariadb_user", "shop", Map.of("password", PASSWORD));
        assertThat(plan(user, entry(Map.of("digest", digest(NATIVE))))).isEqualTo(Plan.nothing());
    }

    @Test
    void hashIsAcceptedAsAPassword() {
        String md5 = "md5" + "0".repeat(32);
        Resource role = declare("postgresql_user", "shop", Map.of("password", md5));
        assertThat(plan(role, entry(Map.of("digest", digest(md5))))).isEqualTo(Plan.nothing());
        assertThat(sql(plan(role, entry(Map.of("digest", "x"))))).contains("PASSWORD '" + md5 + "';");

        Resource user = declare("mariadb_user", "shop", Map.of("password", NATIVE));
        assertThat(plan(user, entry(Map.of("digest", digest(NATIVE))))).isEqualTo(Plan.nothing());
    }

    @Test
    void passwordHashHasAStableSaltPerServer() {
        Resource role = declare("postgresql_user", "shop", Map.of("password", "s3cret"));
        Entry one = entry(Map.of("seed", "1"));
        assertThat(sql(plan(role, one)))
                .contains("ALTER ROLE \"shop\" PASSWORD 'SCRAM-SHA-256$4096:")
                .doesNotContain("s3cret")
                .isEqualTo(sql(plan(role, one)))
                .isNotEqualTo(sql(plan(role, entry(Map.of("seed", "2")))));
        assertThat(plan(role, one).changes()).containsExactly(new Change.Attribute("password", null, "as declared"));
    }

    @Test
    void newPasswordKeepsOtherLoginMethods() {
        Resource user = declare("mariadb_user", "root", Map.of("password", "s3cret"));
        assertThat(sql(plan(user, entry(Map.of("plugin", "mysql_native_password")))))
                .contains("SET PASSWORD FOR 'root'@'localhost' = '*");
        assertThat(sql(plan(user, entry(Map.of("plugin", "unix_socket")))))
                .contains("IDENTIFIED VIA unix_socket OR mysql_native_password USING '*");
    }

    @Test
    void ed25519AccountKeepsItsLoginMethod() {
        Resource user = declare("mariadb_user", "shop", Map.of("password", "secret"));
        assertThat(plan(user, entry(Map.of("plugin", "ed25519", "digest", digest(ED25519)))))
                .isEqualTo(Plan.nothing());
        assertThat(sql(plan(user, entry(Map.of("plugin", "ed25519", "digest", "other")))))
                .contains("SET PASSWORD FOR 'shop'@'localhost' = '" + ED25519 + "';");
    }

    @Test
    void otherLoginMethodIsShownAndTheSocketLoginStays() {
        Resource user = declare("mariadb_user", "root", Map.of("password", "s3cret"));
        Plan plan = plan(user, entry(Map.of("plugin", "pam", "also", "unix_socket")));
        assertThat(plan.risks())
                .containsExactly("the login method of root@localhost changes from pam to mysql_native_password");
        assertThat(sql(plan)).contains("IDENTIFIED VIA unix_socket OR mysql_native_password USING '*");
    }

    @Test
    void privilegeThatTheServerDoesNotListIsRefused() {
        Resource user = declare(
                "mariadb_user", "a", Map.of("privileges", Map.of("*.*", "REPLICA MONITOR, READ ONLY ADMIN, SELCT")));
        Map<Fact<?, ?>, Object> listed = new HashMap<>();
        Entry server = entry(Map.of("Select", "Tables", "Slave monitor", "Server", "Read_only admin", "Server"));
        user.needs().forEach(need -> need.reads().forEach(fact -> listed.put(fact, server)));
        assertThat(user.needs())
                .filteredOn(need -> !need.isMet(Facts.of(listed), Set.of()))
                .extracting(Need::missing)
                .containsExactly("the server has no privilege SELCT: use a name that SHOW PRIVILEGES lists");
    }

    @Test
    void droppedDatabaseIsARiskThatNamesItsServer() {
        Resource old = declare("postgresql_database", "old", Map.of("absent", "true", "remove_data", "true"));
        assertThat(plan(old, entry(Map.of("server", "5433"))).risks())
                .containsExactly("the database old in PostgreSQL on port 5433 is dropped, with all its data");
        assertThat(old.plan(facts(old, Entry.ABSENT), true).risks()).isEmpty();
    }

    @Test
    void newUserWithoutAPasswordDoesNotGetAnEmptyPassword() {
        assertThat(sql(plan(declare("mariadb_user", "shop", Map.of()), Entry.ABSENT)))
                .contains("CREATE USER IF NOT EXISTS 'shop'@'localhost' IDENTIFIED VIA unix_socket;");
    }

    @Test
    void namesAreEscapedInSql() {
        String name = "a'b\"c`d\\e%";
        assertThat(sql(plan(declare("postgresql_user", name, Map.of("attributes", "login")), Entry.ABSENT)))
                .contains("ALTER ROLE \"a'b\"\"c`d\\e%\" LOGIN NOSUPERUSER")
                .contains("'CREATE ROLE \"a''b\"\"c`d\\e%\"' WHERE NOT EXISTS")
                .contains("rolname = 'a''b\"c`d\\e%'");
        assertThat(sql(plan(declare("postgresql_database", name, Map.of("extensions", "x")), Entry.ABSENT)))
                .contains("\\connect -reuse-previous=on postgresql:///a%27b%22c%60d%5Ce%25\n");
        assertThat(sql(plan(declare("mariadb_database", name, Map.of()), Entry.ABSENT)))
                .contains("CREATE DATABASE IF NOT EXISTS `a'b\"c``d\\e%`;");
        assertThat(sql(plan(declare("mariadb_user", name + "@%", Map.of()), Entry.ABSENT)))
                .contains("CREATE USER IF NOT EXISTS 'a''b\"c`d\\\\e%'@'%' ");
    }

    @Test
    void onlyPrivilegesThatDifferAreChanged() {
        Resource user = declare(
                "mariadb_user",
                "shop",
                Map.of(
                        "privileges",
                        Map.of("my_shop.*", "SELECT, INSERT", "a.*", "SELECT", "b.*", "ALL", "*.*", "RELOAD")));
        Entry is = entry(Map.of("plugin", "unix_socket"))
                .with("privileges on `my\\_shop`.*", Set.of("SELECT", "DELETE", "GRANT OPTION"))
                .with("privileges on `a`.*", Set.of("ALL PRIVILEGES"))
                .with("privileges on `b`.*", Set.of("SELECT"))
                .with("privileges on `old`.*", Set.of("SELECT"))
                .with("privileges on *.*", Set.of("RELOAD"));
        assertThat(sql(plan(user, is)).lines())
                .containsExactly(
                        "GRANT SELECT ON `a`.* TO 'shop'@'localhost';",
                        "REVOKE ALL PRIVILEGES ON `a`.* FROM 'shop'@'localhost';",
                        "GRANT SELECT ON `a`.* TO 'shop'@'localhost';",
                        "GRANT ALL PRIVILEGES ON `b`.* TO 'shop'@'localhost';",
                        "GRANT INSERT, SELECT ON `my\\_shop`.* TO 'shop'@'localhost';",
                        "REVOKE DELETE ON `my\\_shop`.* FROM 'shop'@'localhost';",
                        "REVOKE GRANT OPTION ON `my\\_shop`.* FROM 'shop'@'localhost';",
                        "REVOKE SELECT ON `old`.* FROM 'shop'@'localhost';");
    }

    @Test
    void undeclaredRoleAttributesAndMembershipsAreRemoved() {
        Resource role = declare(
                "postgresql_user", "shop", Map.of("attributes", List.of("login", "createdb"), "member_of", "readers"));
        Entry is = entry(Map.of("attributes", "superuser", "member_of", "writers"));
        assertThat(plan(role, is).changes())
                .containsExactly(
                        new Change.Attribute("attributes", "superuser", "createdb, login"),
                        new Change.Attribute("member_of", "writers", "readers"));
        assertThat(sql(plan(role, is)))
                .contains("LOGIN NOSUPERUSER CREATEDB NOCREATEROLE NOREPLICATION NOBYPASSRLS;")
                .contains("GRANT \"readers\" TO \"shop\";")
                .contains("REVOKE \"writers\" FROM \"shop\";");
    }

    @Test
    void groupRoleCannotLogIn() {
        Resource group = declare("postgresql_user", "readers", Map.of("attributes", List.of()));
        assertThat(sql(plan(group, Entry.ABSENT)))
                .contains("CREATE ROLE \"readers\"'")
                .doesNotContain("ALTER ROLE");
    }

    @Test
    void removingATableOwnerRequiresAnEarlierDatabaseChange() {
        Resource role = declare("postgresql_user", "shop", Map.of("absent", "true"));
        Facts facts = facts(role, entry(Map.of("owner in", "wiki")));
        Set<Fact<?, ?>> otherRole = declare("postgresql_user", "ann", Map.of()).reads();
        Set<Fact<?, ?>> database =
                declare("postgresql_database", "wiki", Map.of()).reads();
        assertThat(role.needs()).anyMatch(need -> !need.isMet(facts, otherRole));
        assertThat(role.needs()).allMatch(need -> need.isMet(facts, database));
    }

    @Test
    void databaseWithTablesIsOnlyRemovedOnRequest() {
        Entry full = entry(Map.of("table", "orders"));
        for (String type : List.of("postgresql_database", "mariadb_database")) {
            assertThat(plan(declare(type, "shop", Map.of("absent", "true")), entry(Map.of()))
                            .operations())
                    .hasSize(1);
            assertThatExceptionOfType(PlanException.class)
                    .isThrownBy(() -> plan(declare(type, "shop", Map.of("absent", "true")), full))
                    .withMessageContaining("orders")
                    .withMessageContaining("remove_data: true");
            assertThat(sql(plan(declare(type, "shop", Map.of("absent", "true", "remove_data", "true")), full)))
                    .startsWith("DROP DATABASE IF EXISTS ");
        }
    }

    @Test
    void databaseEncodingCannotBeChanged() {
        Entry is = entry(Map.of("encoding", "UTF8", "locale", "de_DE.utf8"));
        Map<String, Object> same = Map.of("encoding", "utf-8", "locale", "de_DE.UTF-8");
        assertThat(plan(declare("postgresql_database", "shop", same), is)).isEqualTo(Plan.nothing());
        assertThatExceptionOfType(PlanException.class)
                .isThrownBy(() -> plan(declare("postgresql_database", "shop", Map.of("locale", "C")), is))
                .withMessageContaining("its locale is de_DE.utf8, not C");
    }

    @Test
    void serverStateIsUnknownUntilItsPackageIsInstalled() {
        Resource old = declare("mariadb_user", "old", Map.of("absent", "true"));
        Facts facts = facts(old, Entry.MISSING);
        assertThat(old.plan(facts, false)).isEqualTo(Plan.nothing());
        Facts later = facts.with(DatabaseEntries.unsettled(facts));
        assertThat(old.plan(later, false).changes())
                .containsExactly(new Change.Attribute("user", "not known yet in MariaDB", "absent"));
    }

    private static Resource declare(String type, String name, Map<String, Object> fields) {
        return Items.declare(type, List.of(name), fields, ReferenceTest.DEBIAN).get(0);
    }

    private static Entry entry(Map<String, String> values) {
        Map<String, Set<String>> all = new HashMap<>(Map.of("name", Set.of("x")));
        values.forEach((name, value) -> all.put(name, Set.of(value)));
        return new Entry(DatabaseEntries.Server.ANSWERS, all);
    }

    private static Plan plan(Resource resource, Entry is) {
        return resource.plan(facts(resource, is), false);
    }

    private static Facts facts(Resource resource, Entry is) {
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        resource.reads().forEach(fact -> facts.put(fact, is));
        return Facts.of(facts);
    }

    private static String sql(Plan plan) {
        return plan.operations().stream()
                .map(Operation::input)
                .map(input -> new String(Objects.requireNonNull(input), UTF_8))
                .collect(Collectors.joining());
    }

    private static String digest(String hash) {
        return Bytes.of(hash).sha256();
    }
}
