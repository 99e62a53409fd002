package dev.suil.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PrintedRows;
import dev.suil.cli.testing.RealNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What differs between two readings of {@code observe.sh}, and which rows of a report account for it. */
record HostChanges(List<Change> all) {

    private static final Path OBSERVER = Path.of("src/test/resources/nodes/plans/observe.sh");
    private static final Set<String> OF_ACCESS = Set.of("login", "member", "key", "sudo");

    /** What else each type changes, beside the paths in its name. {@code NAME} is its first word. */
    private static final Map<String, String> REACH = Map.ofEntries(
            Map.entry("alternative", "\\w+ (/etc/alternatives|/srv)/NAME"),
            Map.entry("authorized_key", "key NAME .*|\\w+ (/home/NAME[^/]*|/root)/.ssh.*|\\w+ /srv/NAME/.*"),
            Map.entry("certificate", "\\w+ /(srv|etc)/.*"),
            Map.entry("cron", "\\w+ /etc/cron.d/NAME"),
            Map.entry("firewall", "rule .*|unit suil-firewall.*|\\w+ /etc/(suil|systemd).*"),
            Map.entry("group", "\\w+ /etc/(group|gshadow|passwd)-?|member .*"),
            Map.entry("hostname", "kernel hostname|\\w+ /etc/host(s|name)"),
            Map.entry("known_host", "\\w+ .*(known_hosts|/.ssh)"),
            Map.entry("locale", "\\w+ /etc/(default/)?locale.*"),
            Map.entry("mount", "\\w+ /etc/fstab"),
            Map.entry("repository", "\\w+ /etc/apt/.*"),
            Map.entry("service", "unit NAME.*|listens .*|\\w+ /etc/(systemd|rc..d)/.*NAME.*|ran restart.*"),
            Map.entry("sysctl", "kernel NAME|\\w+ /etc/sysctl.*"),
            Map.entry("timezone", "\\w+ /etc/(localtime|timezone)"));

    private static final String OF_USER = "(login|limits) NAME|(member|key|sudo) NAME .*"
            + "|\\w+ (/etc/(passwd|shadow|group|gshadow|sub[ug]id)-?|/home/NAME.*|/var/spool/cron/.*)";

    /** @param comes false if the thing is gone or has another state */
    record Change(String kind, String name, boolean comes) {
        @Override
        public String toString() {
            return kind + " " + name;
        }
    }

    static Map<List<String>, String> observe(RealNodes nodes, String host) {
        Map<List<String>, String> state = new LinkedHashMap<>();
        try {
            nodes.shell(host, Files.readString(OBSERVER))
                    .lines()
                    .map(line -> (line + "\t").split("\t", 3))
                    .filter(words -> words.length == 3)
                    .forEach(words -> state.put(List.of(words[0], words[1]), words[2].strip()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(state).containsKeys(List.of("path", "/etc/passwd"), List.of("login", "root"));
        return state;
    }

    static HostChanges between(Map<List<String>, String> before, Map<List<String>, String> after) {
        return new HostChanges(Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .filter(thing -> !Objects.equals(before.get(thing), after.get(thing)))
                .filter(thing -> !thing.get(1).matches("/etc/(\\.pwd\\.lock|\\w+-|ld.so.cache)"))
                // systemd forgets a unit's last reload when it reloads itself.
                .filter(thing -> !thing.get(0).equals("reloaded") || after.containsKey(thing))
                .map(thing -> thing.get(0).equals("reloaded")
                        ? new Change("unit", thing.get(1), false)
                        : new Change(thing.get(0), thing.get(1), !before.containsKey(thing)))
                .toList());
    }

    boolean has(PrintedRows.Row row) {
        return all.stream().anyMatch(change -> isOf(row, change, true));
    }

    /** A list of copied files needs no row, but can be all that a row changes. */
    List<Change> without(List<PrintedRows.Row> rows) {
        return all.stream()
                .filter(change -> !change.kind().equals("listed"))
                .filter(change -> rows.stream().noneMatch(row -> isOf(row, change, false)))
                .toList();
    }

    List<Change> access() {
        return all.stream().filter(change -> OF_ACCESS.contains(change.kind())).toList();
    }

    /** @param proves whether the change must show that the row has happened; else the row only has to explain it */
    private boolean isOf(PrintedRows.Row row, Change change, boolean proves) {
        String name = row.name();
        String type = row.type();
        Matcher user = Pattern.compile("(?:^| of )user (\\S+)").matcher(row.subject());
        if (user.find()) {
            return matches(OF_USER, user.group(1), change)
                    || !proves && name.equals(user.group(1)) && change.name().startsWith("/");
        } else if (row.subject().matches(".*(postgresql|mariadb)_.*")) {
            return change.kind().equals("database");
        } else if (type.matches("package|upgrade")) {
            return proves
                    ? change.kind().equals("package")
                            && (type.equals("upgrade")
                                    || List.of(name.split(", ")).contains(change.name()))
                    : !change.kind().equals("ran");
        } else if (type.matches("reload|restart") && !name.contains(" ") && !name.isEmpty()) {
            return matches("unit NAME(\\..*)?|ran " + type + " NAME", name, change)
                    || !proves && change.kind().matches("listens|unit");
        } else if (REACH.containsKey(type) && matches(REACH.get(type), name.split(" ", 2)[0], change)) {
            return true;
        } else if (name.startsWith("/") && !type.equals("command")) {
            String path = name.split(": ", 2)[0];
            boolean below = change.name().startsWith(path + "/") && !type.matches("file|line|block|replace");
            return change.name().equals(path)
                    || below
                    || !proves
                            && (path.startsWith(change.name() + "/")
                                    || path.contains("sudoers") && change.kind().equals("sudo")
                                    || path.startsWith("/etc/systemd/")
                                            && change.kind().matches("unit|listens"));
        } else if (REACH.containsKey(type)) {
            return false;
        }
        // A command or a handler. One that starts with "mark" notes its name on the host.
        String mark = (type.equals("command") ? name : row.subject());
        return mark.startsWith("mark ")
                ? change.toString().equals("ran " + mark.substring("mark ".length()))
                        || !proves && !change.kind().equals("ran")
                : !change.kind().equals("ran") || !proves;
    }

    private static boolean matches(String reach, String name, Change change) {
        return change.toString().matches(reach.replace("NAME", Pattern.quote(name)));
    }
}
