package dev.suil.cli.command;

import dev.suil.internal.workspace.FileTrees;
import dev.suil.plan.NodePlan;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.SavedPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The file of a plan that is applied at once, or not at all. */
final class TemporaryPlan implements AutoCloseable {

    private final Path folder;

    TemporaryPlan() {
        try {
            folder = Files.createTempDirectory("suil-plan");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path file() {
        return folder.resolve("plan.json");
    }

    /** How many leftovers the plan removes; 0 if none was saved, or if a node could not be planned. */
    int removals() {
        try {
            List<PlannedNode> nodes = Files.exists(file())
                    ? SavedPlan.read(Files.readAllBytes(file())).nodes()
                    : List.of();
            return nodes.stream().anyMatch(node -> node.failure().isPresent())
                    ? 0
                    : (int) nodes.stream()
                            .flatMap(node -> node.leftovers().stream())
                            .filter(NodePlan.Leftover::pruned)
                            .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            FileTrees.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
