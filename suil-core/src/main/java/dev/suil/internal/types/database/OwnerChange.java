package dev.suil.internal.types.database;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.Optional;

/** A new owner of a PostgreSQL database. Its tables stay with the old one. */
public record OwnerChange(DatabaseServer server, String database, String from, String to) {

    /** The tables and views of the old owner, without those of the server and of extensions. */
    private static final String QUERY = """
            WITH old AS (SELECT oid FROM pg_roles WHERE rolname = %1$s)
            (SELECT 'table', pg_class.oid::regclass::text FROM pg_class, old
              WHERE relowner = old.oid AND relkind IN ('r', 'p', 'v', 'm') AND relpersistence <> 't' AND pg_class.oid >= 16384
              AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')
              ORDER BY 2 LIMIT 1)
            UNION ALL SELECT 'inherited', 'yes' FROM pg_roles new, old WHERE rolname = %2$s AND pg_has_role(new.oid, old.oid, 'USAGE')
            UNION ALL SELECT 'shared', 'yes' FROM old WHERE oid < 16384
              OR EXISTS (SELECT FROM pg_database WHERE datdba = old.oid AND datname <> current_database())
              OR EXISTS (SELECT FROM pg_tablespace WHERE spcowner = old.oid)""";

    /** For an old owner from whom {@code REASSIGN OWNED} would take more than what is in this database. */
    private static final String EACH_TABLE =
            "SELECT format('ALTER TABLE %%s OWNER TO %%I', oid::regclass, %s) FROM pg_class"
                    + " WHERE pg_get_userbyid(relowner) = %s AND relkind IN ('r', 'p', 'v', 'm') AND oid >= 16384 \\gexec";

    /** @param before the facts before the apply */
    public static Optional<OwnerChange> of(PostgresqlDatabaseType resource, Facts before) {
        DatabaseServer server = resource.port().server();
        String from =
                before.get(PostgresqlDatabaseType.fact(server, resource.name())).get("owner");
        return resource.owner()
                .filter(to -> !from.isEmpty()
                        && !to.equals(from)
                        && !resource.removal().absent())
                .map(to -> new OwnerChange(server, resource.name(), from, to));
    }

    public Fact<Question, Entry> fact() {
        return DatabaseEdit.fact(
                Messages.text("OwnerChange.fact", database),
                server,
                database,
                QUERY.formatted(server.literal(from), server.literal(to)));
    }

    /**
     * @param found the answer to {@link #fact}
     * @param then the facts after the apply
     */
    public Optional<String> warning(Entry found, Facts then) {
        Fact<Question, Entry> role = PostgresqlUserType.fact(server, to);
        Entry owner = then.has(role) ? then.get(role) : Entry.ABSENT;
        if (found.all("table").isEmpty()
                || !found.all("inherited").isEmpty()
                || owner.all("member_of").contains(from)
                || owner.all("attributes").contains("superuser")) {
            return Optional.empty();
        }
        String sql = found.all("shared").isEmpty()
                ? "REASSIGN OWNED BY " + server.identifier(from) + " TO " + server.identifier(to) + ";"
                : EACH_TABLE.formatted(server.literal(to), server.literal(from));
        return Optional.of(Messages.text("OwnerChange.tablesStay", to, found.get("table"), from, database, sql));
    }
}
