package com.example;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Shows what would change on the web servers, then changes it. */
public final class Rollout {

    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[0]);
        OpenWorkspace workspace = Suil.open(folder);
        RunSettings settings = RunSettings.defaults().withParallel(5);

        SuilRun run = SuilRun.of(workspace, Run.role("web"), settings);
        SavedPlan plan = run.plan(progress());
        if (!plan.ok() || !plan.changes()) {
            return;
        }
        // After an hour, running operations finish and nothing more starts.
        CompletableFuture.delayedExecutor(1, TimeUnit.HOURS).execute(run::stop);
        RunResult result = run.apply(plan, progress());
        System.out.println(
                result.ok()
                        ? "done"
                        : "failed on " + PastRuns.of(folder).list().get(0).failed());
    }

    static RunListener progress() {
        return event -> {
            if (event instanceof RunEvent.ResourcePlanned planned) {
                System.out.println(planned.node() + ": " + planned.resource() + " differs");
            } else if (event instanceof RunEvent.OperationEnded ended) {
                System.out.println(ended.node() + ": " + ended.summary());
            } else if (event instanceof RunEvent.NodeEnded ended) {
                System.out.println(ended.node() + ": " + ended.result());
            }
        };
    }
}
