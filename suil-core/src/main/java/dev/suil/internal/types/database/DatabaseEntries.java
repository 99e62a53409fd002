package dev.suil.internal.types.database;

import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads users and databases from database servers. One process per server runs all queries. */
public final class DatabaseEntries extends BuiltInSource<DatabaseEntries.Question, DatabaseEntries.Entry> {

    public static final DatabaseEntries INSTANCE = new DatabaseEntries();

    private static final Pattern ESCAPED = Pattern.compile("\\\\(.)");

    /** These are neither shown nor recorded: a password could be guessed from them. */
    private static final Set<String> HIDDEN = Set.of("digest", "salt", "seed");

    /** These matter only to pruning. */
    private static final Set<String> UNSHOWN = Set.of("held", "holds", "loses", "own");

    /**
     * A query for a server.
     *
     * @param about a description of the object for messages, such as {@code postgresql_user shop}
     * @param database the PostgreSQL database to query; null if that does not matter
     * @param query returns rows with a name and a value, and one of them has the name {@code name} if the object exists
     */
    public record Question(
            String about, DatabaseServer server, @Nullable String database, String query) {
        @Override
        public String toString() {
            return about + server.suffix();
        }
    }

    /** Whether a server has answered. */
    public enum Server {
        ANSWERS,
        /** The server is not installed, so the object does not exist. */
        MISSING,
        /** The server is not running, or an earlier operation installs it. */
        UNKNOWN
    }

    /**
     * The properties of a database object.
     *
     * @param values the values by name; empty if the object does not exist
     */
    public record Entry(Server server, Map<String, Set<String>> values) {

        public static final Entry ABSENT = new Entry(Server.ANSWERS, Map.of());
        public static final Entry MISSING = new Entry(Server.MISSING, Map.of());
        public static final Entry UNKNOWN = new Entry(Server.UNKNOWN, Map.of());

        public Entry {
            Map<String, Set<String>> sorted = new TreeMap<>();
            values.forEach((name, all) -> sorted.put(name, Collections.unmodifiableSet(new TreeSet<>(all))));
            values = Collections.unmodifiableMap(sorted);
        }

        public boolean exists() {
            return values.containsKey("name");
        }

        /** All values with that name. */
        public Set<String> all(String name) {
            return values.getOrDefault(name, Set.of());
        }

        /** The value with that name, or an empty string. */
        public String get(String name) {
            return all(name).stream().findFirst().orElse("");
        }

        /** Returns a copy with the values for {@code name} replaced and the server marked as answering. */
        public Entry with(String name, Collection<String> all) {
            Map<String, Set<String>> changed = new HashMap<>(values);
            changed.put(name, new TreeSet<>(all));
            return new Entry(Server.ANSWERS, changed);
        }

        /** Returns a copy without one of the values for {@code name}. */
        Entry without(String name, String value) {
            return with(
                    name, all(name).stream().filter(one -> !one.equals(value)).toList());
        }

        /** Does not show the password digest. */
        @Override
        public String toString() {
            return server + " " + values.keySet();
        }
    }

    private DatabaseEntries() {
        super("database");
    }

    /** Predicts the facts for missing servers after an operation that may install them. */
    public static Map<Fact<?, ?>, Object> unsettled(Facts facts) {
        Map<Fact<?, ?>, Object> unsettled = new HashMap<>();
        for (Fact<?, ?> fact : facts.all()) {
            if (fact.source() == INSTANCE && Entry.MISSING.equals(facts.get(fact))) {
                unsettled.put(fact, Entry.UNKNOWN);
            }
        }
        return unsettled;
    }

    @Override
    public String script(List<Question> keys) {
        StringBuilder script =
                new StringBuilder(DatabaseServer.CLIENTS + Bundled.script(DatabaseEntries.class, "database-ask.sh"));
        byServer(keys).forEach((server, questions) -> {
            StringBuilder sql = new StringBuilder("SELECT 'answers';\n").append(server.localOnly());
            for (Question question : questions) {
                String print = server.print(question.query());
                sql.append(question.database() == null ? print : server.ifExists(question.database(), print))
                        .append("SELECT 'end';\n");
            }
            script.append("suil_ask ").append(server.words()).append(' ').append(Sh.quote(sql.toString()));
            script.append('\n');
        });
        return script.toString();
    }

    private static Map<DatabaseServer, List<Question>> byServer(List<Question> keys) {
        return keys.stream().collect(Collectors.groupingBy(Question::server, LinkedHashMap::new, Collectors.toList()));
    }

    @Override
    public Map<Question, Entry> parse(byte[] output, List<Question> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<Question, Entry> entries = new HashMap<>();
        byServer(keys).forEach((server, questions) -> {
            String first = answer.next();
            if (first.startsWith("failed ")) {
                throw new FactException(
                        Messages.text("DatabaseEntries.cannotRead", server, first.substring("failed ".length())));
            }
            for (Question question : questions) {
                entries.put(
                        question,
                        switch (first) {
                            case "answers" -> entry(answer);
                            case "missing" -> Entry.MISSING;
                            case "silent" -> Entry.UNKNOWN;
                            default -> throw answer.wrong();
                        });
            }
        });
        answer.end();
        return entries;
    }

    private static Entry entry(AnswerReader answer) {
        Map<String, Set<String>> values = new HashMap<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            int tab = line.indexOf('\t');
            if (tab >= 0) {
                values.computeIfAbsent(line.substring(0, tab), name -> new TreeSet<>())
                        .add(unescaped(line.substring(tab + 1)));
            } else if (line.startsWith("GRANT ")) {
                MariadbGrants.read(unescaped(line), values);
            } else {
                throw answer.wrong();
            }
        }
        return new Entry(Server.ANSWERS, values);
    }

    private static String unescaped(String value) {
        return ESCAPED.matcher(value)
                .replaceAll(escaped -> Matcher.quoteReplacement(
                        switch (escaped.group(1)) {
                            case "t" -> "\t";
                            case "n" -> "\n";
                            default -> escaped.group(1);
                        }));
    }

    @Override
    public boolean isKnown(Entry entry) {
        return entry.server() != Server.UNKNOWN;
    }

    @Override
    public Object shown(Entry entry) {
        Map<String, Object> shown = new TreeMap<>();
        shown.put("exists", isKnown(entry) ? entry.exists() : Messages.text("Change.unknown"));
        entry.values().forEach((name, all) -> {
            if (!HIDDEN.contains(name) && !UNSHOWN.contains(name)) {
                shown.put(name, List.copyOf(all));
            }
        });
        return shown;
    }
}
