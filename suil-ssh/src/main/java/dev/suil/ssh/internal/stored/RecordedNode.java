package dev.suil.ssh.internal.stored;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.StepView;
import dev.suil.plan.NodePlan;
import dev.suil.plan.Step;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.internal.event.EndedRun;
import dev.suil.ssh.internal.event.Events;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The {@code record.json} of a node: its values, and what became of its steps. */
public record RecordedNode(
        String name,
        String phase,
        RunEvent.NodeResult result,
        Optional<RunResult.Failure> failure,
        List<Step> steps,
        List<String> risks,
        List<NodePlan.Leftover> leftovers,
        StoredRecord record,
        PlanSummary outcomes)
        implements NodeRecord {

    static RecordedNode of(StoredRecord record, PlanSummary outcomes) {
        return new RecordedNode(
                record.node(),
                record.phase(),
                StoredRun.result(record.result()),
                Optional.ofNullable(record.message())
                        .map(message -> EndedRun.Failed.stored(message, record.hint(), record.code(), null)),
                StepView.of(StoredRows.of(record, outcomes)),
                record.risks(),
                record.leftovers().stream().map(PlannedLeftover::view).toList(),
                record,
                outcomes);
    }

    @Override
    public Instant started() {
        return StoredRun.time(record.started());
    }

    @Override
    public Duration took() {
        return Duration.ofMillis(record.took());
    }

    @Override
    public List<RunEvent.OperationEnded> operations() {
        return record.operations().stream()
                .<RunEvent.OperationEnded>map(one -> new Events.OperationEnded(
                        record.node(),
                        one.module(),
                        one.resource(),
                        one.summary(),
                        Objects.requireNonNullElse(one.status(), one.outcome().equals("timed out") ? -2 : -1),
                        one.output(),
                        Duration.ofMillis(one.took())))
                .toList();
    }

    /** As one of the {@code records} of {@code suil runs show --json}. */
    @JsonValue
    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> {
            RecordJson.fields(record, json);
            RecordJson.field(RecordFile.OUTCOMES, outcomes, json);
        });
    }

    @Override
    public String toString() {
        return toJava().toString();
    }
}
