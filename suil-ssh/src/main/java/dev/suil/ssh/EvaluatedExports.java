package dev.suil.ssh;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.Directory;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.Value;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.export.Exports;
import dev.suil.internal.module.ModuleSchemas;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.nix.NixEvaluation;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The results of the {@code exports} in {@code data/common.yaml}, over all nodes. Secrets appear as their digests. An
 * export that names a Nix file starts {@code nix}. No host is contacted.
 */
public final class EvaluatedExports {

    private final JsonNode result;

    private EvaluatedExports(JsonNode result) {
        this.result = result;
    }

    /**
     * Evaluates all exports. The result is a map by name.
     *
     * @throws SuilException if the data is invalid, or an export fails
     */
    public static EvaluatedExports of(OpenWorkspace workspace) {
        return new EvaluatedExports(
                evaluate(workspace, WorkspaceFacade.layered(workspace).exports()));
    }

    /**
     * Evaluates one export. The result is its value.
     *
     * @throws SuilException if the data is invalid, or the export fails or does not exist
     */
    public static EvaluatedExports of(OpenWorkspace workspace, String name) {
        return new EvaluatedExports(
                evaluate(workspace, Map.of(name, named(workspace, name))).path(name));
    }

    /** A copy of the result as maps, lists, strings, numbers, booleans and null. */
    public @Nullable Object value() {
        return new JsonMapper().convertValue(result, Object.class);
    }

    /** Writes the result as {@code suil export} does, and flushes {@code out}, which stays open. */
    public void write(OutputStream out) throws IOException {
        JsonOutput.document(out, result);
    }

    private static ObjectNode evaluate(OpenWorkspace workspace, Map<String, Value> exports) {
        LayeredWorkspace layered = WorkspaceFacade.layered(workspace);
        Directory directory =
                ModuleSchemas.typed(layered, layered.resolve(Run.all().scope(Run.Scope.WORKSPACE), Map.of()));
        ObjectNode results = Exports.evaluate(directory, exports);
        results.setAll(NixEvaluation.exports(layered, directory, exports, ChildEnvironment.of(workspace.root())));
        return results;
    }

    private static Value named(OpenWorkspace workspace, String name) {
        Map<String, Value> exports = WorkspaceFacade.layered(workspace).exports();
        return Optional.ofNullable(exports.get(name))
                .orElseThrow(() -> Rejections.usage(
                        Messages.text("EvaluatedExports.unknownExport", name),
                        Suggest.hint(name, List.copyOf(exports.keySet()))));
    }
}
