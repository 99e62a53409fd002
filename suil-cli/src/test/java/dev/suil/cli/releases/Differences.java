package dev.suil.cli.releases;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.testing.SuilCommand.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Collects what the new side does differently from the old one, for one input. Each difference is one line. */
public final class Differences {

    private final BuiltSuil old = BuiltSuil.oldSide();
    private final BuiltSuil next = BuiltSuil.newSide();
    private final Set<Found> found = new LinkedHashSet<>();
    private final StringBuilder printed = new StringBuilder();

    private record Found(String command, String text) {
        @Override
        public String toString() {
            return command + ": " + text;
        }
    }

    private void add(String command, String text) {
        found.add(new Found(command, text.strip().replaceAll("\\s*\n\\s*", " ")));
    }

    /** @param before the state of the old side's host, or its changes */
    public void compareHosts(String command, Set<String> before, Set<String> now) {
        Sequences lines = new Sequences(List.copyOf(before), List.copyOf(now));
        lines.lost().forEach(line -> add(command, "the host lacks " + line));
        lines.gained().forEach(line -> add(command, "the host has " + line));
    }

    /**
     * Compares what the hosts saw, in order. Two files may be written in any order, and {@link #compareHosts} says which
     * have changed.
     */
    public void compareTimelines(String command, List<String> before, List<String> now) {
        Sequences events = new Sequences(Sequences.numbered(before), Sequences.numbered(now));
        events.lost().stream().filter(Differences::isWork).forEach(one -> add(command, "the host did not see " + one));
        events.gained().stream().filter(Differences::isWork).forEach(one -> add(command, "the host also saw " + one));
        events.swapped((one, other) -> isWork(one) || isWork(other))
                .forEach(pair -> add(command, "the host saw " + pair));
    }

    private static boolean isWork(String event) {
        return !event.startsWith("write ");
    }

    /** Compares output that is no wording of suil. */
    public void compareText(String command, String before, String now) {
        if (!before.equals(now)) {
            add(command, "prints '%s' instead of '%s'".formatted(now.strip(), before.strip()));
        }
    }

    /**
     * Runs a command with both sides.
     *
     * @return whether both succeeded
     */
    public boolean compare(SuilCommand forOld, SuilCommand forNew, String... arguments) {
        Result before = old.run(forOld, arguments);
        return compare(String.join(" ", arguments), before, next.run(forNew, arguments)) && before.exit() == 0;
    }

    /**
     * Compares the exit codes, and then the JSON.
     *
     * @return whether the exit codes are the same
     */
    public boolean compare(String command, Result before, Result now) {
        boolean same = compareExits(command, before, now);
        if (same && isJson(before)) {
            JsonDifferences.between(before.out(), isJson(now) ? now.out() : "").forEach(text -> add(command, text));
        }
        return same;
    }

    /** Runs a command with the new side, which must succeed. */
    public boolean succeeds(SuilCommand workspace, String... arguments) {
        String[] asJson =
                Stream.concat(Stream.of(arguments), Stream.of("--json")).toArray(String[]::new);
        return compareExits(String.join(" ", arguments), new Result(0, "", ""), next.run(workspace, asJson));
    }

    /** Each reason for another exit code is a difference of its own, so that one does not excuse the others. */
    public boolean compareExits(String command, Result before, Result now) {
        printed.append(now.all());
        if (before.exit() != now.exit()) {
            reasons(now.exit() == 0 ? before : now)
                    .forEach(reason -> add(
                            command, "exits with %d instead of %d: %s".formatted(now.exit(), before.exit(), reason)));
        }
        return before.exit() == now.exit();
    }

    static List<String> reasons(Result failed) {
        JsonNode json = JsonDifferences.tree(isJson(failed) ? failed.out() : "");
        List<String> reasons = new ArrayList<>(json.path("problems").findValuesAsText("message"));
        for (JsonNode node : json.path("node_ended")) {
            if (node.path("code").isTextual()) {
                String message = node.path("message").asText();
                reasons.addAll(
                        message.contains("reviewed plan: ")
                                ? List.of(message.split("reviewed plan: ", 2)[1].split("; ", -1))
                                : List.of(message));
            }
        }
        for (JsonNode failures : json.path("tests").findValues("failures")) {
            for (JsonNode failure : failures) {
                List<String> changed = failure.asText()
                        .lines()
                        .filter(line -> line.matches("\\s*[-+].*"))
                        .toList();
                reasons.addAll(changed.isEmpty() ? List.of(failure.asText()) : changed);
            }
        }
        if (failed.exit() == ExitCode.WOULD_CHANGE) {
            json.path("resource_planned").findValuesAsText("resource").forEach(one -> reasons.add("plans " + one));
            json.path("handler_planned").findValuesAsText("handler").forEach(one -> reasons.add("plans " + one));
        }
        return reasons.isEmpty() ? List.of(failed.all()) : reasons;
    }

    private static boolean isJson(Result result) {
        return result.out().startsWith("{");
    }

    /**
     * Lets the old side write the golden files of a workspace, and the new side run the tests.
     *
     * @return whether the old side could write them
     */
    public boolean compareGoldenFiles(SuilCommand workspace) {
        boolean written = old.run(workspace, "test", "--update").exit() == 0;
        if (written) {
            succeeds(workspace, "test");
        }
        return written;
    }

    /** Fails unless each difference has a step in the changelog. */
    public void assertNone(Object input) throws IOException {
        List<Found> unexplained = new ArrayList<>(found);
        String output = printed.toString();
        for (Intended entry : Intended.all()) {
            if (entry.isInChangelog()) {
                entry.accepted()
                        .forEach(accepted -> unexplained.removeIf(
                                one -> accepted.excuses(one.text(), input + ": " + one.command(), output)));
            }
        }
        if (!unexplained.isEmpty()) {
            fail(
                    "differences for %s:%n%s",
                    input, unexplained.stream().map(Found::toString).collect(joining("\n")));
        }
    }
}
