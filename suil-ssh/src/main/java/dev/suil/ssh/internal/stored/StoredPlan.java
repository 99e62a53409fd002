package dev.suil.ssh.internal.stored;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.suil.PhaseRule;
import dev.suil.Run;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.step.PlanSummary;
import dev.suil.ssh.SavedPlan;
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
 * The content of a saved plan's file.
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
 * @param pruneAnyway the patterns of {@link dev.suil.ssh.RunSettings#withPruneAnyway}
 * @param warnings what the dry run warned of
 * @param steps the summaries of each node's steps. {@link PlanFile} reads them apart from the rest
 */
@JsonIgnoreProperties("steps")
public record StoredPlan(
        Map<String, Object> run,
        @Nullable String commit,
        boolean dirty,
        List<String> modules,
        boolean force,
        String handlers,
        List<StoredNode> nodes,
        List<PlannedPhase> phases,
        int format,
        @Nullable String suil,
        boolean prune,
        List<String> pruneAnyway,
        List<String> warnings,
        Map<String, PlanSummary> steps) {

    /** The key of {@link #overridden} in {@code run}. */
    public static final String OVERRIDDEN = "set_paths";

    public StoredPlan {
        format = Math.max(format, 1);
        modules = List.copyOf(modules);
        nodes = List.copyOf(nodes);
        phases = phases == null ? List.of() : List.copyOf(phases); // a plan file may omit these fields
        pruneAnyway = pruneAnyway == null ? List.of() : List.copyOf(pruneAnyway);
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
        steps = steps == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(steps));
    }

    public static StoredPlan of(SavedPlan plan) {
        return ((ReviewedPlan) plan).file();
    }

    StoredPlan with(List<StoredNode> others, List<String> theirWarnings, Map<String, PlanSummary> theirSteps) {
        return new StoredPlan(
                run,
                commit,
                dirty,
                modules,
                force,
                handlers,
                others,
                phases,
                format,
                suil,
                prune,
                pruneAnyway,
                theirWarnings,
                theirSteps);
    }

    public Optional<StoredNode> node(String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
    }

    /** The steps of a node with their values. */
    public PlanSummary rows(StoredNode node) {
        return StoredRows.of(node, steps.get(node.name()));
    }

    /** The paths that the dry run has overridden. */
    public List<String> overridden() {
        return run.get(OVERRIDDEN) instanceof List<?> paths
                ? paths.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** The run for which the plan was made. */
    public Run selected() {
        return RunJson.read(run).orElseThrow();
    }

    /** @see SavedPlan#applied */
    public Run applied() {
        List<String> planned = nodes.stream()
                .filter(node -> node.message() == null)
                .map(StoredNode::name)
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
                .map(StoredNode::name)
                .collect(Collectors.toSet());
        PhaseRule rule = phase.equals(phases.get(phases.size() - 1))
                ? PhaseRule.rest(phase.name())
                : PhaseRule.of(phase.name(), node -> members.contains(node.name()));
        return rule.inParallel(Math.max(1, Objects.requireNonNullElse(phase.parallel(), 1)))
                .maxFailures(phase.failures());
    }
}
