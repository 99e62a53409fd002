package org.example;

import dev.suil.*;
import dev.suil.data.*;
import dev.suil.ssh.*;
import java.io.*;
import java.nio.file.Path;
import java.time.Instant;
import java.util.*;

/** A program that checks, resolves, plans and applies a workspace. */
public final class Rollout {

    public static List<String> run(Path folder, Path cache, String key) throws IOException {
        List<String> lines = new ArrayList<>();
        OpenWorkspace workspace = Suil.open(folder, cache);
        Run run = Run.role("web").scope(Run.Scope.WORKSPACE);
        lines.add("problems " + workspace.check().problems());
        lines.add("port " + workspace.resolve(run).nodes().get(0).get("site.port", int.class));
        lines.add("explained " + workspace.explain(run, KeyPath.of("site", "port")).list().size());

        RunSettings settings = RunSettings.defaults().withAgeKeys(List.of(key));
        PlanRecorder recorder = new PlanRecorder(folder, settings, event -> {});
        SuilRun.of(workspace, run, settings.withDryRun(true)).apply(recorder);
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        recorder.plan().write(json);
        SavedPlan read = SavedPlan.read(json.toByteArray());
        SavedPlan plan = new SavedPlan(
                read.run(), read.commit(), read.dirty(), read.modules(), read.force(), read.handlers(), read.nodes());
        SuilRun.of(workspace, plan.applied(), plan.settings(settings)).apply(event -> {
            if (event instanceof RunEvent.NodeEnded ended) {
                lines.add(ended.result() + " " + ended.message());
            }
        });

        lines.add("recorded " + PastRuns.of(folder).list().size());
        SuilRun.of(workspace, run, settings)
                .history(Instant.EPOCH, (node, log) -> lines.add("logged " + log.size()), event -> {});
        return lines;
    }
}
