package dev.suil.internal.types.database;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Partial;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.internal.types.system.Locales;
import dev.suil.resource.Claim;
import dev.suil.resource.Description;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

@Description("A PostgreSQL database, on the server of the same host.")
public record PostgresqlDatabaseType(
        String name,

        @Description(
                "The role that owns the database. A new owner also gets the old one's objects in it. Default for a new one: `postgres`.")
        Optional<String> owner,

        @Description("The encoding, such as `UTF8`. It cannot be changed later. Default: as in `template1`.")
        Optional<String> encoding,

        @Description(
                "The locale that decides how text is sorted and compared, such as `de_DE.UTF-8`. It cannot be changed"
                        + " later. Default: as in `template1`.")
        Optional<String> locale,

        @Description("Extensions that the database must have. Other extensions are kept.")
        Optional<List<String>> extensions,

        @Description(
                "Create it without `CONNECT` for `PUBLIC`, so that only its owner and users with privileges can connect."
                        + " A database that exists stays as it is. Default: no.")
        boolean createClosed,

        PostgresqlPort port,
        DatabaseRemoval removal)
        implements ExplainsSteps, Warns, ResourceType, Partial {

    private static final String MOVE_OBJECTS = Bundled.text(PostgresqlDatabaseType.class, "move-objects.sql");

    private static final String QUERY = """
            WITH this AS (SELECT * FROM pg_database WHERE datname = current_database())
            SELECT 'name', datname::text FROM this
            UNION ALL SELECT 'server', current_setting('port') FROM this
            UNION ALL SELECT 'owner', pg_get_userbyid(datdba)::text FROM this
            UNION ALL SELECT 'encoding', pg_encoding_to_char(encoding)::text FROM this
            UNION ALL SELECT 'locale', datcollate::text FROM this
            UNION ALL SELECT 'extensions', extname::text FROM pg_extension
            UNION ALL (SELECT 'table', pg_class.oid::regclass::text FROM pg_class
              WHERE relkind IN ('r', 'p', 'm') AND relpersistence <> 't' AND pg_class.oid >= 16384
              AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')
              LIMIT 1)""";

    public PostgresqlDatabaseType {
        DatabaseEdit.checkName(Messages.text("Check.database"), name, 63);
        encoding = encoding.map(given -> given.toUpperCase(Locale.ROOT).replace("UTF-8", "UTF8"));
        removal.check(name);
    }

    /** The fact for a database. */
    static Fact<Question, Entry> fact(DatabaseServer server, String name) {
        return DatabaseEdit.fact("postgresql_database " + name, server, name, QUERY);
    }

    /** Whether {@code fact} is about a database. */
    static boolean isDatabase(Fact<?, ?> fact) {
        return fact.key() instanceof Question question && question.query().equals(QUERY);
    }

    private Fact<Question, Entry> available() {
        return DatabaseEdit.fact(
                Messages.text("PostgresqlDatabaseType.extensions"),
                server(),
                null,
                "SELECT 'name', 'extensions' UNION ALL SELECT 'extensions', name::text FROM pg_available_extensions");
    }

    @Override
    public ResourceId id() {
        return server().id("database", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(fact(server(), name));
    }

    @Override
    public Footprint footprint() {
        List<Claim> claims = new ArrayList<>(List.of(KeptDatabase.claim(server(), name, removal.absent())));
        if (!removal.absent()) {
            owner.filter(role -> !role.equals("postgres")).ifPresent(role -> claims.add(kept("owner", "owner", role)));
            extensions.orElse(List.of()).forEach(one -> claims.add(kept("extension " + one, "extensions", one)));
        }
        return new Footprint(claims);
    }

    private Claim kept(String what, String field, String value) {
        return DatabaseObject.part(what, id(), new KeptDatabase(server(), name, field, value).removal());
    }

    @Override
    public Optional<String> contradiction(Resource earlier) {
        if (!(earlier instanceof PostgresqlDatabaseType other) || !other.id().equals(id()) || other.removal.absent()) {
            return Optional.empty();
        }
        return encoding.isPresent() && other.encoding.isEmpty() || locale.isPresent() && other.locale.isEmpty()
                ? Optional.of(Messages.text(
                        "Combination.onlyInFirst",
                        locale.isPresent() && other.locale.isEmpty() ? "locale" : "encoding"))
                : Optional.empty();
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>(List.of(DatabaseEdit.answers(fact(server(), name))));
        needs.add(DatabaseEdit.writable(server()));
        owner.ifPresent(role -> needs.add(DatabaseEdit.exists(
                PostgresqlUserType.fact(server(), role), Messages.text("PostgresqlDatabaseType.owner", role))));
        locale.ifPresent(one -> needs.add(Need.of(
                Locales.of(one), usable -> usable, Messages.text("PostgresqlDatabaseType.missingLocale", one))));
        extensions
                .orElse(List.of())
                .forEach(one -> needs.add(Need.of(
                        available(),
                        server -> !server.exists() || server.all("extensions").contains(one),
                        Messages.text("PostgresqlDatabaseType.missingExtension", one))));
        return needs;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Entry is = facts.get(fact(server(), name));
        DatabaseEdit edit = new DatabaseEdit("database", name, fact(server(), name), facts, force);
        String database = server().identifier(name);
        if (removal.absent()) {
            return edit.remove(removal);
        }
        edit.create(creation(database));
        encoding.ifPresent(wanted -> keep(edit, "encoding", is, wanted));
        locale.ifPresent(wanted -> keep(edit, "locale", is, wanted));
        owner.ifPresent(role -> own(edit, is, role));
        Work plan = edit.plan();
        Parts parts = new Parts(facts, force).add("", plan);
        extensions.ifPresent(all -> extensions(facts.with(plan.predicted()).get(fact(server(), name)), all, parts));
        return parts.plan();
    }

    /** A new owner of the database alone could not use its tables, and the old one could still delete them. */
    private void own(DatabaseEdit edit, Entry is, String role) {
        String sql = "ALTER DATABASE " + server().identifier(name) + " OWNER TO " + server().identifier(role) + ";";
        if (is.exists() && !is.get("owner").equals(role)) {
            edit.risk(Message.of("PostgresqlDatabaseType.objectsMove", role, is.get("owner"), name));
            sql = DatabaseServer.connect(name) + "BEGIN;\nSET LOCAL suil.owner = " + server().literal(role) + ";\n"
                    + MOVE_OBJECTS + sql + "\nCOMMIT;";
        }
        edit.set("owner", List.of(role), sql);
    }

    /** Sets a property that can only be chosen when the database is created. */
    private static void keep(DatabaseEdit edit, String what, Entry is, String wanted) {
        if (!is.exists()) {
            edit.set(what, List.of(wanted), "");
        } else if (!Locales.listedName(wanted).equals(Locales.listedName(is.get(what)))) {
            throw new PlanException(
                    Messages.text("PostgresqlDatabaseType.immutableSetting", what, is.get(what), wanted));
        }
    }

    private String creation(String database) {
        // Only template0 can be copied with other settings.
        String from = encoding.isPresent() || locale.isPresent() ? "template0" : "template1";
        String options = owner.map(role -> " OWNER " + server().identifier(role))
                        .orElse("")
                + " TEMPLATE " + server().identifier(from)
                + encoding.map(one -> " ENCODING " + server().literal(one)).orElse("")
                + locale.map(server()::literal)
                        .map(one -> " LC_COLLATE " + one + " LC_CTYPE " + one)
                        .orElse("");
        return "SELECT " + server().literal("CREATE DATABASE " + database + options)
                + (createClosed
                        ? ", " + server().literal("REVOKE CONNECT ON DATABASE " + database + " FROM PUBLIC")
                        : "")
                + " WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = " + server().literal(name) + ") \\gexec";
    }

    private void extensions(Entry is, List<String> wanted, Parts parts) {
        Set<String> then = new TreeSet<>(is.all("extensions"));
        boolean differs = then.addAll(wanted);
        StringBuilder sql = new StringBuilder(DatabaseServer.connect(name));
        wanted.forEach(one -> sql.append("CREATE EXTENSION IF NOT EXISTS ")
                .append(server().identifier(one))
                .append(" CASCADE;\n"));
        parts.step(
                differs,
                StepChange.of("extensions", String.join(", ", is.all("extensions")), String.join(", ", then)),
                server().operation(Messages.text("PostgresqlDatabaseType.addExtensions", name), sql.toString()),
                Map.of(fact(server(), name), is.with("extensions", then)));
    }

    private DatabaseServer server() {
        return port.server();
    }

    @Override
    public List<Message> risks() {
        return removal.risks(name, server().toString());
    }

    @Override
    public StepRole role() {
        return StepRole.NAMED;
    }
}
