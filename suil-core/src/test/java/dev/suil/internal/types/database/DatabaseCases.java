package dev.suil.internal.types.database;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import org.jspecify.annotations.Nullable;

final class DatabaseCases implements TypeCases {

    private static final String NOT_THERE = " does not exist: correct the name, or declare it first";

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "postgresql_user",
                        List.of("shop"),
                        Map.of("attributes", "CREATEDB", "privileges", Map.of("a", " temporary,CONNECT", "b", "read")),
                        List.of(new PostgresqlUserType(
                                "shop",
                                Optional.empty(),
                                Optional.of(List.of("createdb")),
                                Optional.empty(),
                                Optional.of(Map.of("a", "CONNECT, TEMPORARY", "b", "read")),
                                false,
                                new PostgresqlPort(Optional.empty(), Optional.empty()),
                                false))),
                new Good(
                        "mariadb_user",
                        List.of("shop", "a@b@%"),
                        Map.of(
                                "password",
                                "",
                                "privileges",
                                Map.of("my_shop.*", "all", "*.*", "grant, Binlog Monitor")),
                        Stream.of("shop@localhost", "a@b@%")
                                .<Resource>map(name -> new MariadbUserType(
                                        name,
                                        Optional.empty(),
                                        Optional.of(Map.of("my_shop.*", "ALL", "*.*", "GRANT, REPLICATION CLIENT")),
                                        false,
                                        false,
                                        Optional.empty()))
                                .toList()));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("postgresql_user", "a".repeat(64), Map.of(), "at most 63 bytes"),
                new Bad("postgresql_user", "\u00e4".repeat(32), Map.of(), "at most 63 bytes"),
                new Bad("postgresql_user", "a\0b", Map.of(), "no control characters"),
                new Bad("postgresql_user", "a", Map.of("attributes", "nologin"), "list only the attributes"),
                new Bad("postgresql_user", "a", Map.of("privileges", Map.of("b", "SELECT")), "read, write, none"),
                new Bad("postgresql_user", "a", Map.of("password", "nai\u0308ve"), "use ASCII characters"),
                new Bad("postgresql_user", "a", Map.of("port", "0"), "from 1 to 65535"),
                new Bad("postgresql_user", "postgres", Map.of("absent", "true"), "only its password"),
                new Bad("postgresql_database", "template1", Map.of("absent", "true"), "the server itself needs"),
                new Bad("postgresql_database", "a", Map.of("remove_data", "true"), "absent: true"),
                new Bad("mariadb_user", "root", Map.of("privileges", Map.of("*.*", "ALL")), "only its password"),
                new Bad("mariadb_user", "a", Map.of("privileges", Map.of("shop", "ALL")), "such as shop.*"),
                new Bad("mariadb_user", "a", Map.of("privileges", Map.of("*.t", "ALL")), "such as shop.*"),
                new Bad("mariadb_user", "a", Map.of("privileges", Map.of("b.*", "ALL; DROP")), "must be a list"),
                new Bad("mariadb_database", "a", Map.of("charset", "utf8; DROP"), "such as utf8mb4"),
                new Bad("mariadb_database", "mysql", Map.of("absent", "true"), "the server itself needs"));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(new Sample<>(
                DatabaseEntries.INSTANCE,
                List.of(question("a", ""), question("b", "5433"), question("c", "")),
                """
                        answers
                        name\ta
                        member_of\tx\\\\y\\tz
                        member_of\tw
                        digest\tabc
                        GRANT USAGE ON *.* WITH GRANT OPTION
                        GRANT SELECT, INSERT, SELECT (`a`, `b`) ON `a\\\\_b`.*
                        GRANT `role`
                        GRANT EXECUTE ON PROCEDURE `a`.`p`
                        end
                        end
                        silent
                        """,
                Map.of(
                        question("a", ""),
                        new DatabaseEntries.Entry(
                                DatabaseEntries.Server.ANSWERS,
                                Map.of(
                                        "name", Set.of("a"),
                                        "member_of", Set.of("x\\y\tz", "w"),
                                        "digest", Set.of("abc"),
                                        "privileges on *.*", Set.of("GRANT OPTION"),
                                        "privileges on `a\\_b`.*", Set.of("SELECT", "INSERT", "SELECT (`a`, `b`)"))),
                        question("b", "5433"),
                        DatabaseEntries.Entry.UNKNOWN,
                        question("c", ""),
                        DatabaseEntries.Entry.ABSENT)));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(role("report", "readers"), "the role 'readers'" + NOT_THERE, role("readers", null)),
                new Mistake(database("shop", "ann"), "the owner 'ann'" + NOT_THERE, role("ann", null)),
                new Mistake(
                        new MariadbDatabaseType(
                                "shop", Optional.empty(), Optional.empty(), new DatabaseRemoval(false, false)),
                        "MariaDB does not answer on its socket: install and start it first",
                        null));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        Object key = fact.key();
        if (key instanceof DatabaseEntries.Question question) {
            boolean answers = question.server().product().equals("postgresql");
            return answers ? DatabaseEntries.Entry.ABSENT : DatabaseEntries.Entry.MISSING;
        }
        return null;
    }

    @Override
    public List<Resource> resources() {
        PostgresqlPort port = new PostgresqlPort(Optional.empty(), Optional.empty());
        Optional<Bytes> password = Optional.of(Bytes.of("s3cret"));
        Optional<String> none = Optional.empty();
        return List.of(
                new PostgresqlUserType(
                        "x",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        port,
                        false),
                new PostgresqlUserType(
                        "x",
                        password,
                        Optional.of(List.of("createdb")),
                        Optional.of(List.of("readers")),
                        Optional.of(Map.of("shop", "read", "old", "none")),
                        false,
                        port,
                        false),
                new PostgresqlUserType(
                        "x", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false, port, true),
                new PostgresqlDatabaseType(
                        "x",
                        Optional.of("shop"),
                        Optional.of("UTF-8"),
                        none,
                        Optional.of(List.of("pg_trgm")),
                        true,
                        port,
                        new DatabaseRemoval(false, false)),
                new PostgresqlDatabaseType(
                        "x", none, none, none, Optional.empty(), false, port, new DatabaseRemoval(true, false)),
                new MariadbUserType(
                        "x",
                        password,
                        Optional.of(Map.of("shop.*", "SELECT, INSERT", "shop.orders", "ALL, GRANT OPTION")),
                        false,
                        false,
                        Optional.empty()),
                new MariadbUserType("x", Optional.empty(), Optional.empty(), false, true, Optional.empty()),
                new MariadbDatabaseType("x", Optional.of("utf8"), none, new DatabaseRemoval(false, false)),
                new MariadbDatabaseType("x", none, none, new DatabaseRemoval(true, true)));
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof DatabaseEntries) {
            return entries();
        }
        return null;
    }

    /** Each entry has values of all kinds; a resource uses only those that apply to it. */
    private static Arbitrary<?> entries() {
        Arbitrary<Entry> there = Combinators.combine(
                        Arbitraries.of("login", "superuser").set(),
                        Arbitraries.of("readers", "writers").set(),
                        Arbitraries.of("shop", "postgres"),
                        Arbitraries.of("SELECT", "INSERT", "ALL PRIVILEGES", "GRANT OPTION")
                                .set(),
                        Arbitraries.of("", "4096:AAAA"),
                        Arbitraries.of(true, false))
                .as((attributes, roles, owner, privileges, salt, missing) -> Entry.ABSENT
                        .with("name", Set.of("x"))
                        .with("attributes", attributes)
                        .with("member_of", roles)
                        .with("owner", Set.of(owner))
                        .with("privileges on `shop`.*", privileges)
                        .with("privileges on *.*", privileges)
                        .with("encoding", Set.of("UTF8"))
                        .with("digest", Set.of("other"))
                        .with("salt", salt.isEmpty() ? Set.of() : Set.of(salt))
                        .with("missing", missing ? Set.of("3") : Set.of()));
        return Arbitraries.oneOf(there, Arbitraries.of(Entry.ABSENT, Entry.MISSING, Entry.UNKNOWN));
    }

    private static DatabaseEntries.Question question(String name, String port) {
        return new DatabaseEntries.Question(name, new DatabaseServer("postgresql", port), null, "SELECT");
    }

    private static Resource role(String name, @Nullable String memberOf) {
        return new PostgresqlUserType(
                name,
                Optional.empty(),
                Optional.empty(),
                Optional.ofNullable(memberOf).map(List::of),
                Optional.empty(),
                false,
                new PostgresqlPort(Optional.empty(), Optional.empty()),
                false);
    }

    private static Resource database(String name, String owner) {
        Optional<String> none = Optional.empty();
        return new PostgresqlDatabaseType(
                name,
                Optional.of(owner),
                none,
                none,
                Optional.empty(),
                false,
                new PostgresqlPort(Optional.empty(), Optional.empty()),
                new DatabaseRemoval(false, false));
    }
}
