package dev.suil.ssh.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.step.StepSummary.Certainty;
import dev.suil.internal.step.Way;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.types.network.PortAccess;
import dev.suil.internal.types.paths.LineAccess;
import dev.suil.plan.Step.Kind;
import dev.suil.ssh.internal.stored.ReviewedPlan;
import dev.suil.ssh.internal.stored.StoredNode;
import dev.suil.ssh.internal.stored.StoredPlan;
import dev.suil.ssh.report.Diffs;
import dev.suil.ssh.report.Report;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each step of a plan is a row of its report, or is counted in a fold, unless it is only read again. Risks, removals and access are always rows. */
final class ReportLawTest {

    private static final List<String> MODULES = List.of("own", "shop", "nginx", "hardening", "logs", "chrony");
    private static final Pattern FOLD = Pattern.compile(
            "(?m)^ +and (\\d+) \\w+ (?:like|with|whose)|~ file \\S+  (\\d+) edits|(\\d+) steps? not needed|(\\d+) checks? of the module");
    private static final Pattern SUMMARY = Pattern.compile("(?m)^ +[+~] (?:nginx|hardening|logs|chrony|setup)  (.*)");

    @TempDir
    Path workspace;

    private final List<StoredNode.Resource> steps = new ArrayList<>();
    private final List<PlannedLeftover> leftovers = new ArrayList<>();
    private final List<String> removals = new ArrayList<>();
    private final List<String> access = new ArrayList<>();
    private final Map<String, StepSummary> summaries = new HashMap<>();
    private int names;

    static IntStream seeds() {
        return IntStream.range(0, 100);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void nothingIsLost(int seed) {
        Random random = new Random(seed);
        List<List<StoredNode.Resource>> items = IntStream.range(0, 1 + random.nextInt(14))
                .mapToObj(item -> item(random, MODULES.get(random.nextInt(MODULES.size())), "m.yaml:" + item))
                .toList();
        String risk = "the data of n" + seed + " is deleted";
        List<StoredNode> nodes = IntStream.range(0, 1 + random.nextInt(3))
                .mapToObj(node -> node(
                        "host" + node,
                        items.stream()
                                .filter(item -> node == 0 || random.nextBoolean())
                                .flatMap(List::stream)
                                .toList(),
                        "own: " + risk))
                .toList();
        Map<String, PlanSummary> stored = new HashMap<>();
        nodes.forEach(node -> stored.put(
                node.name(),
                new PlanSummary(
                        node.resources().stream()
                                .map(step -> summaries.get(step.resource()))
                                .toList(),
                        node.risks(),
                        List.of(),
                        null,
                        null,
                        null,
                        null)));
        Report report = Report.of(new ReviewedPlan(
                        new StoredPlan(
                                RunJson.of(Run.all()),
                                null,
                                false,
                                List.of(),
                                false,
                                "now",
                                nodes,
                                List.of(),
                                StoredFormat.NUMBER,
                                StoredFormat.VERSION,
                                false,
                                List.of(),
                                List.of(),
                                stored),
                        Map.of()))
                .withWorkspace(workspace);
        String text = report.withDiffs(Diffs.SHORT).text();

        String full = report.text();
        assertThat(steps).allMatch(step -> isRow(full, step.resource()), "a row with --diff full");
        String rows = SUMMARY.matcher(text).replaceAll("");
        assertThat(steps.stream()
                        .filter(step -> !isRow(rows, step.resource()))
                        .filter(step -> !"holds".equals(step.changes().get(0).preview()))
                        .count())
                .as(text)
                .isEqualTo(counted(text));
        assertThat(text).startsWith("Risks on ").containsOnlyOnce(risk);
        assertThat(removals).as(text).allMatch(removal -> isRow(block(text, "Removals"), removal));
        assertThat(access).as(text).allMatch(block(text, "Access")::contains);
        assertThat(List.of(
                        report.withDiffs(Diffs.SHORT).markdown(),
                        report.withDiffs(Diffs.SHORT).html()))
                .allSatisfy(page -> assertThat(Stream.concat(access.stream(), Stream.of(risk)))
                        .allMatch(page::contains));
    }

    private static boolean isRow(String text, String resource) {
        String[] id = resource.replaceFirst("^leftover ", "").split(" ", 2);
        return Pattern.compile("(?m)^ +[-+~>?] " + id[0] + " (\\S+, )*" + Pattern.quote(id[1]) + "(,| |$)")
                .matcher(text)
                .find();
    }

    private static long counted(String text) {
        long count = FOLD.matcher(text)
                .results()
                .mapToLong(fold -> IntStream.rangeClosed(1, 4)
                        .filter(group -> fold.group(group) != null)
                        .map(group -> Integer.parseInt(fold.group(group)))
                        .sum())
                .sum();
        for (MatchResult summary : SUMMARY.matcher(text).results().toList()) {
            for (String part : summary.group(1).split(", ", -1)) {
                String[] words = part.split(" ", -1);
                count += words[0].matches("\\d+")
                        ? Integer.parseInt(words[0])
                        : words[0].equals("package") ? words.length - 1 : 1;
            }
        }
        return count;
    }

    private static String block(String text, String heading) {
        return Stream.of(text.split("\n\n", -1))
                .filter(block -> block.startsWith(heading))
                .findFirst()
                .orElse("");
    }

    private StoredNode node(String name, List<StoredNode.Resource> own, String risk) {
        List<PlannedLeftover> left = leftovers.stream()
                .filter(one -> own.stream().anyMatch(step -> step.resource().equals("leftover " + one.name())))
                .toList();
        return new StoredNode(
                name, "main", "would_change", null, List.of(), own, List.of(), List.of(risk), left, null, null);
    }

    /** The steps of one item, which can be a loop. */
    private List<StoredNode.Resource> item(Random random, String module, String place) {
        int kind = random.nextInt(13);
        String file = "/etc/" + name();
        boolean alike = random.nextBoolean();
        List<StoredNode.Resource> item = new ArrayList<>();
        for (int left = List.of(1, 1, 2, 9, 25).get(random.nextInt(5)); left > 0; left--) {
            String name = name();
            String line = alike && random.nextInt(10) > 0 ? "same" : name();
            String id = "file /srv/" + name;
            List<ChangeRow> changes = List.of(value("type", "absent", "file"), diff("+" + line));
            List<AccessChange> gives = List.of();
            switch (kind) {
                case 0 -> changes = List.of(diff("-old\n+" + line));
                case 1 -> changes = List.of(value("mode", "0600", random.nextInt(10) > 0 ? "0644" : "0666"));
                case 2 -> {
                    changes = List.of(value("type", "file", "absent"));
                    removals.add(id);
                }
                case 3 -> {
                    id = "line " + file + ": " + name;
                    changes = List.of(diff("+" + name));
                }
                case 4 -> {
                    id = "package " + name;
                    changes = List.of(alike ? value(name, "absent", "installed") : value(name, "1.0", "absent"));
                    removals.addAll(alike ? List.of() : List.of(id));
                }
                case 5 -> {
                    id = "user " + name;
                    changes = List.of(alike ? value("user", "absent", "present") : value("groups", "adm", "adm,sudo"));
                    gives = List.of(alike ? begins(Way.ACCOUNT, name, "") : begins(Way.GROUP, name, "sudo"));
                    access.add(alike ? "account " + name : name + " joins the group sudo");
                }
                case 6 -> {
                    id = "authorized_key " + name;
                    changes = List.of(value("key", null, "ssh-ed25519 ..." + name));
                    gives = List.of(begins(Way.KEY, name, "ssh-ed25519 ..." + name));
                    access.add(name + " logs in with the key ssh-ed25519 ..." + name);
                }
                case 7 -> {
                    id = "file /etc/sudoers.d/" + name;
                    changes = List.of(value("type", "absent", "file"), diff("+" + name + " ALL=ALL"));
                    gives = LineAccess.between("/etc/sudoers.d/" + name, "", name + " ALL=ALL\n");
                    access.add("sudo rule: " + name + " ALL=ALL");
                }
                case 8 -> {
                    id = "firewall " + name;
                    changes =
                            List.of(diff("-ip saddr 192.0.2.%1$s tcp dport { %1$s } accept\n+tcp dport { %1$s } accept"
                                    .formatted(names)));
                    String rule = "tcp dport { " + names + " } accept\n";
                    gives = PortAccess.between("ip saddr 192.0.2." + names + " " + rule, rule, List.of(), List.of());
                    access.add("port " + names + " opens to everyone, instead of 192.0.2." + names);
                }
                case 9 -> {
                    id = "command " + name;
                    changes = List.of(
                            ChangeRow.of("command", "not done", "done", null).withPreview(alike ? "holds" : null));
                }
                case 10 -> {
                    leftovers.add(new PlannedLeftover(module, id, false, PlannedLeftover.PRUNED, null, false));
                    id = "leftover " + id;
                    changes = List.of(value("type", "file", "absent"));
                    removals.add(id);
                }
                default -> {}
            }
            Certainty certainty = kind == 9 && alike
                    ? Certainty.RECHECKED
                    : kind == 9 || kind == 11 ? Certainty.UNDECIDED : Certainty.CERTAIN;
            summaries.put(id, summary(module, id, changes).with(certainty, null).withDangers(gives, List.of()));
            item.add(new StoredNode.Resource(
                    module, id, place, changes, List.of(), kind == 9 || kind == 11, null, null));
        }
        steps.addAll(item);
        return item;
    }

    private StepSummary summary(String module, String id, List<ChangeRow> changes) {
        String[] words = id.replaceFirst("^leftover ", "").split(" ", 2);
        ChangeRow first = changes.get(0);
        boolean created = "absent".equals(first.from()) || words[0].equals("authorized_key");
        Kind kind = removals.contains(id)
                ? Kind.REMOVE
                : words[0].equals("command") ? Kind.RUN : created ? Kind.CREATE : Kind.CHANGE;
        StepRole role = Map.of(
                        "file",
                        StepRole.FILE,
                        "line",
                        StepRole.EDIT,
                        "package",
                        StepRole.PACKAGE,
                        "firewall",
                        StepRole.FIREWALL_RULE,
                        "command",
                        StepRole.COMMAND)
                .getOrDefault(words[0], StepRole.NAMED);
        return StepSummary.of(module, words[0], words[1], kind, role)
                .named(id, role == StepRole.EDIT ? words[1].split(": ", 2)[0] : null)
                .withChanges(changes.stream()
                        .map(one -> ChangeSummary.PLAIN.with(
                                ChangeSummary.Trait.IMPLIED, kind != Kind.CHANGE && one.from() != null))
                        .toList());
    }

    private static AccessChange begins(Way way, String who, String what) {
        return AccessChange.of(AccessChange.Effect.BEGINS, way, who, what);
    }

    private String name() {
        return "n"
                + Integer.toString(++names + 1000, 26)
                        .chars()
                        .mapToObj(digit -> Character.toString('a' + Character.digit(digit, 26)))
                        .collect(Collectors.joining());
    }

    private static ChangeRow value(String what, String from, String to) {
        return ChangeRow.of(what, from, to, null);
    }

    private static ChangeRow diff(String lines) {
        return ChangeRow.of("content", null, null, "@@ -1 +1 @@\n" + lines + "\n");
    }
}
