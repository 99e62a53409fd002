package dev.suil.internal.types.database;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    private static final String MISSING = Bundled.text(PostgresqlPrivileges.class, "missing-privileges.sql");
    private static final String HELD = Bundled.text(PostgresqlPrivileges.class, "held-privileges.sql");

    private static final String QUERY = """
            SELECT 'name', current_database()::text
            UNION ALL SELECT 'missing', count(*)::text FROM missing HAVING count(*) > 0
            UNION ALL (SELECT 'holds', 'some' FROM held LIMIT 1)
            UNION ALL SELECT 'held', mark FROM held WHERE EXISTS (SELECT FROM wrong)
            UNION ALL (SELECT 'loses', 'some' FROM wrong, aclexplode(acl)
              WHERE grantee = wrong.oid AND privilege_type <> ALL (string_to_array(wanted, ', ')) LIMIT 1)
            UNION SELECT 'passed on', unnest(losers) FROM missing""";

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

    /**
     * The fact's entry exists if the database does. It holds the number of statements still needed, if any, and the
     * roles that lose privileges through them.
     */
    Fact<Question, Entry> fact() {
        return DatabaseEdit.fact(
                Messages.text("PostgresqlPrivileges.fact", role, database, level),
                server,
                database,
                missing() + HELD + QUERY);
    }

    /** The marks of all privileges of the level that the role has. {@link #fact} has them only if one is wrong. */
    Fact<Question, Entry> held() {
        return DatabaseEdit.fact(
                Messages.text("PostgresqlPrivileges.held", role, database, level),
                server,
                database,
                missing() + HELD + "SELECT 'held', mark FROM held");
    }

    /** The SQL that revokes the privileges of the level, except those with these marks. */
    String revokeExcept(Set<String> marks) {
        return DatabaseServer.connect(database) + "BEGIN;\n" + missing() + HELD
                + "SELECT revoking FROM held WHERE mark <> ALL (string_to_array("
                + server.literal(String.join(" ", marks)) + ", ' ')) \\gexec\nCOMMIT;\n";
    }

    /** The risk if other roles have their privileges from this one. */
    Optional<Message> risk(Facts facts) {
        Set<String> losers = facts.get(fact()).all("passed on");
        return losers.isEmpty()
                ? Optional.empty()
                : Optional.of(Message.of("PostgresqlPrivileges.passedOn", String.join(", ", losers), database, role));
    }

    private String missing() {
        boolean writes = level.equals("write");
        boolean reads = writes || level.equals("read");
        return MISSING.replace("@none@", String.valueOf(level.equals("none")))
                .replace("@database@", reads ? "CONNECT" : level.equals("none") ? "" : level)
                .replace("@schemas@", reads ? "USAGE" : "")
                .replace("@sequences@", writes ? "SELECT, UPDATE, USAGE" : reads ? "SELECT" : "")
                .replace("@tables@", writes ? "DELETE, INSERT, SELECT, UPDATE" : reads ? "SELECT" : "")
                .replace("@role@", server.literal(role));
    }

    /** @param exists whether the role exists at this point */
    void plan(boolean exists, Facts facts, Parts parts) {
        Entry is = facts.get(fact());
        boolean isNew = !exists || !is.exists();
        boolean differs = isNew && !level.equals("none") || !is.get("missing").isEmpty();
        parts.step(
                differs,
                StepChange.of("privileges in " + database, exists ? "others" : null, level)
                        .ofItems(
                                exists && level.equals("none") ? List.of("others") : List.of(),
                                level.equals("none") ? List.of() : List.of(level)),
                server.operation(
                        Messages.text("PostgresqlPrivileges.grant", role, database, level),
                        DatabaseServer.connect(database) + "BEGIN;\n" + missing()
                                + "SELECT revoking, granting FROM missing ORDER BY step \\gexec\nCOMMIT;\n"),
                Map.of(fact(), Entry.ABSENT.with("name", List.of(database))));
    }
}
