package dev.suil.internal.types.database;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.database.DatabaseEntries.Question;
import dev.suil.resource.Fact;
import dev.suil.resource.Need;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Changes a MariaDB user's privileges. */
final class MariadbPrivileges {

    private static final String ALL = "ALL PRIVILEGES";
    private static final String GRANT_OPTION = "GRANT OPTION";

    /** {@code shop.*}, {@code shop.orders} or {@code *.*}. */
    private static final Pattern LEVEL = Pattern.compile("([^.`]+)[.]([^.`]+)");

    private MariadbPrivileges() {}

    /** Checks the privileges of an item, and returns them with the names that {@link MariadbGrants} gives them. */
    static Map<String, String> levels(Map<String, String> given) {
        Map<String, String> levels = new TreeMap<>();
        given.forEach((level, list) -> {
            Matcher parts = LEVEL.matcher(level);
            if (!parts.matches()
                    || parts.group(1).equals("*") && !parts.group(2).equals("*")) {
                throw new BadResource(Messages.text("MariadbPrivileges.invalidTarget", level));
            } else if (!list.matches("[A-Za-z_ ]+(,[A-Za-z_ ]+)*")) {
                throw new BadResource(Messages.text("MariadbPrivileges.invalidPrivileges", level, list));
            }
            levels.put(
                    MariadbGrants.ON + name(parts.group(1), parts.group(2)),
                    String.join(", ", MariadbGrants.words(list)));
        });
        return levels;
    }

    /**
     * Requires the server to list each privilege. Under a name that suil does not know, a privilege would be granted and
     * then revoked.
     *
     * @param wanted the result of {@link #levels}
     */
    static List<Need> needs(Map<String, String> wanted) {
        Fact<Question, Entry> listed = DatabaseEdit.fact(
                Messages.text("MariadbPrivileges.fact"),
                DatabaseServer.MARIADB,
                null,
                "SELECT 'name', 'privileges'; SHOW PRIVILEGES");
        return MariadbGrants.words(String.join(",", wanted.values())).stream()
                .filter(word -> !word.equals(ALL))
                .map(word -> Need.of(
                        listed,
                        server -> !server.exists()
                                || MariadbGrants.words(
                                                String.join(",", server.values().keySet()))
                                        .contains(word),
                        Messages.text("MariadbPrivileges.unknown", word)))
                .toList();
    }

    /** In a database-level grant, an unescaped underscore would match any character. */
    private static String name(String database, String table) {
        return table.equals("*")
                ? (database.equals("*") ? "*" : identifier(database.replaceAll("(?<!\\\\)_", "\\\\_"))) + ".*"
                : identifier(database) + "." + identifier(table);
    }

    private static String identifier(String name) {
        return DatabaseServer.MARIADB.identifier(name);
    }

    /** @param wanted the result of {@link #levels} */
    static void set(DatabaseEdit edit, Entry is, String user, Map<String, String> wanted) {
        Set<String> levels = new TreeSet<>(wanted.keySet());
        is.values().keySet().stream()
                .filter(name -> name.startsWith(MariadbGrants.ON))
                .forEach(levels::add);
        for (String level : levels) {
            Set<String> then = MariadbGrants.words(wanted.getOrDefault(level, ""));
            edit.set(level, then, change(level, user, is.all(level), then));
        }
    }

    /** The levels on which {@link #set} takes a privilege away. */
    static List<String> reduced(Entry is, Map<String, String> wanted) {
        return is.values().keySet().stream()
                .filter(level -> level.startsWith(MariadbGrants.ON))
                .filter(level -> is.all(level).stream()
                        .anyMatch(word -> !includes(MariadbGrants.words(wanted.getOrDefault(level, "")), word)))
                .toList();
    }

    static boolean includes(Set<String> words, String word) {
        return words.contains(word) || words.contains(ALL) && !word.equals(GRANT_OPTION);
    }

    /** Grants before revoking, so retained privileges are never lost, except briefly when {@code ALL} is reduced. */
    static String change(String name, String user, Set<String> is, Set<String> wanted) {
        String on = " ON " + name.substring(MariadbGrants.ON.length());
        Set<String> granted = new TreeSet<>(wanted);
        String option = granted.remove(GRANT_OPTION) ? " WITH " + GRANT_OPTION : "";
        String grant = wanted.isEmpty()
                ? ""
                : "GRANT " + (granted.isEmpty() ? "USAGE" : String.join(", ", granted)) + on + " TO " + user + option
                        + ";\n";
        Set<String> revoked = new TreeSet<>(is);
        revoked.removeAll(wanted);
        if (granted.contains(ALL)) {
            revoked.removeIf(word -> !word.equals(GRANT_OPTION));
        }
        StringBuilder sql = new StringBuilder(grant);
        revoked.forEach(word -> sql.append("REVOKE " + word + on + " FROM " + user + ";\n"));
        return sql + (revoked.contains(ALL) ? grant : "");
    }
}
