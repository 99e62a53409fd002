package dev.suil.internal.validate.mistakes;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NearNames;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the backup copies that suil reads, because they are in a folder of which it reads each YAML file. */
final class BackupCopies {

    private BackupCopies() {}

    /** @param name a file in the {@code folder} with the defaults of a module */
    static Optional<Problem> ofDefaults(WorkspaceFiles files, String folder, String name) {
        return Optional.of(name)
                .filter(NearNames::isLayer)
                .flatMap(layer -> NearNames.original(LayerReaders.stem(layer)))
                .map(stem -> stem + YamlFiles.YAML)
                .filter(original -> files.isLayer(folder + "/" + original))
                .map(original ->
                        problem(files.shown(folder + "/" + name), Messages.text("BackupCopies.defaults", original)));
    }

    /** A node with such a name can also be the old machine, so it must have the address of the other one too. */
    static Optional<Mistake> ofNode(WorkspaceData data, LoadedNode node) {
        return NearNames.original(node.name())
                .filter(original ->
                        Names.isNode(original) && data.layers().files().isLayer(data.nodeFile(original)))
                .filter(original ->
                        !address(node).get(0).isEmpty() && address(node).equals(address(data.load(original, Map.of()))))
                .map(original -> problem(
                        data.layers().files().stored(data.nodeFile(node.name())),
                        Messages.text("BackupCopies.node", original)))
                .map(problem -> IgnoredFiles.mistake(problem, true));
    }

    private static List<String> address(LoadedNode node) {
        return Stream.of("ssh_host", "ssh_port", "ssh_proxy_jump")
                .map(key ->
                        Contents.child(node.data().get("deployment"), key) instanceof Scalar value ? value.text() : "")
                .toList();
    }

    private static Problem problem(String path, String message) {
        return Problem.of(ProblemCode.WORKSPACE_UNUSED_FILE, Origin.file(path), message)
                .withHint(Messages.text("BackupCopies.hint"));
    }
}
