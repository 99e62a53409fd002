package dev.suil.internal.json;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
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

    /** Writes {@code directory} node by node, and flushes {@code out}, which stays open. */
    public static void write(Directory directory, OutputStream out) throws IOException {
        write(directory, false, out);
    }

    /**
     * Writes {@code directory} node by node, and flushes {@code out}, which stays open.
     *
     * @param origins whether to add the location of every value
     */
    public static void write(Directory directory, boolean origins, OutputStream out) throws IOException {
        JsonOutput.document(out, json -> {
            json.writeStartObject();
            fields(directory, origins, json);
            json.writeEndObject();
        });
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
                json.writeFieldName("deployment");
                origins(node.deployment(), json);
                json.writeFieldName("config");
                origins(node.config(), json);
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
        json.writeObjectFieldStart("run");
        run(directory.run(), json);
        json.writeEndObject();
        json.writeArrayFieldStart("phases");
        for (Directory.Phase phase : directory.phases()) {
            json.writeStartObject();
            json.writeStringField("name", phase.name());
            json.writeNumberField("parallel", phase.parallel());
            texts("nodes", phase.nodes(), json);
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
        labels("labels", node, json);
        OsFacts os = node.os().orElse(null);
        if (os == null) {
            json.writeNullField("os");
        } else {
            texts("os", os.asMap(), json);
        }
        json.writeBooleanField("provisional", node.provisional());
        json.writeArrayFieldStart("modules");
        for (NodeModule module : NodeModule.of(node)) {
            json.writeString(module.name());
        }
        json.writeEndArray();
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

    /** Writes each label as a string, or as a list of strings. */
    static void labels(String field, Node node, JsonGenerator json) throws IOException {
        json.writeObjectFieldStart(field);
        for (Map.Entry<String, String> label : node.labels().entrySet()) {
            List<String> list = LabelMap.list(node.labels(), label.getKey());
            if (list == null) {
                json.writeStringField(label.getKey(), label.getValue());
            } else {
                texts(label.getKey(), list, json);
            }
        }
        json.writeEndObject();
    }

    private static void run(Run run, JsonGenerator json) throws IOException {
        for (Map.Entry<String, Object> entry : RunJson.of(run).entrySet()) {
            if (entry.getValue() instanceof List<?> texts) {
                texts(entry.getKey(), texts, json);
            } else if (entry.getValue() instanceof Boolean bool) {
                json.writeBooleanField(entry.getKey(), bool);
            } else {
                json.writeStringField(entry.getKey(), entry.getValue().toString());
            }
        }
    }

    private static void texts(String name, List<?> texts, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart(name);
        for (Object text : texts) {
            json.writeString(text.toString());
        }
        json.writeEndArray();
    }

    private static void texts(String name, Map<String, String> texts, JsonGenerator json) throws IOException {
        json.writeObjectFieldStart(name);
        for (Map.Entry<String, String> text : texts.entrySet()) {
            json.writeStringField(text.getKey(), text.getValue());
        }
        json.writeEndObject();
    }

    private static void origins(Mapping whole, JsonGenerator json) throws IOException {
        json.writeStartObject();
        origins(KeyPath.ROOT, whole, json);
        json.writeEndObject();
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
            Origin place = value.origin();
            json.writeObjectFieldStart(path.toString());
            json.writeStringField("file", place.file());
            json.writeNumberField("line", place.line());
            json.writeNumberField("column", place.column());
            json.writeEndObject();
        }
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
        JsonOutput.document(out, json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("nodes");
            for (Map.Entry<String, String> node : roles.entrySet()) {
                json.writeStartObject();
                json.writeStringField("name", node.getKey());
                json.writeStringField("role", node.getValue());
                json.writeEndObject();
            }
            json.writeEndArray();
            ProblemsJson.writeBeside("problems", problems, json);
            json.writeEndObject();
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
        JsonOutput.document(out, json -> {
            json.writeStartObject();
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
            json.writeEndObject();
        });
    }
}
