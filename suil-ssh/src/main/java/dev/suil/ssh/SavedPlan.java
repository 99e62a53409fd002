package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.suil.PhaseRule;
import dev.suil.Run;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.support.problem.KeptCauses;
import dev.suil.plan.NodeInfo;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.internal.stored.PlanFile;
import dev.suil.ssh.internal.stored.PlannedNodes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a dry run found. The user can review them and then apply exactly those changes. A plan contains no
 * secrets.
 *
 * <pre>{@code
 * SavedPlan plan = SuilRun.of(workspace, run, settings).plan();
 * RunResult result = SuilRun.of(workspace, run, settings).apply(plan);
 * }</pre>
 *
 * @param run the selection, as {@code config --json} prints it
 * @param commit the Git commit of the workspace; null if it has none
 * @param dirty whether the workspace differed from the commit
 * @param modules the only modules that are applied; empty for all
 * @param force whether every operation is repeated
 * @param handlers {@code now} or {@code later}
 * @param nodes the plan for each node, in run order
 * @param phases the phases that have nodes, in order; empty if the plan does not state their limits
 * @param format the format of the plan; 1 if its file does not state it
 * @param suil the version of suil that made the plan; null in format 1
 * @param prune whether the settings asked for pruning
 * @param pruneAnyway the patterns of {@link RunSettings#withPruneAnyway}
 * @param warnings what the dry run warned of
 */
@JsonIgnoreProperties(value = PlannedNodes.KEY, allowGetters = true)
public record SavedPlan(
        Map<String, Object> run,
        @Nullable String commit,
        boolean dirty,
        List<String> modules,
        boolean force,
        String handlers,
        List<PlannedNode> nodes,
        List<PlannedPhase> phases,
        int format,
        @Nullable String suil,
        boolean prune,
        List<String> pruneAnyway,
        List<String> warnings) {

    public SavedPlan {
        format = Math.max(format, 1);
        modules = List.copyOf(modules);
        nodes = nodes instanceof PlannedNodes ? nodes : List.copyOf(nodes);
        phases = phases == null ? List.of() : List.copyOf(phases); // a plan file may omit these fields
        pruneAnyway = pruneAnyway == null ? List.of() : List.copyOf(pruneAnyway);
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
    }

    /**
     * Reads a plan that {@link #write} wrote. A plan that another version of suil saved can be shown, but not applied.
     *
     * @throws IOException if {@code json} is not a plan, or has a newer format than this version reads
     */
    public static SavedPlan read(byte[] json) throws IOException {
        return PlanFile.read(json);
    }

    /** Writes the plan as JSON and flushes {@code out}, but does not close it. */
    public void write(OutputStream out) throws IOException {
        JsonOutput.document(out, json -> {
            json.writeStartObject();
            RecordJson.fields(this, json);
            if (!PlannedNodes.steps(this).isEmpty()) {
                json.writeFieldName(PlannedNodes.KEY);
                RecordJson.write(PlannedNodes.steps(this), json);
            }
            json.writeEndObject();
        });
    }

    @JsonProperty(PlannedNodes.KEY)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Map<String, @Nullable Object> stepsAsJson() {
        return JsonTrees.object(json -> {
            for (Map.Entry<String, PlanSummary> node : PlannedNodes.steps(this).entrySet()) {
                json.writeFieldName(node.getKey());
                RecordJson.write(node.getValue(), json);
            }
        });
    }

    /**
     * The steps of a node as data; empty if the plan was made with a constructor.
     */
    public Optional<NodeInfo> steps(String node) {
        return Optional.ofNullable(PlannedNodes.steps(this).get(node));
    }

    /** Whether this version of suil saved the plan. Any other plan can be shown, but not applied. */
    public boolean fromThisVersion() {
        return PlanFile.otherVersion(this).isEmpty();
    }

    /** The run for which the plan was made. */
    public Run selected() {
        return RunJson.read(run).orElseThrow();
    }

    /**
     * The run that applies the plan. It selects only the nodes that could be planned, in the reviewed phases. If a
     * program's phases have {@linkplain PhaseRule#before commands}, pass them to {@link Run#phases} again.
     */
    public Run applied() {
        List<String> planned = nodes.stream()
                .filter(node -> node.message() == null)
                .map(PlannedNode::name)
                .toList();
        Run ordered = selected()
                .phases(phases.stream()
                        .filter(PlannedPhase::custom)
                        .map(this::rule)
                        .toList());
        // The nodes of a shard must not be split again.
        return planned.isEmpty()
                ? ordered.phase(null).where(node -> false)
                : ordered.shard(null).only(planned);
    }

    /** The last phase has no condition, because nodes outside the plan need a phase too. */
    private PhaseRule rule(PlannedPhase phase) {
        Set<String> members = nodes.stream()
                .filter(node -> phase.name().equals(node.phase()))
                .map(PlannedNode::name)
                .collect(Collectors.toSet());
        PhaseRule rule = phase.equals(phases.get(phases.size() - 1))
                ? PhaseRule.rest(phase.name())
                : PhaseRule.of(phase.name(), node -> members.contains(node.name()));
        return rule.inParallel(Math.max(1, Objects.requireNonNullElse(phase.parallel(), 1)))
                .maxFailures(phase.failures());
    }

    /**
     * Returns a copy of {@code others} with this plan and its options. A dry run stays a dry run, which tells whether the
     * plan is still valid. To apply the plan, use {@link SuilRun#apply(SavedPlan)}.
     */
    public RunSettings settings(RunSettings others) {
        return (modules.isEmpty() ? others.withAllModules() : others.withModules(Set.copyOf(modules)))
                .withPlan(this)
                .withForce(force)
                .withPrune(prune)
                .withPruneAnyway(pruneAnyway)
                .withHandlersLater(handlers.equals("later"));
    }

    /**
     * Whether every node could be planned. A plan without nodes is not OK, except for a shard.
     */
    public boolean ok() {
        return failures().isEmpty() && (!nodes.isEmpty() || run.containsKey("shard"));
    }

    /**
     * Whether applying the plan would do anything.
     */
    public boolean changes() {
        return nodes.stream().anyMatch(node -> node.message() == null && !node.isEmpty());
    }

    /**
     * Why nodes could not be planned, by node. An apply leaves them out. A plan stores no hints.
     */
    public Map<String, RunResult.Failure> failures() {
        Map<String, RunResult.Failure> failures = new LinkedHashMap<>();
        for (PlannedNode node : nodes) {
            if (node.message() != null) {
                failures.put(
                        node.name(),
                        KeptCauses.keep(
                                new RunResult.Failure(node.message(), null, FailureCode.named(node.code())),
                                KeptCauses.of(node)));
            }
        }
        return Collections.unmodifiableMap(failures);
    }

    /** The plan for one node. */
    public Optional<PlannedNode> node(String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
    }
}
