package dev.suil.cli.releases;

import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A program for {@code bare-host}, which makes a dry run of each named workspace. A workspace has the host's files in
 * {@code state}. It gets the files {@code result.json} and {@code notices}.
 */
public final class DryRuns {
    private DryRuns() {}

    public static void main(String[] workspaces) throws IOException {
        for (String name : workspaces) {
            Path workspace = Path.of(name).toAbsolutePath();
            Path state = Files.move(workspace.resolve("state"), Path.of("state"));
            plan(workspace);
            FileTrees.delete(state);
        }
    }

    private static void plan(Path workspace) throws IOException {
        List<String> notices = new ArrayList<>();
        SavedPlan plan = SuilRun.of(
                        Suil.open(workspace, WorkspaceOptions.defaults().withCache(workspace.resolveSibling("cache"))),
                        Run.node("types"),
                        RunSettings.defaults())
                .plan(event -> {
                    if (event instanceof RunEvent.Notice notice) {
                        notices.add(notice.message());
                    }
                });
        Files.write(workspace.resolve("notices"), notices);
        try (OutputStream out = Files.newOutputStream(workspace.resolve("result.json"))) {
            plan.write(out);
        }
    }
}
