package dev.suil.ssh.internal.stored;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.StepView;
import dev.suil.plan.NodePlan;
import dev.suil.plan.Step;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A node of a saved plan, as the API shows it. */
record StoredNodeView(
        String name,
        String phase,
        NodeResult result,
        Optional<RunResult.Failure> failure,
        List<Step> steps,
        List<String> risks,
        List<NodePlan.Leftover> leftovers,
        StoredNode stored)
        implements PlannedNode {

    static PlannedNode of(StoredNode node, List<PlanRow> rows, Optional<RunResult.Failure> failure) {
        return new StoredNodeView(
                node.name(),
                node.phase(),
                StoredRun.result(node.result()),
                failure,
                StepView.of(rows),
                node.risks(),
                node.leftovers().stream().map(PlannedLeftover::view).toList(),
                node);
    }

    @JsonValue
    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> RecordJson.fields(stored, json));
    }

    @Override
    public String toString() {
        return toJava().toString();
    }
}
