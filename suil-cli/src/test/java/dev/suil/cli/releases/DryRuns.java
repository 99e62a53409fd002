package dev.suil.cli.releases;

import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.ssh.PlanRecorder;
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
 * {@code state}, and may have a reviewed {@code plan.json}. It gets the files {@code result.json} and {@code notices}.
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
        RunSettings settings = RunSettings.defaults().withDryRun(true);
        Path reviewed = workspace.resolve("plan.json");
        if (Files.exists(reviewed)) {
            settings = SavedPlan.read(Files.readAllBytes(reviewed)).settings(settings);
        }
        List<String> notices = new ArrayList<>();
        PlanRecorder recorder = new PlanRecorder(workspace, settings, event -> {
            if (event instanceof RunEvent.Notice notice) {
                notices.add(notice.message());
            }
        });
        SuilRun.of(Suil.open(workspace, workspace.resolveSibling("cache")), Run.node("types"), settings)
                .apply(recorder);
        Files.write(workspace.resolve("notices"), notices);
        try (OutputStream out = Files.newOutputStream(workspace.resolve("result.json"))) {
            recorder.plan().write(out);
        }
    }
}
