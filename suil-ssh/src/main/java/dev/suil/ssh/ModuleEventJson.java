package dev.suil.ssh;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.internal.json.RecordJson;
import dev.suil.plan.NodeInfo;
import dev.suil.ssh.RunEvent.ShownChange;
import java.io.IOException;
import java.util.Map;

/** Writes the events of a module on a node as JSON. */
final class ModuleEventJson {

    private ModuleEventJson() {}

    static void write(RunEvent event, JsonGenerator json) throws IOException {
        if (event instanceof RunEvent.ModuleUnchanged e) {
            module(e.node(), e.module(), json);
            json.writeBooleanField("data_only", e.dataOnly());
        } else if (event instanceof RunEvent.ResourcePlanned e) {
            planned(e, json);
        } else if (event instanceof RunEvent.RiskPlanned e) {
            module(e.node(), e.module(), json);
            json.writeStringField("message", e.message());
        } else if (event instanceof RunEvent.LeftoverFound e) {
            module(e.node(), e.leftover().module(), json);
            json.writeStringField("name", e.leftover().name());
            json.writeBooleanField("access", e.leftover().access());
            json.writeStringField("fate", e.leftover().fate());
            json.writeStringField("reason", e.leftover().reason());
            json.writeBooleanField("waits", e.leftover().waits());
        } else if (event instanceof RunEvent.ResourceFails e) {
            json.writeStringField("node", e.node());
            json.writeStringField("place", e.place() == null ? null : e.place().toString());
            json.writeStringField("message", e.message());
        } else if (event instanceof RunEvent.HandlerPlanned e) {
            module(e.node(), e.module(), json);
            json.writeStringField("handler", e.handler());
            json.writeBooleanField("undecided", e.undecided());
        } else if (event instanceof RunEvent.StepsPlanned e) {
            steps(e.node(), e.plan(), json);
        } else if (event instanceof RunEvent.StepsEnded e) {
            steps(e.node(), e.outcomes(), json);
        } else if (event instanceof RunEvent.NodePlanned e) {
            json.writeStringField("node", e.node());
            json.writeStringField("address", e.address());
            json.writeObjectFieldStart("digests");
            for (Map.Entry<String, String> digest : e.digests().entrySet()) {
                json.writeStringField(digest.getKey(), digest.getValue());
            }
            json.writeEndObject();
        } else if (event instanceof RunEvent.CommandPlanned e) {
            json.writeStringField("node", e.node());
            json.writeStringField("when", e.when());
            ProgressJson.texts("on", e.on(), json);
            json.writeStringField("command", e.command());
        } else if (event instanceof RunEvent.OperationStarted e) {
            module(e.node(), e.module(), json);
            json.writeStringField("resource", e.resource());
            json.writeStringField("operation", e.summary());
        } else if (event instanceof RunEvent.TransferProgressed e) {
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
            ProgressJson.took(e.took(), json);
        }
    }

    private static void planned(RunEvent.ResourcePlanned event, JsonGenerator json) throws IOException {
        module(event.node(), event.module(), json);
        json.writeStringField("resource", event.resource().toString());
        if (event.title() != null) {
            json.writeStringField("title", event.title());
        }
        json.writeStringField(
                "place", event.place() == null ? null : event.place().toString());
        json.writeArrayFieldStart("changes");
        for (ShownChange change : event.changes()) {
            json.writeStartObject();
            json.writeStringField("what", change.what());
            json.writeStringField("from", change.from());
            json.writeStringField("to", change.to());
            json.writeStringField("diff", change.diff());
            json.writeBooleanField("secret", change.secret());
            if (change.preview() != null && change.diff() == null) {
                json.writeStringField("preview", change.preview());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
        ProgressJson.texts("operations", event.operations(), json);
        json.writeBooleanField("undecided", event.undecided());
    }

    private static void steps(String node, NodeInfo steps, JsonGenerator json) throws IOException {
        json.writeStringField("node", node);
        json.writeFieldName("steps");
        RecordJson.write(steps.steps(), json);
    }

    private static void module(String node, String module, JsonGenerator json) throws IOException {
        json.writeStringField("node", node);
        json.writeStringField("module", module);
    }
}
