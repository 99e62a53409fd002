package dev.suil.internal.resolve.lookup;

import dev.suil.data.KeyPath;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * A lookup in a resolved node, and the nodes that supplied its values.
 *
 * @param path the path of the marker in the node's data; several markers in one list have the same path
 * @param marker as written
 * @param nodes the names of the nodes with values, sorted; unmodifiable, and often shared with other nodes
 * @param facts the saved facts that it has read, also those without a value
 */
public record NodeLookup(KeyPath path, LookupMarker marker, List<String> nodes, List<SuppliedFact> facts) {

    /** The maximum number of names in a message. The others are only counted. */
    private static final int NAMED = 5;

    /** Whether one of its facts is unknown. */
    public boolean isIncomplete() {
        return !facts.isEmpty() && facts.stream().anyMatch(SuppliedFact::isUnknown);
    }

    /** Reports its unknown facts against the node {@code asking}. */
    public List<Problem> unknown(String asking) {
        if (!isIncomplete()) {
            return List.of();
        }
        List<Problem> problems = new ArrayList<>();
        for (SuppliedFact.State state : List.of(SuppliedFact.State.NEVER_READ, SuppliedFact.State.LOST)) {
            List<SuppliedFact> these =
                    facts.stream().filter(fact -> fact.state() == state).toList();
            if (!these.isEmpty()) {
                List<String> hosts =
                        these.stream().map(SuppliedFact::node).distinct().toList();
                KeyPath fact = these.get(0).path();
                boolean lost = state == SuppliedFact.State.LOST;
                problems.add(Problem.of(
                                ProblemCode.LOOKUP_UNKNOWN,
                                marker.origin(),
                                lost
                                        ? Messages.text("NodeLookup.lost", fact, names(hosts))
                                        : Messages.text("NodeLookup.neverRead", fact, names(hosts)))
                        .withNode(asking)
                        .withPath(path)
                        .withHint(
                                lost
                                        ? Messages.text("NodeLookup.lostHint", hosts.get(0))
                                        : Messages.text(
                                                "NodeLookup.neverReadHint",
                                                hosts.size() == 1 ? "--node " + hosts.get(0) : "--all")));
            }
        }
        return problems;
    }

    /** A warning if it takes one value from several hosts whose facts are unknown. Nearly every host has those of {@code host}. */
    public List<Problem> ambiguous(String asking) {
        return !marker.one()
                        || nodes.size() < 2
                        || !marker.fact()
                        || !marker.field().segments().get(0).equals(FactFiles.HOST)
                ? List.of()
                : List.of(Problem.of(
                                ProblemCode.LOOKUP_BAD_VALUE,
                                marker.origin(),
                                Messages.text("NodeLookup.ambiguous", names(nodes)))
                        .withNode(asking)
                        .withPath(path)
                        .withHint(Messages.text("Lookups.narrowHint")));
    }

    /** Names a few nodes, and counts the others. */
    public static String names(Collection<String> nodes) {
        List<String> first = nodes.stream().limit(NAMED).toList();
        return String.join(", ", first)
                + (nodes.size() > first.size()
                        ? " " + Messages.text("ResolvedRun.andMore", nodes.size() - first.size())
                        : "");
    }
}
