package dev.suil.internal.types.database;

import dev.suil.internal.text.Messages;
import dev.suil.internal.types.base.Parts;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.resource.Change;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A role's privileges in a PostgreSQL database.
 *
 * @param level {@code read}, {@code write}, {@code none}, or privileges on the database itself
 */
record PostgresqlPrivileges(DatabaseServer server, String role, String database, String level) {

    private static final List<String> LEVELS = List.of("read", "write", "none");
    private static final List<String> OF_DATABASE = List.of("CONNECT", "CREATE", "TEMPORARY");

    /**
     * The statements needed to correct the role's privileges: for each object, one that revokes them and one that
     * grants the right ones. The objects are the database, its schemas, tables and sequences, and any that their owners
     * add later. Privileges are listed in alphabetical order. Extensions grant their own privileges.
     */
    private static final String MISSING = """
            WITH present(prefix, thing, owner, acl, wanted) AS (
              SELECT '', 'DATABASE ' || quote_ident(datname), datdba, datacl, '@database@'
                FROM pg_database WHERE datname = current_database()
              UNION ALL
              SELECT '', 'SCHEMA ' || quote_ident(nspname), nspowner, nspacl, '@schemas@'
                FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)'
                AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_namespace'::regclass AND objid = pg_namespace.oid AND deptype = 'e')
              UNION ALL
              SELECT '', CASE relkind WHEN 'S' THEN 'SEQUENCE ' ELSE 'TABLE ' END || pg_class.oid::regclass, relowner, relacl,
                CASE relkind WHEN 'S' THEN '@sequences@' ELSE '@tables@' END
                FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
                WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND nspname !~ '^(pg_|information_schema$)'
                AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')
            ), later AS (
              SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %I ', rolname), kind.thing, owner, defaclacl, kind.wanted
                FROM (SELECT DISTINCT owner FROM present WHERE thing NOT LIKE 'SCHEMA %') AS owners
                JOIN pg_authid ON pg_authid.oid = owner
                CROSS JOIN (VALUES ('n', 'SCHEMAS', '@schemas@'), ('S', 'SEQUENCES', '@sequences@'), ('r', 'TABLES', '@tables@'))
                  AS kind(letter, thing, wanted)
                LEFT JOIN pg_default_acl ON defaclrole = owner AND defaclnamespace = 0 AND defaclobjtype::text = letter
            )
            SELECT format('%sREVOKE ALL ON %s FROM %I', prefix, thing, rolname),
              CASE WHEN wanted <> '' THEN format('%sGRANT %s ON %s TO %I', prefix, wanted, thing, rolname) END
              FROM (SELECT * FROM present UNION ALL SELECT * FROM later) AS every JOIN pg_authid ON rolname = @role@
              WHERE owner <> pg_authid.oid AND wanted <> (
                SELECT coalesce(string_agg(DISTINCT privilege_type, ', ' ORDER BY privilege_type), '')
                FROM aclexplode(acl) WHERE grantee = pg_authid.oid)
            """;

    /** Validates the privilege level for each database and returns it in canonical form. */
    static Map<String, String> levels(Map<String, String> given) {
        Map<String, String> levels = new TreeMap<>();
        given.forEach((database, level) -> {
            DatabaseEdit.checkName(Messages.text("Check.database"), database, 63);
            levels.put(database, level(database, level.strip()));
        });
        return levels;
    }

    private static String level(String database, String given) {
        if (LEVELS.contains(given)) {
            return given;
        }
        List<String> words = Stream.of(given.toUpperCase(Locale.ROOT).split("[\\s,]+"))
                .flatMap(word -> word.equals("ALL") ? OF_DATABASE.stream() : Stream.of(word))
                .distinct()
                .sorted()
                .toList();
        if (!OF_DATABASE.containsAll(words)) {
            throw new BadResource(Messages.text(
                    "PostgresqlPrivileges.invalidPrivileges",
                    database,
                    String.join(", ", LEVELS),
                    String.join(", ", OF_DATABASE),
                    given));
        }
        return String.join(", ", words);
    }

    /** The fact's entry exists if the database does. It holds the number of statements still needed, if any. */
    Fact<Question, Entry> fact() {
        return DatabaseEdit.fact(
                Messages.text("PostgresqlPrivileges.fact", role, database, level),
                server,
                database,
                "SELECT 'name', current_database()::text UNION ALL SELECT 'missing', count(*)::text FROM (" + missing()
                        + ") AS missing HAVING count(*) > 0");
    }

    private String missing() {
        boolean writes = level.equals("write");
        boolean reads = writes || level.equals("read");
        return MISSING.replace("@role@", server.literal(role))
                .replace("@database@", reads ? "CONNECT" : level.equals("none") ? "" : level)
                .replace("@schemas@", reads ? "USAGE" : "")
                .replace("@sequences@", writes ? "SELECT, UPDATE, USAGE" : reads ? "SELECT" : "")
                .replace("@tables@", writes ? "DELETE, INSERT, SELECT, UPDATE" : reads ? "SELECT" : "");
    }

    /** @param exists whether the role exists at this point */
    void plan(boolean exists, Facts facts, Parts parts) {
        Entry is = facts.get(fact());
        boolean isNew = !exists || !is.exists();
        boolean differs = isNew && !level.equals("none") || !is.get("missing").isEmpty();
        parts.step(
                differs,
                new Change.Attribute("privileges in " + database, exists ? "others" : null, level),
                server.operation(
                        Messages.text("PostgresqlPrivileges.grant", role, database, level),
                        DatabaseServer.connect(database) + "BEGIN;\n" + missing() + "\\gexec\nCOMMIT;\n"),
                Map.of(fact(), Entry.ABSENT.with("name", List.of(database))));
    }
}
