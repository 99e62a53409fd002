package dev.suil;

import dev.suil.data.KeyPath;
import dev.suil.internal.json.AnsibleInventory;
import dev.suil.internal.json.DirectoryJson;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.LayeredWorkspace.NodeNames;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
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
        workspace.typed(directory).write(out);
    }

    /** As {@code suil config --json --origins}. */
    public static void configWithOrigins(OpenWorkspace workspace, Directory directory, OutputStream out)
            throws IOException {
        DirectoryJson.write(workspace.typed(directory), true, out);
    }

    /**
     * As {@code suil config --json PATH}: the bare value for {@link Run#node}, otherwise the value of each node.
     *
     * @throws SuilException if no node has a value at {@code path}
     */
    public static void configAt(OpenWorkspace workspace, Directory directory, KeyPath path, OutputStream out)
            throws IOException {
        DirectoryJson.writeAt(workspace.typed(directory), path, out);
    }

    /** As {@code suil nodes --json}. */
    public static void nodes(OpenWorkspace workspace, OutputStream out) throws IOException {
        NodeNames nodes = WorkspaceFacade.layered(workspace).nodes();
        DirectoryJson.writeNames(nodes.roles(), nodes.problems(), out);
    }

    /** As {@code suil nodes --ansible}. */
    public static void ansibleInventory(Directory directory, OutputStream out) throws IOException {
        AnsibleInventory.write(directory, out);
    }

    /** As any command that fails with {@code --json}. */
    public static void problems(List<Problem> problems, OutputStream out) throws IOException {
        ProblemsJson.write(problems, out);
    }

    /** The same as {@link Problem#toJava}. */
    public static Map<String, @Nullable Object> toJava(Problem problem) {
        return problem.toJava();
    }
}
