package dev.suil.internal.types.database;

import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Partial;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.resource.Description;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

@Description("A MariaDB database, on the server of the same host.")
public record MariadbDatabaseType(
        String name,

        @Description("The default character set of new tables, such as `utf8mb4`. Default: that of the server.")
        Optional<String> charset,

        @Description(
                "The default collation of new tables, such as `utf8mb4_unicode_ci`. Default: that of the character set.")
        Optional<String> collation,

        DatabaseRemoval removal)
        implements ExplainsSteps, Warns, ResourceType, Partial {

    private static final DatabaseServer SERVER = DatabaseServer.MARIADB;

    /** Names in information_schema are case-insensitive, unlike database names. Old servers report utf8mb3 as utf8. */
    private static final String QUERY = """
            SELECT 'name', schema_name FROM information_schema.schemata WHERE BINARY schema_name = @name@
            UNION ALL SELECT 'charset', IF(default_character_set_name = 'utf8', 'utf8mb3', default_character_set_name)
              FROM information_schema.schemata WHERE BINARY schema_name = @name@
            UNION ALL SELECT 'collation', REPLACE(default_collation_name, 'utf8_', 'utf8mb3_')
              FROM information_schema.schemata WHERE BINARY schema_name = @name@
            UNION ALL (SELECT 'table', table_name FROM information_schema.tables
              WHERE table_schema = @name@ AND BINARY table_schema = @name@ LIMIT 1);
            SELECT 'server', @@socket FROM information_schema.schemata WHERE BINARY schema_name = @name@""";

    public MariadbDatabaseType {
        DatabaseEdit.checkName(Messages.text("Check.database"), name, 64);
        charset = charset.map(given -> word("charset", given).replaceFirst("^utf8$", "utf8mb3"));
        collation = collation.map(given -> word("collation", given).replaceFirst("^utf8_", "utf8mb3_"));
        removal.check(name);
    }

    private static String word(String field, String given) {
        if (!given.matches("[A-Za-z0-9_]+")) {
            throw new BadResource(Messages.text("MariadbDatabaseType.invalidName", field, given));
        }
        return given.toLowerCase(Locale.ROOT);
    }

    private Fact<Question, Entry> fact() {
        return fact(name);
    }

    static Fact<Question, Entry> fact(String name) {
        return DatabaseEdit.fact(
                "mariadb_database " + name, SERVER, null, QUERY.replace("@name@", SERVER.literal(name)));
    }

    @Override
    public ResourceId id() {
        return new ResourceId("mariadb_database", name);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(fact());
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(KeptDatabase.claim(SERVER, name, removal.absent()));
    }

    @Override
    public List<Need> needs() {
        return List.of(DatabaseEdit.answers(fact()));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        DatabaseEdit edit = new DatabaseEdit("database", name, fact(), facts, force);
        String database = SERVER.identifier(name);
        if (removal.absent()) {
            return edit.remove(removal);
        }
        String alter = "ALTER DATABASE " + database
                + charset.map(one -> " CHARACTER SET " + one).orElse("")
                + collation.map(one -> " COLLATE " + one).orElse("") + ";";
        edit.create("CREATE DATABASE IF NOT EXISTS " + database + ";");
        charset.ifPresent(one -> edit.set("charset", List.of(one), alter));
        collation.ifPresent(one -> edit.set("collation", List.of(asStored(one, facts.get(fact()))), alter));
        return edit.plan();
    }

    /** A collation such as {@code uca1400_ai_ci} fits several character sets. The server puts the name of the set first. */
    private String asStored(String wanted, Entry is) {
        String full = charset.orElse(is.get("charset")) + "_" + wanted;
        return full.equals(is.get("collation")) ? full : wanted;
    }

    @Override
    public List<Message> risks() {
        return removal.risks(name, SERVER.toString());
    }

    @Override
    public StepRole role() {
        return StepRole.NAMED;
    }
}
