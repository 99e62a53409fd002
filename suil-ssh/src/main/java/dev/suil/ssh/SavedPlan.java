package dev.suil.ssh;

import dev.suil.Run;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.text.Messages;
import dev.suil.ssh.internal.record.RecordReader;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a dry run found. The user can review them and then apply exactly those changes. A plan contains no
 * secrets. A {@link PlanRecorder} creates it:
 *
 * <pre>{@code
 * PlanRecorder recorder = new PlanRecorder(workspace, settings, listener);
 * SuilRun.of(workspace, run, settings.withDryRun(true)).apply(recorder);
 * SavedPlan plan = recorder.plan();
 * SuilRun.of(workspace, plan.applied(), plan.settings(settings)).apply(listener);
 * }</pre>
 *
 * @param run the selection, as {@code config --json} prints it
 * @param commit the Git commit of the workspace; null if it has none
 * @param dirty whether the workspace differed from the commit
 * @param modules the only modules that are applied; empty for all
 * @param force whether every operation is repeated
 * @param handlers {@code now} or {@code later}
 * @param nodes the plan for each node, in run order
 */
public record SavedPlan(
        Map<String, Object> run,
        @Nullable String commit,
        boolean dirty,
        List<String> modules,
        boolean force,
        String handlers,
        List<PlannedNode> nodes) {

    public SavedPlan {
        modules = List.copyOf(modules);
        nodes = List.copyOf(nodes);
    }

    /**
     * Reads a plan that {@link #write} wrote.
     *
     * @throws IOException if {@code json} is not a plan
     */
    public static SavedPlan read(byte[] json) throws IOException {
        SavedPlan plan = RecordReader.read(json, SavedPlan.class);
        if (RunJson.read(plan.run).isEmpty()) {
            throw new IOException(Messages.text("SavedPlan.noRun"));
        }
        return plan;
    }

    /** Writes the plan as JSON and flushes {@code out}, but does not close it. */
    public void write(OutputStream out) throws IOException {
        JsonOutput.document(out, json -> RecordJson.write(this, json));
    }

    /** The run for which the plan was made. */
    public Run selected() {
        return RunJson.read(run).orElseThrow();
    }

    /** The run that applies the plan. It selects only the nodes that could be planned. */
    public Run applied() {
        return selected()
                .only(nodes.stream()
                        .filter(node -> node.message() == null)
                        .map(PlannedNode::name)
                        .toList());
    }

    /** Returns a copy of {@code others} that is set up to apply this plan. */
    public RunSettings settings(RunSettings others) {
        return others.withPlan(this)
                .withModules(Set.copyOf(modules))
                .withForce(force)
                .withHandlersLater(handlers.equals("later"));
    }

    /** The plan for one node. */
    public Optional<PlannedNode> node(String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
    }
}
