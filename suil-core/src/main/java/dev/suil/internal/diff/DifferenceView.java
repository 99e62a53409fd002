package dev.suil.internal.diff;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.diff.Difference;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.StepView;
import dev.suil.plan.Step;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A difference as the API shows it. */
record DifferenceView(
        Step.Kind kind,
        String module,
        String subject,
        List<Step.Detail> details,
        List<String> handlers,
        Optional<String> doubt,
        Optional<String> risk,
        List<String> causes,
        List<String> nodes,
        Step step,
        FoundDifference found)
        implements Difference {

    static Difference of(DiffStep one) {
        FoundDifference found = one.difference();
        Step step = StepView.of(
                new PlanRow(one.summary(), one.changes(), null, one.notes().title(), List.of()));
        return new DifferenceView(
                found.kind().ofStep(),
                found.module(),
                found.subject(),
                step.changes(),
                found.handlers(),
                Optional.ofNullable(found.doubt()),
                Optional.ofNullable(found.risk()),
                found.causes().stream().map(Object::toString).toList(),
                found.nodes(),
                step,
                found);
    }

    @JsonValue
    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(this::fields);
    }

    private void fields(JsonGenerator json) throws IOException {
        RecordJson.field("kind", found.kind(), json);
        json.writeStringField("module", module());
        json.writeStringField("subject", subject());
        json.writeArrayFieldStart("details");
        for (ChangeRow detail : found.details()) {
            Map<String, @Nullable Object> values = detail.toJava();
            values.values().removeIf(value -> !(value instanceof String));
            RecordJson.write(values, json);
        }
        json.writeEndArray();
        RecordJson.field("handlers", handlers(), json);
        json.writeStringField("doubt", found.doubt());
        json.writeStringField("risk", found.risk());
        RecordJson.field("causes", found.causes(), json);
        RecordJson.field("nodes", nodes(), json);
    }

    @Override
    public String toString() {
        return toJava().toString();
    }
}
