package dev.suil.ssh.internal.engine.fleet;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.internal.settings.RunSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A fixture that runs a file-based workspace in real shells. */
abstract class WorkspaceFixture extends RunEngineFixture {

    void write(String file, String... lines) throws IOException {
        Path path = workspace.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, String.join("\n", lines) + "\n");
    }

    OpenWorkspace open() {
        return Suil.open(workspace, WorkspaceOptions.defaults().withCache(folder.resolve("cache")));
    }

    RunResult apply(Run run) {
        return run(run, settings);
    }

    RunResult dryRun(Run run) {
        return run(run, settings.withDryRun(true));
    }

    private RunResult run(Run run, RunSetup with) {
        events.clear();
        return SuilRun.of(open(), run, with).apply(events::add);
    }
}
