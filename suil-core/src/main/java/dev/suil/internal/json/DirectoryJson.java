package dev.suil.internal.json;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes a {@link Directory} in the format of {@code suil config --json}. */
public final class DirectoryJson {

    private DirectoryJson() {}

    /**
     * Writes {@code directory} node by node, and flushes {@code out}, which stays open.
     *
     * @param origins whether to add the location of every value
     */
    public static void write(Directory directory, boolean origins, OutputStream out) throws IOException {
        JsonOutput.object(out, json -> fields(directory, origins, json));
    }

    /** Writes the fields of the whole document. */
    public static void fields(Directory directory, boolean origins, JsonGenerator json) throws IOException {
        head(directory, json);
        json.writeArrayFieldStart("nodes");
        for (Node node : directory.nodes()) {
            json.writeStartObject();
            node(node, json);
            if (origins) {
                json.writeObjectFieldStart("origins");
                json.writeObjectFieldStart("deployment");
                origins(KeyPath.ROOT, node.deployment(), json);
                json.writeEndObject();
                json.writeObjectFieldStart("config");
                origins(KeyPath.ROOT, node.config(), json);
                json.writeEndObject();
                json.writeEndObject();
            }
            json.writeEndObject();
        }
        json.writeEndArray();
        ProblemsJson.writeBeside("problems", directory.problems(), json);
        ProblemsJson.writeBeside("warnings", directory.warnings(), json);
    }

    /** Writes the fields before {@code nodes}: the run and its phases. */
    public static void head(Directory directory, JsonGenerator json) throws IOException {
        RecordJson.field("run", RunJson.of(directory.run()), json);
        json.writeArrayFieldStart("phases");
        for (Directory.Phase phase : directory.phases()) {
            json.writeStartObject();
            json.writeStringField("name", phase.name());
            json.writeNumberField("parallel", phase.parallel());
            RecordJson.field("nodes", phase.nodes(), json);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Writes the fields of one node. */
    public static void node(Node node, JsonGenerator json) throws IOException {
        nodeHead(node, json);
        json.writeFieldName("config");
        PublicJson.write(node.config(), json);
    }

    /** Writes the fields of one node before {@code config}. */
    public static void nodeHead(Node node, JsonGenerator json) throws IOException {
        json.writeStringField("name", node.name());
        json.writeStringField("role", node.role());
        json.writeStringField("phase", node.phase());
        RecordJson.field("labels", LabelMap.written(node.labels()), json);
        RecordJson.field("os", node.os().map(OsFacts::asMap).orElse(null), json);
        json.writeBooleanField("provisional", node.provisional());
        RecordJson.field("modules", node.moduleNames(), json);
        json.writeObjectFieldStart("required_by");
        for (NodeModule module : NodeModule.of(node)) {
            if (module.requiredBy() != null) {
                json.writeStringField(module.name(), module.requiredBy());
            }
        }
        json.writeEndObject();
        json.writeFieldName("deployment");
        PublicJson.write(node.deployment(), json);
    }

    private static void origins(KeyPath path, Value value, JsonGenerator json) throws IOException {
        if (value instanceof Mapping mapping && !mapping.entries().isEmpty()) {
            Entries<Value> entries = mapping.entries();
            for (int i = 0; i < entries.size(); i++) {
                origins(path.child(entries.key(i)), entries.value(i), json);
            }
        } else if (value instanceof Sequence sequence && !sequence.items().isEmpty()) {
            for (int i = 0; i < sequence.items().size(); i++) {
                origins(path.child(Integer.toString(i)), sequence.items().get(i), json);
            }
        } else if (!path.isRoot()) {
            json.writeObjectFieldStart(path.toString());
            place(value.origin(), json);
            json.writeEndObject();
        }
    }

    /** Writes the fields that say where a value is written. */
    public static void place(Origin place, JsonGenerator json) throws IOException {
        json.writeStringField("file", place.file());
        json.writeNumberField("line", place.line());
        json.writeNumberField("column", place.column());
    }

    /** Writes the bare value at {@code path} for a run of one named node, and else the value of each node. */
    public static void writeAt(Directory directory, KeyPath path, OutputStream out) throws IOException {
        Map<String, Value> values = new LinkedHashMap<>();
        for (Node node : directory.nodes()) {
            node.get(path).ifPresent(value -> values.put(node.name(), value));
        }
        if (values.isEmpty()) {
            throw Rejections.usage(Messages.text("WorkspaceJson.noValue", path), null);
        } else if (directory.run().namedNodes().size() == 1) {
            Value value = values.values().iterator().next();
            JsonOutput.document(out, json -> PublicJson.write(value, json));
        } else {
            writeValues(values, directory.problems(), out);
        }
    }

    /** Writes the nodes with their {@code roles}, and flushes {@code out}, which stays open. */
    public static void writeNames(Map<String, String> roles, List<Problem> problems, OutputStream out)
            throws IOException {
        JsonOutput.object(out, json -> {
            json.writeArrayFieldStart("nodes");
            for (Map.Entry<String, String> node : roles.entrySet()) {
                json.writeStartObject();
                json.writeStringField("name", node.getKey());
                json.writeStringField("role", node.getValue());
                json.writeEndObject();
            }
            json.writeEndArray();
            ProblemsJson.writeBeside("problems", problems, json);
        });
    }

    /**
     * Writes {@code values} and flushes {@code out}, which stays open.
     *
     * @param values the value of each node, by name, in order
     * @param problems the problems found in the omitted nodes
     */
    public static void writeValues(Map<String, Value> values, List<Problem> problems, OutputStream out)
            throws IOException {
        JsonOutput.object(out, json -> {
            json.writeArrayFieldStart("nodes");
            for (Map.Entry<String, Value> value : values.entrySet()) {
                json.writeStartObject();
                json.writeStringField("name", value.getKey());
                json.writeFieldName("value");
                PublicJson.write(value.getValue(), json);
                json.writeEndObject();
            }
            json.writeEndArray();
            ProblemsJson.writeBeside("problems", problems, json);
        });
    }
}
