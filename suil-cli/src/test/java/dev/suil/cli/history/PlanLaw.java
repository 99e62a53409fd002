package dev.suil.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.history.HostChanges.Change;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.PrintedRows;
import dev.suil.cli.testing.PrintedRows.Row;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.resource.Sh;
import dev.suil.testing.HostNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every row happens, and everything that happens is a row. It holds {@code diff}, the dry run, the apply and
 * {@code runs show} against what an observer finds on the host. Each verdict is a line in {@code target/plan-law.txt}.
 */
public final class PlanLaw {

    private static final Path TALLY = Path.of("target/plan-law.txt");

    /** Rows about the workspace, and checks. The host has no trace of them. */
    private static final String NOT_ON_HOST =
            "node|deployment|module|handler|order|settings|OS|phases|assert|risk|http|wait_for|rotation";

    private final RealNodes nodes;
    private final String host;
    private final ExampleSite site;

    /**
     * @param unannounced what has happened without a row
     * @param untrue the certain rows, risks and access that have not happened
     * @param vain the rows with {@code ?} that have not happened
     * @param wrongOutcomes the outcomes after a failure that differ from the host
     */
    public record Verdict(
            SuilCommand.Result applied,
            List<String> unannounced,
            List<String> untrue,
            List<String> vain,
            List<String> wrongOutcomes,
            String reports) {

        public List<String> faults() {
            return Stream.of(
                            unannounced.stream().map("no row: "::concat),
                            untrue.stream().map("untrue: "::concat),
                            wrongOutcomes.stream().map("wrong outcome: "::concat))
                    .flatMap(faults -> faults)
                    .toList();
        }

        void assertHolds() {
            assertThat(faults()).as(() -> reports).isEmpty();
        }
    }

    public PlanLaw(RealNodes nodes, String host, ExampleSite site) {
        this.nodes = nodes;
        this.host = host;
        this.site = site;
    }

    /** Makes the workspace as it is now the old revision. */
    public PlanLaw commit() {
        site.file(".gitignore", "facts/\n.runs/\n");
        HostNetwork.run(new ProcessBuilder(
                        "sh",
                        "-c",
                        "git init -q && git add -A && git -c user.name=Bob -c user.email=bob@example.com commit -q --allow-empty -m old")
                .directory(site.folder().toFile()));
        return this;
    }

    SuilCommand.Result suil(String... arguments) {
        return BuiltSuil.newSide().run(site.suil().with("COLUMNS", "2000"), arguments);
    }

    /** Applies the edited workspace. */
    public Verdict judge(String name, boolean prune) {
        String pruning = prune ? "--prune" : "--diff=full";
        Map<String, PrintedRows> plans = new LinkedHashMap<>();
        plans.put("diff", PrintedRows.of(suil("diff", "--diff=full").out()));
        plans.put(
                "dry run", PrintedRows.of(suil(arguments(pruning, "--dry-run")).out()));
        Map<List<String>, String> before = HostChanges.observe(nodes, host);
        SuilCommand.Result applied = suil(arguments(pruning, "--confirm"));
        HostChanges changes = HostChanges.between(before, HostChanges.observe(nodes, host));
        plans.put("apply", PrintedRows.of(applied.out()));
        PrintedRows past = PrintedRows.of(
                applied.exit() == ExitCode.DATA
                        ? ""
                        : suil("runs", "show", "last", "--diff=full").out());
        Verdict verdict = new Verdict(
                applied,
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                Stream.of(
                                plans.get("diff").text(),
                                plans.get("dry run").text(),
                                applied.all(),
                                past.text(),
                                "observed: " + changes.all())
                        .collect(Collectors.joining("\n--------\n")));
        if (applied.exit() == 0) {
            plans.put("runs show", past);
            Set<String> restored = restored(onHost(past, prune), changes);
            plans.forEach((report, rows) -> judge(report, rows, changes, restored, prune, verdict));
            // diff takes the old revision for the host, so it cannot know a package that came in another way.
            before.keySet().stream()
                    .filter(thing -> thing.get(0).equals("package"))
                    .forEach(found -> verdict.untrue().remove("diff: + package " + found.get(1)));
        } else {
            judgeFailure(past, applied.all(), changes, verdict);
        }
        tally(name, verdict);
        return verdict;
    }

    private static String[] arguments(String... more) {
        return Stream.concat(Stream.of("apply", "--all", "--diff=full"), Stream.of(more))
                .distinct()
                .toArray(String[]::new);
    }

    private static List<Row> onHost(PrintedRows report, boolean prune) {
        return report.steps().stream()
                .filter(row -> !row.type().matches(NOT_ON_HOST)
                        && (prune || !row.rest().contains("--prune")))
                .toList();
    }

    private void judge(
            String name,
            PrintedRows report,
            HostChanges changes,
            Set<String> restored,
            boolean prune,
            Verdict verdict) {
        List<Row> rows = onHost(report, prune);
        boolean open = report.steps().stream()
                .anyMatch(row -> row.mark() == '?' && row.type().matches("module|OS"));
        changes.without(rows).stream()
                .filter(any -> !open)
                .forEach(change -> verdict.unannounced().add(name + ": " + change));
        for (Row row : rows) {
            if (!changes.has(row)
                    && !row.isRecheck()
                    && !restored.contains(row.subject())
                    && !hasUnderOtherName(row, changes)) {
                (row.mark() == '?' ? verdict.vain() : verdict.untrue()).add(name + ": " + row);
            }
        }
        // What a package or a command does is known only to the host.
        boolean opaque = open
                || rows.stream()
                        .anyMatch(row -> row.type().equals("package")
                                || row.mark() == '>' && !row.subject().matches("(reload|restart|(command )?mark) .*"));
        List<String> access = report.access().stream()
                .filter(row -> prune || !row.contains("--prune"))
                .toList();
        for (Change change : opaque ? List.<Change>of() : changes.access()) {
            if (access.stream().noneMatch(row -> names(row, change))) {
                verdict.unannounced().add(name + ": access of " + change);
            }
        }
        access.stream()
                .filter(row -> !hasHappened(row, changes))
                .forEach(
                        row -> (row.startsWith("?") ? verdict.vain() : verdict.untrue()).add(name + ": access " + row));
        report.risks().stream()
                .filter(risk -> !risk.startsWith("?") && !hasHappened(risk, rows, changes))
                .forEach(risk -> verdict.untrue().add(name + ": risk " + risk));
    }

    /**
     * The steps that an apply has made in a folder that it has replaced. One that brings the old state back leaves no
     * difference between two readings. The twin host of the law of history judges those.
     */
    private Set<String> restored(List<Row> made, HostChanges changes) {
        List<String> folders = made.stream()
                .filter(row -> row.type().matches("mount|link|archive|git") && changes.has(row))
                .map(row -> realPath(path(row)))
                .toList();
        return made.stream()
                .filter(row ->
                        !folders.isEmpty() && row.mark() != '?' && row.name().startsWith("/") && !changes.has(row))
                .filter(row -> Stream.of(path(row), path(row).replaceFirst("[^/]+$", ""))
                        .map(this::realPath)
                        .anyMatch(real -> folders.stream().anyMatch(real::startsWith)))
                .map(Row::subject)
                .collect(Collectors.toSet());
    }

    private String realPath(String path) {
        return nodes.shell(host, "realpath -m -- " + Sh.quote(path)).strip() + "/";
    }

    private static String path(Row row) {
        return row.name().split(": | \\(", 2)[0];
    }

    /** The observer follows no link and enters no mount, so it can know the file of a row by another path. */
    private boolean hasUnderOtherName(Row row, HostChanges changes) {
        List<String> changed = changes.all().stream()
                .filter(change -> change.kind().matches("path|content"))
                .map(Change::name)
                .toList();
        String inode = "stat -c %d:%i -- 2>/dev/null ";
        return row.name().startsWith("/")
                && !changed.isEmpty()
                && !nodes.shell(
                                host,
                                "own=$(%1$s%2$s) && %1$s%3$s | grep -Fx \"$own\" || true"
                                        .formatted(inode, Sh.quote(path(row)), Sh.words(changed)))
                        .isBlank();
    }

    /** An account's own row stands for its keys and rights, and a group's row for the rules of that group. */
    private static boolean names(String row, Change change) {
        String[] words = change.name().split(" ", 3);
        boolean whole = row.matches(".*(account|no longer logs in$|no longer logs in \\(|logs in with \\d).*");
        String sign = "(\\? maybe: )?" + (change.comes() ? "\\+ .*" : "- .*");
        return row.matches(sign)
                && (row.matches(".*\\b" + Pattern.quote(words[0]) + "\\b.*")
                        || row.contains("rule: %")
                        || row.contains("/etc/sudoers"))
                && (whole
                        || switch (change.kind()) {
                            case "member" -> row.contains("group " + words[1]);
                            case "key" -> row.contains("key");
                            case "sudo" -> row.contains("sudo");
                            default -> false;
                        });
    }

    private static boolean hasHappened(String row, HostChanges changes) {
        String access = row.replace("? maybe: ", "");
        String kinds;
        if (access.matches(".*(postgresql|mariadb)_.*")) {
            kinds = "database .*";
        } else if (access.matches(". (every |all (other )?)?ports? .*")) {
            kinds = "rule .*";
        } else if (access.matches(".*(sshd |/etc/|/srv/|rule: (%|Defaults|\\w+_Alias)).*")) {
            kinds = "content /.*";
        } else if (access.startsWith("~")) {
            kinds = "limits .*";
        } else {
            return changes.access().stream().anyMatch(change -> names(access, change))
                    || access.contains("key")
                            && changes.all().stream()
                                    .anyMatch(change -> change.toString().startsWith("content /srv/"));
        }
        return changes.all().stream().anyMatch(change -> change.toString().matches(kinds));
    }

    /** A risk needs a step that has happened: the command that it names, or else any. */
    private static boolean hasHappened(String risk, List<Row> rows, HostChanges changes) {
        Matcher command = Pattern.compile("the command '(.*)' cannot").matcher(risk);
        return command.find()
                ? changes.has(new Row('>', "command " + command.group(1), ""))
                : risk.matches(".*(unencrypted|gives access|waits).*")
                        || rows.stream().anyMatch(changes::has);
    }

    private static void judgeFailure(PrintedRows past, String failure, HostChanges changes, Verdict verdict) {
        List<Row> rows = onHost(past, true);
        List<Row> made = rows.stream()
                .filter(row -> row.mark() != '?' || row.rest().matches("(?s).*(failed|unknown).*"))
                .toList();
        // A service is started again with its old files.
        changes.without(made).stream()
                .filter(change ->
                        !change.kind().matches("unit|listens") && !change.name().matches("re(load|start) .*"))
                .forEach(change -> verdict.wrongOutcomes().add("runs show: no step that stays has changed " + change));
        rows.stream()
                .filter(row -> row.mark() != '?' && !changes.has(row))
                .forEach(row -> verdict.wrongOutcomes().add("runs show: " + row + " has not happened"));
        for (String line : failure.lines().map(String::strip).toList()) {
            for (Row row : rows) {
                boolean listed = (line + ",").matches(".*[:,] " + Pattern.quote(row.subject()) + ",.*");
                boolean undone = line.matches("(not reached|done, and taken back): .*");
                if (listed
                        && row.name().startsWith("/")
                        && (undone
                                ? changes.has(row)
                                : line.matches("(done|these stay changed): .*") && !changes.has(row))) {
                    verdict.wrongOutcomes()
                            .add("apply: " + row.subject() + " is under '" + line.split(":", 2)[0] + "'");
                }
            }
        }
        assertThat(failure.lines().filter(line -> line.contains("these stay changed")))
                .as(failure)
                .hasSizeLessThan(2);
    }

    private static synchronized void tally(String name, Verdict verdict) {
        String line = String.join(
                "\t",
                name.lines().findFirst().orElse(""),
                verdict.applied().exit() == 0 ? "applied" : "failed",
                verdict.unannounced().toString(),
                verdict.untrue().toString(),
                verdict.vain().toString(),
                verdict.wrongOutcomes().toString());
        try {
            Path file = Path.of(System.getProperty("suil.tally", TALLY.toString()));
            Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
