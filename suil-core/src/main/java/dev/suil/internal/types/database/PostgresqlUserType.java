package dev.suil.internal.types.database;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.internal.types.removal.Account;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Description;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

@Description("A PostgreSQL role, on the server of the same host: a user, or a group of users.")
public record PostgresqlUserType(
        String name,

        @Description("The password, or its hash as PostgreSQL stores it. Never shown.")
        Optional<Bytes> password,

        @Description(
                "The complete list of the role's attributes, out of `login`, `superuser`, `createdb`, `createrole`, `replication`,"
                        + " `bypassrls`. Default for a new role: `login`.")
        Optional<List<String>> attributes,

        @Description("All roles of which it is a member. It has their privileges too.")
        Optional<List<String>> memberOf,

        @Description(
                "What it may do, by database: `read` or `write` for everything in the database, including tables that"
                        + " its owner adds later; `none`; or only some of `CONNECT`, `CREATE` and `TEMPORARY`.")
        Optional<Map<String, String>> privileges,

        @Description(
                value =
                        "Take back a password or right that suil gave as soon as the item no longer has it, also without"
                                + " pruning. Default: no, so it is a leftover.",
                withAbsent = true)
        boolean revoke,

        PostgresqlPort port,

        @Description("Remove the role. Its privileges are removed too. Default: no.")
        boolean absent)
        implements DatabaseUser {

    private static final List<String> ATTRIBUTES =
            List.of("login", "superuser", "createdb", "createrole", "replication", "bypassrls");

    /** The user that suil itself uses. */
    static final String ADMINISTRATOR = "postgres";

    private static final String QUERY = """
            WITH role AS (SELECT * FROM pg_authid WHERE rolname = %s)
            SELECT 'seed', system_identifier::text FROM pg_control_system()
            UNION ALL SELECT 'name', rolname FROM role
            UNION ALL SELECT 'server', current_setting('port') FROM role
            UNION ALL SELECT 'closed', 'yes' FROM role WHERE shobj_description(oid, 'pg_authid') ~ '^closed by suil(: |$)'
            UNION ALL SELECT 'digest', encode(sha256(convert_to(rolpassword, 'UTF8')), 'hex') FROM role WHERE rolpassword <> ''
            UNION ALL SELECT 'salt', split_part(rolpassword, '$', 2) FROM role WHERE rolpassword LIKE 'SCRAM-SHA-256$%%'
            UNION ALL SELECT 'attributes', word FROM role, LATERAL (VALUES
              (rolcanlogin, 'login'), (rolsuper, 'superuser'), (rolcreatedb, 'createdb'), (rolcreaterole, 'createrole'),
              (rolreplication, 'replication'), (rolbypassrls, 'bypassrls')) AS attribute(is_set, word) WHERE is_set
            -- Since version 16, a role that creates others can also be only their administrator.
            UNION ALL SELECT 'member_of', other.rolname
              FROM role JOIN pg_auth_members m ON m.member = role.oid JOIN pg_authid other ON other.oid = m.roleid
              WHERE coalesce((to_jsonb(m) ->> 'inherit_option')::boolean OR (to_jsonb(m) ->> 'set_option')::boolean, true)
            UNION ALL SELECT DISTINCT CASE deptype WHEN 'o' THEN 'owner in' ELSE 'privileges in' END, datname::text
              FROM role JOIN pg_shdepend ON refclassid = 'pg_authid'::regclass AND refobjid = role.oid
              JOIN pg_database ON pg_database.oid = CASE dbid WHEN 0 THEN objid ELSE dbid END""";

    /**
     * Revokes all of a role's privileges in a database. This would also drop the role's tables, so it must not own any.
     */
    private static final String DROP_OWNED = """
            SELECT %s FROM pg_authid WHERE rolname = %s AND NOT EXISTS (
              SELECT FROM pg_shdepend WHERE refclassid = 'pg_authid'::regclass AND refobjid = pg_authid.oid AND deptype = 'o') \\gexec
            """;

    /** The statements run as one transaction. The password hash is kept out of the server log. */
    private static final String BEGIN = """
            \\set VERBOSITY terse
            SET log_statement = none;
            SET log_min_duration_statement = -1;
            SET log_min_error_statement = panic;
            BEGIN;
            """;

    public PostgresqlUserType {
        DatabaseEdit.checkName(Messages.text("Check.role"), name, 63);
        password = password.filter(given -> given.size() > 0);
        password.ifPresent(DatabasePassword::checkPostgresql);
        attributes = attributes.map(all -> sorted(all, true));
        memberOf = memberOf.map(all -> sorted(all, false));
        privileges = privileges.map(PostgresqlPrivileges::levels);
        for (String attribute : attributes.orElse(List.of())) {
            if (!ATTRIBUTES.contains(attribute)) {
                throw new BadResource(
                        Messages.text("PostgresqlUserType.invalidAttribute", String.join(", ", ATTRIBUTES), attribute));
            }
        }
        if (name.equals(ADMINISTRATOR) && (absent || attributes.isPresent())) {
            throw new BadResource(Messages.text("PostgresqlUserType.systemRole"));
        }
    }

    /** Sorted, so that equal declarations are equal. */
    private static List<String> sorted(List<String> names, boolean lower) {
        return names.stream()
                .map(one -> lower ? one.toLowerCase(Locale.ROOT) : one)
                .distinct()
                .sorted()
                .toList();
    }

    /** The fact for a role. */
    static Fact<Question, Entry> fact(DatabaseServer server, String name) {
        return DatabaseEdit.fact("postgresql_user " + name, server, null, QUERY.formatted(server.literal(name)));
    }

    @Override
    public ResourceId id() {
        return server().id("user", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(Set.of(fact(server(), name)));
        inDatabases().forEach(one -> reads.add(one.fact()));
        return reads;
    }

    @Override
    public Footprint footprint() {
        if (absent) {
            return Footprint.of(Claim.of(id()).removed(Removal.CLEARED));
        }
        PostgresqlRoleRemoval role = new PostgresqlRoleRemoval(server(), name);
        List<Claim> claims = new ArrayList<>();
        claims.add(Claim.of(id()).removed(Removal.of("postgresql role", server().instance(), name)));
        claims.add(PostgresqlRoleRemoval.declared(server(), name));
        lists().forEach((field, all) -> {
            claims.add(PostgresqlRightRemoval.exact(id(), field));
            all.forEach(one -> claims.add(new PostgresqlRightRemoval(role, field, one).claim(revoke)));
        });
        if (password.isPresent()) {
            claims.add(new PostgresqlRightRemoval(role, PostgresqlRightRemoval.PASSWORD, "").claim(revoke));
        }
        inDatabases()
                .forEach(one ->
                        claims.add(new PostgresqlGrantsRemoval(role, one.database(), one.level()).claim(revoke)));
        return new Footprint(claims);
    }

    /** A restored dump, or an administrator, can bring back what the data does not give. */
    @Override
    public List<String> warnings(Facts facts) {
        Fact<Question, Entry> fact = fact(server(), name);
        if (!revoke || absent || name.equals(ADMINISTRATOR) || !facts.has(fact)) {
            return List.of();
        }
        Entry is = facts.get(fact);
        List<String> rights = new ArrayList<>();
        for (String field : List.of(PostgresqlRightRemoval.ATTRIBUTES, PostgresqlRightRemoval.MEMBER_OF)) {
            if (!lists().containsKey(field)) {
                is.all(field).forEach(one -> rights.add(PostgresqlRightRemoval.what(field, one)));
            }
        }
        rights.remove(PostgresqlRightRemoval.what(PostgresqlRightRemoval.ATTRIBUTES, "login"));
        if (password.isEmpty() && !is.all("digest").isEmpty()) {
            rights.add(PostgresqlRightRemoval.PASSWORD);
        }
        is.all("privileges in").stream()
                .filter(database -> !privileges.orElse(Map.of()).containsKey(database))
                .forEach(database -> rights.add("privileges in " + database));
        return rights.isEmpty()
                ? List.of()
                : List.of(Messages.text("PostgresqlUserType.unstated", String.join(", ", rights)));
    }

    /** The complete lists that the item has, by field. */
    private Map<String, List<String>> lists() {
        Map<String, List<String>> lists = new LinkedHashMap<>();
        attributes.ifPresent(all -> lists.put(PostgresqlRightRemoval.ATTRIBUTES, all));
        memberOf.ifPresent(all -> lists.put(PostgresqlRightRemoval.MEMBER_OF, all));
        return lists;
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>(List.of(DatabaseEdit.answers(fact(server(), name))));
        needs.add(DatabaseEdit.writable(server()));
        memberOf.orElse(List.of())
                .forEach(role -> needs.add(
                        DatabaseEdit.exists(fact(server(), role), Messages.text("PostgresqlDatabaseType.role", role))));
        inDatabases()
                .forEach(one -> needs.add(DatabaseEdit.exists(
                        PostgresqlDatabaseType.fact(server(), one.database()),
                        Messages.text("PostgresqlUserType.database", one.database()))));
        if (absent) {
            needs.add(Need.of(
                            fact(server(), name),
                            role -> role.all("owner in").isEmpty(),
                            Messages.text("PostgresqlUserType.ownsObjects"))
                    .orBroughtBy(PostgresqlDatabaseType::isDatabase));
        }
        return needs;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Fact<Question, Entry> fact = fact(server(), name);
        Entry is = facts.get(fact);
        DatabaseEdit edit = new DatabaseEdit("role", name, fact, facts, force);
        if (absent) {
            return edit.remove(removal(is));
        }
        String role = server().identifier(name);
        edit.create("SELECT " + server().literal("CREATE ROLE " + role)
                + " WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = " + server().literal(name)
                + ") \\gexec");
        boolean closed = PostgresqlRoleRemoval.isClosed(is);
        if (closed) {
            edit.reopen(PostgresqlRoleRemoval.unmark(server(), name), then -> then.with(Account.CLOSED, Set.of()));
        }
        if (revoke) {
            lists().forEach((field, all) -> is.all(field).stream()
                    .filter(one -> !all.contains(one))
                    .forEach(one -> edit.risk(DatabaseEdit.accessEnds(PostgresqlRightRemoval.what(field, one), id()))));
        }
        Optional<List<String>> words =
                is.exists() && !closed ? attributes : attributes.or(() -> Optional.of(List.of("login")));
        words.ifPresent(all -> edit.set("attributes", all, "ALTER ROLE " + role + flags(all) + ";"));
        memberOf.ifPresent(all -> edit.set("member_of", all, membership(role, is.all("member_of"), all)));
        password.flatMap(secret -> DatabasePassword.postgresql(secret, name, is))
                .ifPresent(hash -> edit.password(hash, "ALTER ROLE " + role + " PASSWORD '" + hash + "';"));
        Parts parts = new Parts(facts, force).add("", edit.plan(BEGIN, "COMMIT;\n"));
        inDatabases().forEach(one -> one.plan(is.exists(), facts, parts));
        Work plan = parts.plan();
        for (PostgresqlPrivileges one : inDatabases()) {
            plan = one.risk(facts).map(plan::withRisk).orElse(plan);
            if (revoke && !facts.get(one.fact()).all("loses").isEmpty()) {
                plan = plan.withRisk(DatabaseEdit.accessEnds("privileges in " + one.database(), id()));
            }
        }
        return plan;
    }

    private static String flags(List<String> words) {
        return ATTRIBUTES.stream()
                .map(word -> (words.contains(word) ? " " : " NO") + word.toUpperCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    private String membership(String role, Set<String> is, List<String> wanted) {
        StringBuilder sql = new StringBuilder();
        wanted.stream()
                .filter(other -> !is.contains(other))
                .forEach(other -> sql.append("GRANT " + server().identifier(other) + " TO " + role + ";\n"));
        is.stream()
                .filter(other -> !wanted.contains(other))
                .forEach(other -> sql.append("REVOKE " + server().identifier(other) + " FROM " + role + ";\n"));
        return sql.toString();
    }

    private String removal(Entry is) {
        String role = server().identifier(name);
        String dropOwned = DROP_OWNED.formatted(server().literal("DROP OWNED BY " + role), server().literal(name));
        StringBuilder sql = new StringBuilder(dropOwned);
        is.all("privileges in").forEach(database -> sql.append(server().ifExists(database, dropOwned)));
        return sql.append("DROP ROLE IF EXISTS " + role + ";").toString();
    }

    private List<PostgresqlPrivileges> inDatabases() {
        return privileges.orElse(Map.of()).entrySet().stream()
                .map(one -> new PostgresqlPrivileges(server(), name, one.getKey(), one.getValue()))
                .toList();
    }

    private DatabaseServer server() {
        return port.server();
    }
}
