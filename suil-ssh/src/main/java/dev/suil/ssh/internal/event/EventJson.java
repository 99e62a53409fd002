package dev.suil.ssh.internal.event;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.internal.json.DirectoryJson;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.step.PlanSummary;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the events and the result of a run as JSON. */
public final class EventJson {

    private EventJson() {}

    public static void fields(RunEvent event, JsonGenerator json) throws IOException {
        json.writeStringField("event", event.name());
        write(event, json);
    }

    private static void write(RunEvent event, JsonGenerator json) throws IOException {
        if (event instanceof RunEvent.RunStarted e) {
            json.writeBooleanField("dry_run", e.dryRun());
            directory(e.directory(), json);
        } else if (event instanceof Events.RunResolved e) {
            directory(e.directory(), json);
        } else if (event instanceof Events.PhaseStarted e) {
            json.writeStringField("phase", e.phase());
            RecordJson.field("nodes", e.nodes(), json);
        } else if (event instanceof Events.PhaseEnded e) {
            json.writeStringField("phase", e.phase());
        } else if (event instanceof Events.NodeStarted e) {
            json.writeStringField("node", e.node());
        } else if (event instanceof Events.StepStarted e) {
            step(e.node(), e.step(), json);
        } else if (event instanceof Events.StepEnded e) {
            step(e.node(), e.step(), json);
            took(e.took(), json);
        } else if (event instanceof RunEvent.Notice e) {
            json.writeStringField("node", e.node().orElse(null));
            json.writeStringField("message", e.message());
            json.writeStringField("code", e.code().toString());
            json.writeStringField("severity", e.code().isWarning() ? "warning" : "info");
        } else if (event instanceof Events.CommandEnded e) {
            json.writeStringField("node", e.node());
            json.writeNumberField("status", e.status());
            json.writeStringField("output", e.output());
            took(e.took(), json);
        } else if (event instanceof Events.NodeEnded e) {
            json.writeStringField("node", e.node());
            json.writeStringField("result", lower(e.result()));
            json.writeNumberField("changes", e.changes());
            json.writeStringField("message", e.message());
            json.writeStringField("hint", e.hint());
            if (e.code() != null) {
                json.writeStringField("code", e.code().toString());
            }
            took(e.took(), json);
        } else if (event instanceof RunEvent.RunEnded e) {
            runEnded(e, json);
        } else {
            ofModule(event, json);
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

    private static void runEnded(RunEvent.RunEnded event, JsonGenerator json) throws IOException {
        outcome(event.result(), json);
        json.writeStringField("record", event.record().map(Path::toString).orElse(null));
        took(event.took(), json);
    }

    private static void step(String node, Events.Stage step, JsonGenerator json) throws IOException {
        json.writeStringField("node", node);
        json.writeStringField("step", lower(step));
    }

    private static void took(Duration duration, JsonGenerator json) throws IOException {
        json.writeNumberField("seconds", duration.toMillis() / 1000.0);
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static void ofModule(RunEvent event, JsonGenerator json) throws IOException {
        if (event instanceof Events.ModuleUnchanged e) {
            module(e.node(), e.module(), json);
            json.writeBooleanField("data_only", e.dataOnly());
        } else if (event instanceof Events.ResourcePlanned e) {
            module(e.node(), e.module(), json);
            for (Map.Entry<String, @Nullable Object> field : e.row().toJava().entrySet()) {
                RecordJson.field(field.getKey(), field.getValue(), json);
            }
        } else if (event instanceof Events.RiskPlanned e) {
            module(e.node(), e.module(), json);
            json.writeStringField("message", e.message());
        } else if (event instanceof Events.LeftoverFound e) {
            module(e.node(), e.leftover().module(), json);
            json.writeStringField("name", e.leftover().name());
            json.writeBooleanField("access", e.leftover().access());
            json.writeStringField("fate", e.leftover().fate());
            json.writeStringField("reason", e.leftover().reason());
            json.writeBooleanField("waits", e.leftover().waits());
        } else if (event instanceof Events.ResourceFails e) {
            json.writeStringField("node", e.node());
            json.writeStringField("place", e.place() == null ? null : e.place().toString());
            json.writeStringField("message", e.message());
        } else if (event instanceof Events.HandlerPlanned e) {
            module(e.node(), e.module(), json);
            json.writeStringField("handler", e.handler());
            json.writeBooleanField("undecided", e.undecided());
        } else if (event instanceof Events.StepsPlanned e) {
            steps(e.node(), e.plan(), json);
        } else if (event instanceof Events.StepsEnded e) {
            steps(e.node(), e.outcomes(), json);
        } else if (event instanceof Events.NodePlanned e) {
            json.writeStringField("node", e.node());
            json.writeStringField("address", e.address());
            json.writeObjectFieldStart("digests");
            for (Map.Entry<String, String> digest : e.digests().entrySet()) {
                json.writeStringField(digest.getKey(), digest.getValue());
            }
            json.writeEndObject();
        } else if (event instanceof Events.CommandPlanned e) {
            json.writeStringField("node", e.node());
            json.writeStringField("when", e.when());
            RecordJson.field("on", e.on(), json);
            json.writeStringField("command", e.command());
        } else if (event instanceof RunEvent.OperationStarted e) {
            module(e.node(), e.module(), json);
            json.writeStringField("resource", e.resource());
            json.writeStringField("operation", e.summary());
        } else if (event instanceof Events.TransferProgressed e) {
            module(e.node(), e.module(), json);
            json.writeStringField("resource", e.resource());
            json.writeStringField("operation", e.summary());
            json.writeNumberField("sent", e.sent());
            json.writeNumberField("total", e.total());
        } else if (event instanceof RunEvent.OperationEnded e) {
            module(e.node(), e.module(), json);
            json.writeStringField("resource", e.resource());
            json.writeStringField("operation", e.summary());
            json.writeNumberField("status", e.status());
            json.writeStringField("output", e.output());
            took(e.took(), json);
        }
    }

    private static void steps(String node, PlanSummary steps, JsonGenerator json) throws IOException {
        json.writeStringField("node", node);
        json.writeFieldName("steps");
        RecordJson.write(steps.steps(), json);
    }

    private static void module(String node, String module, JsonGenerator json) throws IOException {
        json.writeStringField("node", node);
        json.writeStringField("module", module);
    }
}
