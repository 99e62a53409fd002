package com.example;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.report.Report;
import java.util.Optional;
import java.util.function.Function;

/** Changes the banner of the web servers. {@code review} shows a page, and returns who approved it. */
public record Portal(OpenWorkspace workspace, RunSettings settings, Function<String, Optional<String>> review) {

    public String setBanner(String text, String ticket) {
        Run run = Run.role("web").set("site.banner", text);
        SavedPlan plan = SuilRun.of(workspace, run, settings).plan();
        if (!plan.ok()) {
            return "cannot plan: " + plan.failures();
        } else if (!plan.changes()) {
            return "nothing to do";
        }
        Optional<String> approver = review.apply(Report.of(plan).html());
        if (approver.isEmpty()) {
            return "rejected";
        }
        RunSettings approved = settings.withApproval(approver.get(), ticket);
        RunResult result = SuilRun.of(workspace, run, approved).apply(plan);
        return result.ok() ? "done" : "changed " + result.changed() + ", failed: " + result.failures();
    }
}
