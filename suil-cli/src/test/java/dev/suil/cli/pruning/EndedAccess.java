package dev.suil.cli.pruning;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.cli.laws.JsonRun;
import dev.suil.cli.testing.PrintedRows;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The clients of a {@link UsedHost} whose access a report calls ended, each with the words that say so. */
final class EndedAccess {

    private static final Pattern DATABASE = Pattern.compile("(postgresql|mariadb)_user (\\w+)(?:@([\\w.:]+))?");
    private static final Pattern PASSWORD = Pattern.compile("password of user (\\w+)");

    /** The JSON of {@code diff} has no rows of access. The first pattern that matches gives the way. */
    private static final List<Map.Entry<String, Pattern>> ROWS = List.of(
            Map.entry("key", Pattern.compile(". (\\w+) (?:no longer )?logs in with .*key.*")),
            Map.entry("account", Pattern.compile(". (\\w+) no longer logs in(?: \\(with --prune\\))?")),
            Map.entry("group", Pattern.compile(". (\\w+) (?:leaves|joins) the group .*")),
            Map.entry("sudo", Pattern.compile(". sudo rule: (\\w+) .*")),
            Map.entry("right", Pattern.compile(". ().*")));

    private final String farAddress;
    private final Map<String, String> ends = new TreeMap<>();
    private final Set<String> begins = new HashSet<>();

    private EndedAccess(UsedHost host) {
        farAddress = host.address();
    }

    static Map<String, String> inApply(UsedHost host, JsonRun run) {
        return of(host, run).result();
    }

    /** The clients whose access the apply ends, and gives again in another way. */
    static Set<String> moved(UsedHost host, JsonRun run) {
        EndedAccess all = of(host, run);
        all.begins.retainAll(all.ends.keySet());
        return all.begins;
    }

    private static EndedAccess of(UsedHost host, JsonRun run) {
        EndedAccess all = new EndedAccess(host);
        for (JsonNode step : run.steps()) {
            for (JsonNode access : step.path("access")) {
                if (step.path("outcome").asText().equals("done")) {
                    all.add(
                            access.path("effect").asText(),
                            access.path("way").asText(),
                            access.path("who").asText(),
                            access.toString());
                }
            }
        }
        return all;
    }

    static Map<String, String> inDiff(UsedHost host, PrintedRows diff) {
        EndedAccess all = new EndedAccess(host);
        // diff cannot know who has created an account, and may say so.
        boolean onlyKeys = diff.text().contains("only the accounts that suil created");
        for (String row : diff.access()) {
            for (Map.Entry<String, Pattern> way : ROWS) {
                Matcher who = way.getValue().matcher(row);
                if (who.matches()) {
                    String kind = onlyKeys && way.getKey().equals("account") ? "key" : way.getKey();
                    all.add(row.startsWith("-") ? "ends" : "begins", kind, who.group(1), row);
                    break;
                }
            }
        }
        return all.result();
    }

    private void add(String effect, String way, String who, String words) {
        for (String client : clients(way, who, words)) {
            if (effect.equals("ends")) {
                ends.put(client, words);
            } else {
                begins.add(client);
            }
        }
    }

    /** On this host, every group gives sudo, and nobody has two keys or two rules. */
    private List<String> clients(String way, String who, String words) {
        Matcher database = DATABASE.matcher(words);
        if (database.find()) {
            String client = database.group(1) + "-" + database.group(2);
            String from = database.group(3);
            if (from == null || from.equals("127.0.0.1")) {
                return List.of(client);
            }
            return from.equals(farAddress) ? List.of(client + "-far") : List.of();
        }
        Matcher password = PASSWORD.matcher(words);
        return switch (way) {
            case "account" -> List.of("key-" + who, "password-" + who);
            case "key" -> List.of("key-" + who);
            case "group", "sudo" -> List.of("sudo-" + who);
            default -> password.find() ? List.of("password-" + password.group(1)) : List.of();
        };
    }

    /** Access that also begins has only moved. */
    private Map<String, String> result() {
        ends.keySet().removeAll(begins);
        return ends;
    }
}
