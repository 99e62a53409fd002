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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node of a saved plan or of a record, as the API shows it. */
class StoredNodeView implements PlannedNode {

    private final String name;
    private final String phase;
    private final String result;
    private final Optional<RunResult.Failure> failure;
    private final List<PlanRow> rows;
    private final List<String> risks;
    private final List<PlannedLeftover> leftovers;

    StoredNodeView(
            String name,
            String phase,
            String result,
            Optional<RunResult.Failure> failure,
            List<PlanRow> rows,
            List<String> risks,
            List<PlannedLeftover> leftovers) {
        this.name = name;
        this.phase = phase;
        this.result = result;
        this.failure = failure;
        this.rows = rows;
        this.risks = risks;
        this.leftovers = leftovers;
    }

    /** A result that this version does not know counts as a failure. */
    static NodeResult result(String stored) {
        return Stream.of(NodeResult.values())
                .filter(one -> one.name().equalsIgnoreCase(stored))
                .findFirst()
                .orElse(NodeResult.FAILED);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String phase() {
        return phase;
    }

    @Override
    public NodeResult result() {
        return result(result);
    }

    @Override
    public Optional<RunResult.Failure> failure() {
        return failure;
    }

    @Override
    public List<Step> steps() {
        return StepView.of(rows);
    }

    @Override
    public List<String> risks() {
        return risks;
    }

    @Override
    public List<NodePlan.Leftover> leftovers() {
        return leftovers.stream().map(PlannedLeftover::view).toList();
    }

    @JsonValue
    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> {
            json.writeStringField("name", name);
            json.writeStringField("phase", phase);
            json.writeStringField("result", result);
            json.writeStringField(
                    "message", failure.map(RunResult.Failure::message).orElse(null));
            RecordJson.field("steps", steps().stream().map(Step::toJava).toList(), json);
            RecordJson.field("risks", risks, json);
            RecordJson.field("leftovers", leftovers, json);
        });
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StoredNodeView that && toJava().equals(that.toJava());
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return toJava().toString();
    }
}
