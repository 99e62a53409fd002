package dev.suil.ssh;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.RecordJson;
import dev.suil.plan.NodeInfo;
import dev.suil.ssh.internal.stored.RecordFile;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/** Past runs as JSON: the content of {@code run.json} and {@code record.json}, with the names of the runs. */
public final class RunsJson {

    private RunsJson() {}

    /** Writes {@code {"runs": [..]}}. Each run has its name and the content of its run.json. */
    public static void list(List<PastRun> runs, OutputStream out) throws IOException {
        JsonOutput.document(out, json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("runs");
            for (PastRun run : runs) {
                json.writeStartObject();
                head(run, json);
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    /** Writes a run with the records of {@code nodes}. */
    public static void show(PastRun run, List<String> nodes, OutputStream out) throws IOException {
        JsonOutput.document(out, json -> {
            json.writeStartObject();
            head(run, json);
            json.writeArrayFieldStart("records");
            for (String node : nodes) {
                Optional<NodeRecord> record = run.node(node);
                if (record.isPresent()) {
                    json.writeStartObject();
                    RecordJson.fields(record.get(), json);
                    Optional<NodeInfo> outcomes = run.outcomes(node);
                    if (outcomes.isPresent()) {
                        json.writeFieldName(RecordFile.OUTCOMES);
                        RecordJson.write(outcomes.get(), json);
                    }
                    json.writeEndObject();
                }
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    static void head(PastRun run, JsonGenerator json) throws IOException {
        json.writeStringField("name", run.name());
        json.writeFieldName("folders");
        RecordJson.write(
                run.folders().stream()
                        .map(folder -> folder.getFileName().toString())
                        .toList(),
                json);
        RecordJson.fields(run.record(), json);
    }

    /** Writes the nodes that differ between two runs. */
    public static void diff(RunsDiff diff, OutputStream out) throws IOException {
        JsonOutput.document(out, json -> {
            json.writeStartObject();
            json.writeStringField("from", diff.from().name());
            json.writeStringField("to", diff.to().name());
            json.writeArrayFieldStart("nodes");
            for (RunsDiff.Node node : diff.nodes()) {
                List<String> hidden = diff.hidden(node.name());
                if (!node.same() || !hidden.isEmpty()) {
                    json.writeStartObject();
                    RecordJson.fields(node, json);
                    json.writeFieldName("hidden");
                    RecordJson.write(hidden, json);
                    json.writeEndObject();
                }
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }
}
