package dev.suil.ssh.internal.event;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.data.Origin;
import dev.suil.internal.json.DirectoryJson;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the events and the result of a run as JSON. Most events are written as their components, in order. */
public final class EventJson {
    /** The components whose key differs from their name. */
    private static final Map<String, String> KEYS = Map.of("dataOnly", "data_only", "summary", "operation");

    private EventJson() {}

    public static void fields(RunEvent event, JsonGenerator json) throws IOException {
        json.writeStringField("event", event.name());
        if (event instanceof RunEvent.RunStarted e) {
            json.writeBooleanField("dry_run", e.dryRun());
            directory(e.directory(), json);
        } else if (event instanceof RunEvent.Notice e) {
            components(e, json);
            json.writeStringField("severity", e.code().isWarning() ? "warning" : "info");
        } else if (event instanceof Events.NodePlanned e) {
            json.writeStringField("node", e.node());
            json.writeStringField("address", e.address());
            RecordJson.field("digests", e.digests(), json);
        } else if (event instanceof Events.NodeEnded e) {
            json.writeStringField("node", e.node());
            field("result", e.result(), json);
            json.writeNumberField("changes", e.changes());
            json.writeStringField("message", e.message());
            json.writeStringField("hint", e.hint());
            if (e.code() != null) {
                field("code", e.code(), json);
            }
            field("seconds", e.took(), json);
        } else {
            components(event, json);
        }
    }

    private static void components(Object record, JsonGenerator json) throws IOException {
        for (RecordComponent component : RecordJson.components((Record) record)) {
            String key = KEYS.getOrDefault(component.getName(), component.getName());
            field(key, RecordJson.value((Record) record, component), json);
        }
    }

    /** A value that has several fields adds them to those of its event. */
    private static void field(String key, @Nullable Object value, JsonGenerator json) throws IOException {
        if (value instanceof Directory directory) {
            directory(directory, json);
        } else if (value instanceof RunResult result) {
            outcome(result, json);
        } else if (value instanceof PlannedLeftover leftover) {
            components(leftover, json);
        } else if (value instanceof PlanRow row) {
            for (Map.Entry<String, @Nullable Object> field : row.toJava().entrySet()) {
                RecordJson.field(field.getKey(), field.getValue(), json);
            }
        } else if (value instanceof PlanSummary plan) {
            RecordJson.field("steps", plan.steps(), json);
        } else if (value instanceof Duration took) {
            json.writeNumberField("seconds", took.toMillis() / 1000.0);
        } else if (value instanceof Optional<?> text) {
            json.writeStringField(key, text.map(Object::toString).orElse(null));
        } else if (value instanceof Enum<?> constant) {
            json.writeStringField(key, lower(constant));
        } else {
            RecordJson.field(key, value instanceof Origin place ? place.toString() : value, json);
        }
    }

    private static void directory(Directory directory, JsonGenerator json) throws IOException {
        DirectoryJson.head(directory, json);
        json.writeArrayFieldStart("nodes");
        for (Node node : directory.nodes()) {
            json.writeStartObject();
            DirectoryJson.nodeHead(node, json);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void result(RunResult result, JsonGenerator json) throws IOException {
        outcome(result, json);
        json.writeBooleanField("changes", result.changes());
        RecordJson.field("changed", result.changed(), json);
        json.writeObjectFieldStart("failures");
        for (Map.Entry<String, RunResult.Failure> node : result.failures().entrySet()) {
            json.writeObjectFieldStart(node.getKey());
            json.writeStringField("code", node.getValue().code().toString());
            json.writeStringField("message", node.getValue().message());
            json.writeStringField("hint", node.getValue().hint().orElse(null));
            json.writeEndObject();
        }
        json.writeEndObject();
        ProblemsJson.write("problems", result.problems(), json);
    }

    private static void outcome(RunResult result, JsonGenerator json) throws IOException {
        json.writeBooleanField("ok", result.ok());
        json.writeBooleanField("interrupted", result.interrupted());
        json.writeObjectFieldStart("nodes");
        for (Map.Entry<String, RunEvent.NodeResult> node : result.nodes().entrySet()) {
            json.writeStringField(node.getKey(), lower(node.getValue()));
        }
        json.writeEndObject();
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
