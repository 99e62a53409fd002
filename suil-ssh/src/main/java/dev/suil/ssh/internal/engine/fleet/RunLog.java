package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Run;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.plan.show.ConfigMask;
import dev.suil.problem.Problem;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.internal.event.EndedRun;
import dev.suil.ssh.internal.git.WorkspaceCommit;
import dev.suil.ssh.internal.records.RunFolder;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.stored.StoredRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects node results during a run and writes {@code run.json}. Thread-safe. */
final class RunLog {

    private final Run run;
    private final RunSetup settings;
    private final String by;
    private final Instant started;
    private final Map<String, NodeResult> results = new LinkedHashMap<>();
    private final List<String> changed = new ArrayList<>();
    private Directory directory;
    private @Nullable RunFolder folder;

    RunLog(Run run, RunSetup settings, String by, Instant started, Directory directory) {
        this.run = run;
        this.settings = settings;
        this.by = by;
        this.started = started;
        this.directory = directory;
        resolved(directory);
    }

    /** Replaces the nodes of the run. Call this before the first node runs. */
    synchronized void resolved(Directory known) {
        directory = known;
        results.clear();
        directory.nodes().forEach(node -> results.put(node.name(), NodeResult.NOT_REACHED));
    }

    /**
     * Records the start of the run, so that a killed run has a record too.
     *
     * @param record the record folder; null if the run is not recorded
     */
    synchronized void begin(@Nullable RunFolder record) throws IOException {
        folder = record;
        write(null, false, null);
    }

    synchronized void wouldChange(List<String> nodes) {
        changed.addAll(nodes);
    }

    synchronized void ended(String node, NodeResult result, boolean changes) {
        if (changes) {
            changed.add(node);
        }
        results.put(node, result);
    }

    /**
     * Records the end of the run.
     *
     * @param commit the workspace's commit; null if it has none
     */
    synchronized void end(boolean interrupted, @Nullable WorkspaceCommit commit) throws IOException {
        write(Instant.now(), interrupted, commit);
    }

    /** Where the nodes are recorded; null if they are not. */
    synchronized @Nullable RunFolder folder() {
        return folder;
    }

    /** It has the modules too, so that the run can be repeated for its failed nodes. */
    private Map<String, Object> selection() {
        Map<String, Object> selection = new LinkedHashMap<>(RunJson.of(run));
        selection.computeIfPresent(
                "set",
                (name, all) ->
                        run.overrides().stream().map(ConfigMask::ofOverride).toList());
        if (!settings.modules().isEmpty()) {
            selection.put("modules", settings.modules().stream().sorted().toList());
        }
        return selection;
    }

    /** The record folder; null if there is none. */
    synchronized @Nullable Path path() {
        return folder == null ? null : folder.path();
    }

    synchronized RunResult result(
            boolean interrupted, List<Problem> problems, Map<String, RunResult.Failure> failures) {
        return new EndedRun(run, results, interrupted, problems, failures, changed);
    }

    private void write(@Nullable Instant ended, boolean interrupted, @Nullable WorkspaceCommit commit)
            throws IOException {
        if (folder == null) {
            return;
        }
        Map<String, String> nodes = new LinkedHashMap<>();
        results.forEach((node, result) -> nodes.put(node, result.name().toLowerCase(Locale.ROOT)));
        List<StoredRun.Phase> phases = directory.phases().stream()
                .map(phase -> new StoredRun.Phase(phase.name(), phase.nodes()))
                .toList();
        folder.write(new StoredRun(
                selection(),
                by,
                commit == null ? null : commit.id(),
                commit == null ? null : commit.dirty(),
                started.toString(),
                ended == null ? null : ended.toString(),
                interrupted,
                phases,
                nodes,
                settings.approver(),
                settings.reason()));
    }
}
