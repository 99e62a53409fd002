package dev.suil;

import dev.suil.data.KeyPath;
import dev.suil.data.Value;
import dev.suil.internal.json.AnsibleInventory;
import dev.suil.internal.json.DirectoryJson;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.json.PublicJson;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.module.ModuleSchemas;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.plan.PlanJson;
import dev.suil.internal.resolve.provenance.ExplanationJson;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.NodePlan;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes the JSON documents that the commands print. Secrets appear as their digests. Every method flushes the stream,
 * which stays open.
 */
public final class WorkspaceJson {

    private WorkspaceJson() {}

    /**
     * As {@code suil config --json}.
     *
     * @param workspace resolved {@code directory}; its module schemas say where a word such as {@code no} is a boolean
     */
    public static void config(OpenWorkspace workspace, Directory directory, OutputStream out) throws IOException {
        DirectoryJson.write(typed(workspace, directory), false, out);
    }

    /** As {@code suil config --json --origins}. */
    public static void configWithOrigins(OpenWorkspace workspace, Directory directory, OutputStream out)
            throws IOException {
        DirectoryJson.write(typed(workspace, directory), true, out);
    }

    /**
     * As {@code suil config --json PATH}: the bare value for {@link Run#node}, otherwise the value of each node.
     *
     * @throws SuilException if no node has a value at {@code path}
     */
    public static void configAt(OpenWorkspace workspace, Directory directory, KeyPath path, OutputStream out)
            throws IOException {
        Map<String, Value> values = new LinkedHashMap<>();
        for (Node node : typed(workspace, directory).nodes()) {
            node.get(path).ifPresent(value -> values.put(node.name(), value));
        }
        if (values.isEmpty()) {
            throw Rejections.usage(Messages.text("WorkspaceJson.noValue", path), null);
        } else if (directory.run().namedNodes().size() == 1) {
            Value value = values.values().iterator().next();
            JsonOutput.document(out, json -> PublicJson.write(value, json));
        } else {
            DirectoryJson.writeValues(values, directory.problems(), out);
        }
    }

    /** As {@code suil nodes --json}. */
    public static void nodes(OpenWorkspace.NodeNames nodes, OutputStream out) throws IOException {
        DirectoryJson.writeNames(nodes, out);
    }

    /** As {@code suil nodes --ansible}. */
    public static void ansibleInventory(Directory directory, OutputStream out) throws IOException {
        AnsibleInventory.write(directory, out);
    }

    /**
     * As {@code suil explain --json}.
     *
     * @param allLayers whether to list the layers that do not exist too
     */
    public static void explanations(OpenWorkspace.Explanations explanations, boolean allLayers, OutputStream out)
            throws IOException {
        JsonOutput.document(out, json -> ExplanationJson.write(explanations, allLayers, json));
    }

    /** As {@code suil validate --json}. */
    public static void checked(OpenWorkspace.Checked checked, OutputStream out) throws IOException {
        JsonOutput.document(out, json -> {
            json.writeStartObject();
            ProblemsJson.write("problems", checked.problems(), json);
            ProblemsJson.write("warnings", checked.warnings(), json);
            json.writeArrayFieldStart("unchecked");
            for (String sentence : checked.unchecked()) {
                json.writeString(sentence);
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    /** A plan from {@link OpenWorkspace#plan}, as Jackson writes it. */
    public static void plan(NodePlan plan, OutputStream out) throws IOException {
        JsonOutput.document(out, json -> RecordJson.write(PlanJson.of(plan), json));
    }

    /** As any command that fails with {@code --json}. */
    public static void problems(List<Problem> problems, OutputStream out) throws IOException {
        ProblemsJson.write(problems, out);
    }

    private static Directory typed(OpenWorkspace workspace, Directory directory) {
        return ModuleSchemas.typed(WorkspaceFacade.layered(workspace), directory);
    }

    /**
     * A problem as in any of these documents, in plain maps and lists.
     */
    public static Map<String, @Nullable Object> toJava(Problem problem) {
        return problem.toJava();
    }
}
