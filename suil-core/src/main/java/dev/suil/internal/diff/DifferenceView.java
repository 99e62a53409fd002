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

/**
 * A difference as the API shows it.
 *
 * @param found with the causes and nodes of all steps that share it
 * @param row that of the first such step
 */
record DifferenceView(FoundDifference found, PlanRow row) implements Difference {

    @Override
    public Step.Kind kind() {
        return switch (found.kind()) {
            case ADDED -> Step.Kind.CREATE;
            case CHANGED -> Step.Kind.CHANGE;
            case REMOVED -> Step.Kind.REMOVE;
        };
    }

    @Override
    public String module() {
        return found.module();
    }

    @Override
    public String subject() {
        return found.subject();
    }

    @Override
    public List<Step.Detail> details() {
        return step().changes();
    }

    @Override
    public List<String> handlers() {
        return found.handlers();
    }

    @Override
    public Optional<String> doubt() {
        return Optional.ofNullable(found.doubt());
    }

    @Override
    public Optional<String> risk() {
        return Optional.ofNullable(found.risk());
    }

    @Override
    public List<String> causes() {
        return found.causes().stream().map(Object::toString).toList();
    }

    @Override
    public List<String> nodes() {
        return found.nodes();
    }

    @Override
    public Step step() {
        return new StepView(row);
    }

    @JsonValue
    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(this::fields);
    }

    void fields(JsonGenerator json) throws IOException {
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
