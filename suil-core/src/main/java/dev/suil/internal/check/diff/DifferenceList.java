package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.NodeGroup;
import dev.suil.plan.StepInfo;
import dev.suil.problem.Problem;
import java.util.AbstractList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The differences of two workspaces, as a view of their steps. Reports need the steps.
 */
public final class DifferenceList extends AbstractList<Difference> {

    private final List<DiffStep> steps;
    private final Map<String, NodeGroup> groups;
    private final Set<Problem> newWarnings;
    private final List<Problem> refusals;
    private final List<Difference> differences;

    /**
     * @param newWarnings the warnings that are about the new workspace
     * @param refusals those warnings that are errors for {@code validate}
     */
    DifferenceList(
            List<DiffStep> steps, Map<String, NodeGroup> groups, Set<Problem> newWarnings, List<Problem> refusals) {
        this.refusals = refusals;
        this.steps = List.copyOf(steps);
        this.groups = groups;
        this.newWarnings = newWarnings;
        // Nodes can share a difference whose steps differ, as if only one of them is new.
        Map<Difference, Difference> joined = new LinkedHashMap<>();
        steps.stream()
                .filter(DiffStep::listed)
                .map(DiffStep::difference)
                .forEach(one ->
                        joined.merge(DifferenceCopies.placed(one, List.of(), List.of()), one, DifferenceList::both));
        this.differences = joined.values().stream().sorted(order()).toList();
    }

    private static Difference both(Difference one, Difference other) {
        return DifferenceCopies.placed(
                one,
                Stream.concat(one.causes().stream(), other.causes().stream())
                        .distinct()
                        .toList(),
                Stream.concat(one.nodes().stream(), other.nodes().stream())
                        .distinct()
                        .sorted()
                        .toList());
    }

    static Comparator<Difference> order() {
        return Comparator.<Difference>comparingInt(
                        one -> one.risk() != null ? 0 : one.kind() == Difference.Kind.REMOVED ? 1 : 2)
                .thenComparing(one -> -one.nodes().size());
    }

    public List<DiffStep> steps() {
        return steps;
    }

    /** By node. */
    public Map<String, NodeGroup> groups() {
        return groups;
    }

    public boolean isOfNewWorkspace(Problem warning) {
        return newWarnings.contains(warning);
    }

    public List<Problem> refusals() {
        return refusals;
    }

    /** Returns a copy in which nothing is certain. */
    public DifferenceList doubted(String reason) {
        return new DifferenceList(
                steps.stream()
                        .map(step -> step.with(
                                DifferenceCopies.doubted(step.difference(), reason),
                                step.summary()
                                        .with(StepInfo.Certainty.UNDECIDED, null)
                                        .withDangers(
                                                step.summary().access().stream()
                                                        .map(one -> one.dependingOn(AccessChange.Condition.HOST))
                                                        .toList(),
                                                step.summary().risks())))
                        .toList(),
                groups,
                newWarnings,
                refusals);
    }

    @Override
    public Difference get(int index) {
        return differences.get(index);
    }

    @Override
    public int size() {
        return differences.size();
    }
}
