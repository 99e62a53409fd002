package dev.suil.internal.diff;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.diff.Difference;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.NodeGroup;
import dev.suil.internal.step.StepSummary;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a diff: its masked steps, with all that a report needs.
 *
 * @param groups by node
 * @param newWarnings the warnings that are about the new workspace
 * @param refusals the problems that would stop an apply, but have not stopped the comparison
 */
public record ComparedWorkspaces(
        int compared,
        List<DiffStep> steps,
        Map<String, NodeGroup> groups,
        List<Problem> problems,
        List<Problem> warnings,
        Set<Problem> newWarnings,
        List<Problem> refusals)
        implements WorkspaceDiff {

    public ComparedWorkspaces {
        steps = List.copyOf(steps);
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
    }

    static Comparator<FoundDifference> order() {
        return Comparator.<FoundDifference>comparingInt(
                        one -> one.risk() != null ? 0 : one.kind() == FoundDifference.Kind.REMOVED ? 1 : 2)
                .thenComparing(one -> -one.nodes().size());
    }

    /** Nodes can share a difference whose steps differ, as if only one of them is new. The key has no places. */
    private Map<FoundDifference, DiffStep> joined() {
        Map<FoundDifference, DiffStep> joined = new LinkedHashMap<>();
        steps.stream()
                .filter(DiffStep::listed)
                .forEach(step -> joined.merge(step.difference().unplaced(), step, ComparedWorkspaces::both));
        return joined;
    }

    /** Returns the first step, with the causes and nodes of both. */
    private static DiffStep both(DiffStep first, DiffStep second) {
        FoundDifference one = first.difference();
        FoundDifference other = second.difference();
        return first.with(
                one.placed(
                        Stream.concat(one.causes().stream(), other.causes().stream())
                                .distinct()
                                .toList(),
                        Stream.concat(one.nodes().stream(), other.nodes().stream())
                                .distinct()
                                .sorted()
                                .toList()),
                first.summary());
    }

    @Override
    public List<Difference> differences() {
        return joined().values().stream()
                .sorted(Comparator.comparing(DiffStep::difference, order()))
                .map(DifferenceView::of)
                .toList();
    }

    @Override
    public SortedSet<String> nodes() {
        SortedSet<String> nodes = new TreeSet<>();
        steps.stream()
                .filter(DiffStep::listed)
                .forEach(step -> nodes.addAll(step.difference().nodes()));
        return nodes;
    }

    /** A step that only reports have, such as the edited values of a module, stays with the differences of its module. */
    @Override
    public WorkspaceDiff filter(Predicate<? super Difference> keep) {
        Map<FoundDifference, DiffStep> kept = joined();
        kept.values().removeIf(step -> !keep.test(DifferenceView.of(step)));
        Map<String, Set<String>> nodes = new HashMap<>();
        kept.values().stream()
                .map(DiffStep::difference)
                .forEach(one -> nodes.computeIfAbsent(one.module(), any -> new HashSet<>())
                        .addAll(one.nodes()));
        return with(steps.stream()
                .filter(step -> step.listed()
                        ? kept.containsKey(step.difference().unplaced())
                        : step.difference().nodes().stream()
                                        .anyMatch(nodes.getOrDefault(
                                                step.difference().module(), Set.of())::contains)
                                || keep.test(DifferenceView.of(step)))
                .toList());
    }

    private ComparedWorkspaces with(List<DiffStep> others) {
        return new ComparedWorkspaces(compared, others, groups, problems, warnings, newWarnings, refusals);
    }

    public ComparedWorkspaces withWarnings(List<Problem> all) {
        return new ComparedWorkspaces(compared, steps, groups, problems, all, newWarnings, refusals);
    }

    /** Returns a copy in which nothing is certain. */
    public ComparedWorkspaces doubted(String reason) {
        return with(steps.stream()
                .map(step -> step.with(
                        step.difference().doubted(reason),
                        step.summary()
                                .with(StepSummary.Certainty.UNDECIDED, null)
                                .withDangers(
                                        step.summary().access().stream()
                                                .map(one -> one.dependingOn(AccessChange.Condition.HOST))
                                                .toList(),
                                        step.summary().risks())))
                .toList());
    }

    @JsonValue
    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(this::fields);
    }

    @Override
    public void write(OutputStream out) throws IOException {
        JsonOutput.object(out, this::fields);
    }

    private void fields(JsonGenerator json) throws IOException {
        json.writeNumberField("compared", compared);
        RecordJson.field("nodes", nodes(), json);
        RecordJson.field(
                "differences", differences().stream().map(Difference::toJava).toList(), json);
        ProblemsJson.write("problems", problems, json);
        ProblemsJson.write("warnings", warnings, json);
    }

    @Override
    public String toString() {
        return toJava().toString();
    }
}
