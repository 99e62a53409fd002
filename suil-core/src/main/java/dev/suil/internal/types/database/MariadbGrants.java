package dev.suil.internal.types.database;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The MariaDB user privileges, as {@code SHOW GRANTS} prints them. */
public final class MariadbGrants {

    /**
     * Matches privileges on a database, a table or the whole server. Role and procedure grants have a different format.
     */
    private static final Pattern GRANT =
            Pattern.compile("GRANT (.+) ON ((?:[*]|`(?:[^`]|``)+`)[.](?:[*]|`(?:[^`]|``)+`))( WITH GRANT OPTION)?");

    /** Names that the server accepts, but does not print in every version. */
    private static final Map<String, String> OTHER_NAMES = Map.of(
            "ALL", "ALL PRIVILEGES",
            "GRANT", "GRANT OPTION",
            "BINLOG MONITOR", "REPLICATION CLIENT",
            "REPLICATION REPLICA", "REPLICATION SLAVE",
            "REPLICATION REPLICA ADMIN", "REPLICATION SLAVE ADMIN",
            "REPLICA MONITOR", "SLAVE MONITOR",
            "READ ONLY ADMIN", "READ_ONLY ADMIN",
            "SHOW SCHEMAS", "SHOW DATABASES",
            "DELETE VERSIONING ROWS", "DELETE HISTORY");

    /** The name prefix for privilege entries. The rest of the name is the object they apply to, in SQL syntax. */
    public static final String ON = "privileges on ";

    private MariadbGrants() {}

    /** The privileges in a list, without {@code USAGE}, which means none. */
    public static Set<String> words(String list) {
        Set<String> words = new TreeSet<>();
        for (String word : list.split(",(?![^(]*[)])")) {
            String name = word.strip().replaceAll("\\s+", " ");
            String upper = name.indexOf('(') < 0 ? name.toUpperCase(Locale.ROOT) : name;
            words.add(OTHER_NAMES.getOrDefault(upper, upper));
        }
        words.removeAll(List.of("USAGE", ""));
        return words;
    }

    /** Adds the privileges in a line to {@code values}, with a name such as {@code privileges on `shop`.*}. */
    static void read(String line, Map<String, Set<String>> values) {
        Matcher grant = GRANT.matcher(line);
        if (grant.matches()) {
            Set<String> words = words(grant.group(1));
            if (grant.group(3) != null) {
                words.add("GRANT OPTION");
            }
            if (!words.isEmpty()) {
                values.computeIfAbsent(ON + grant.group(2), name -> new TreeSet<>())
                        .addAll(words);
            }
        }
    }
}
