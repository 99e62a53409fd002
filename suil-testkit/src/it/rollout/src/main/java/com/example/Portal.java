package com.example;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.LayerSource;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.data.Origin;
import dev.suil.problem.Problem;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.report.Report;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** {@code stored} stands for your database: layers by path. {@code review} shows a page, and returns who approved it. */
public record Portal(Path folder, Map<String, String> stored, RunSettings settings, Function<String, Optional<String>> review) {

    private static final String LAYER = "data/portal/web/site.yaml";
    private static final ObjectMapper JSON = new ObjectMapper();

    public OpenWorkspace open(Map<String, String> layers) {
        return Suil.open(folder, WorkspaceOptions.defaults().withSource(LayerSource.of(layers)));
    }

    public synchronized String submit(String banner, List<String> allow, String ticket) {
        // JSON quotes what the user has typed. Without !replace, the list is added to that of the role.
        String layer = "site: {banner: %s, allow: !replace %s}".formatted(JSON.valueToTree(banner), JSON.valueToTree(allow));
        Map<String, String> draft = new HashMap<>(stored);
        draft.put(LAYER, layer);
        OpenWorkspace workspace = open(draft);
        for (Problem warning : workspace.resolveProvisionally(Run.role("web")).warnings()) {
            if (Origin.file(LAYER).equals(warning.place())) { // such as a hierarchy without its pattern
                return "cannot plan: " + warning;
            }
        }
        SavedPlan plan = SuilRun.of(workspace, Run.role("web"), settings).plan();
        if (!plan.ok()) {
            return "cannot plan: " + plan.failures();
        } else if (!plan.changes() && draft.equals(stored)) {
            return "nothing to do";
        }
        Optional<String> approver = review.apply(Report.of(plan).html());
        if (approver.isEmpty()) {
            return "rejected";
        }
        stored.put(LAYER, layer); // before the apply, so that a later one finishes it
        RunSettings approved = settings.withApproval(approver.get(), ticket);
        RunResult result = SuilRun.of(workspace, Run.role("web"), approved).apply(plan);
        return result.ok() ? "done" : "changed " + result.changed() + ", failed: " + result.failures();
    }
}
