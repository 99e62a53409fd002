package dev.suil.internal.types.database;

import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.List;
import java.util.Optional;

/** The views, triggers, routines and events that MariaDB runs as the account that created them. */
final class MariadbDefiners {

    private static final DatabaseServer SERVER = DatabaseServer.MARIADB;

    /** Starts the name of a row. The rest is the database of the object. */
    private static final String IN = "in ";

    private static final int SHOWN = 3;

    private static final String OBJECTS = """
            SELECT CONCAT('in ', db), CONCAT(kind, ' ', db, '.', name) FROM (
              SELECT 'view' AS kind, table_schema AS db, table_name AS name, definer FROM information_schema.views
              UNION ALL SELECT 'trigger', trigger_schema, trigger_name, definer FROM information_schema.triggers
              UNION ALL SELECT LOWER(routine_type), routine_schema, routine_name, definer FROM information_schema.routines
              UNION ALL SELECT 'event', event_schema, event_name, definer FROM information_schema.events
            ) AS objects WHERE BINARY definer = %s""";

    /** The server opens every table for {@link #OBJECTS}, so it is asked only about an account that exists. */
    private static final String QUERY = """
            SET @suil = IF(EXISTS (SELECT * FROM mysql.user WHERE BINARY CONCAT(User, '@', Host) = %s), %s, 'DO 0');
            PREPARE suil FROM @suil;
            EXECUTE suil""";

    private MariadbDefiners() {}

    static Fact<Question, Entry> fact(String account) {
        String name = SERVER.literal(account);
        return DatabaseEdit.fact(
                Messages.text("MariadbDefiners.fact", account),
                SERVER,
                null,
                QUERY.formatted(name, SERVER.literal(OBJECTS.formatted(name))));
    }

    /** Names the objects of {@code account}, except those that go with their database. Empty if it has none. */
    static Optional<CharSequence> of(String account, Facts facts) {
        Entry found = facts.has(fact(account)) ? facts.get(fact(account)) : Entry.ABSENT;
        List<String> all = found.values().keySet().stream()
                .filter(row -> !isDropped(MariadbDatabaseType.fact(row.substring(IN.length())), facts))
                .flatMap(row -> found.all(row).stream())
                .toList();
        String some = String.join(", ", all.subList(0, Math.min(SHOWN, all.size())));
        return Optional.<CharSequence>of(
                        all.size() <= SHOWN ? some : Message.of("Suggest.andMore", some, all.size() - SHOWN))
                .filter(any -> !all.isEmpty());
    }

    private static boolean isDropped(Fact<Question, Entry> database, Facts facts) {
        return facts.has(database) && facts.get(database).equals(Entry.ABSENT);
    }
}
