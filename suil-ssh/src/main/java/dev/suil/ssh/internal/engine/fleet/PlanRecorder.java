package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.data.Secret;
import dev.suil.internal.files.Revision;
import dev.suil.internal.plan.show.NodeGroups;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.git.WorkspaceCommit;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.stored.PlannedPhase;
import dev.suil.ssh.internal.stored.ReviewedPlan;
import dev.suil.ssh.internal.stored.StoredNode;
import dev.suil.ssh.internal.stored.StoredPlan;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records the events of a dry run as a plan. Passes every event on to another listener. */
public final class PlanRecorder implements RunListener {

    private final Path workspace;
    private final RunSetup settings;
    private final RunListener inner;
    private final Map<String, List<RunEvent>> events = new HashMap<>();
    private final Map<String, StoredNode> nodes = new LinkedHashMap<>();
    private final Map<String, PlanSummary> steps = new HashMap<>();

    private final Map<String, Throwable> causes = new HashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private @Nullable Directory directory;

    /** @param settings the settings of the dry run */
    public PlanRecorder(Path workspace, RunSetup settings, RunListener inner) {
        this.workspace = workspace;
        this.settings = settings;
        this.inner = inner;
    }

    @Override
    public void on(RunEvent event) {
        if (event instanceof RunEvent.RunStarted e) {
            directory = e.directory();
        } else if (event instanceof Events.RunResolved e) {
            directory = e.directory();
        } else if (event instanceof Events.Notice e && e.code().isWarning()) {
            warnings.add(e.node().map(node -> node + ": ").orElse("") + e.text());
        } else if (event instanceof Events.OfPlan e) {
            keep(e.node(), e);
        } else if (event instanceof Events.NodePlanned e) {
            keep(e.node(), e);
        } else if (event instanceof Events.StepsPlanned e) {
            steps.put(e.node(), e.plan());
        } else if (event instanceof Events.NodeEnded e) {
            keep(e.node(), e);
            nodes.put(e.node(), node(e));
            Optional.ofNullable(e.cause()).ifPresent(cause -> causes.put(e.node(), cause));
        }
        inner.on(event);
    }

    private void keep(String node, RunEvent event) {
        events.computeIfAbsent(node, name -> new ArrayList<>()).add(event);
    }

    private StoredNode node(Events.NodeEnded event) {
        String phase = Objects.requireNonNull(directory)
                .node(event.node())
                .map(dev.suil.Node::phase)
                .orElse("");
        List<RunEvent> planned = Objects.requireNonNull(events.remove(event.node()));
        String result = event.result().name().toLowerCase(Locale.ROOT);
        return StoredNode.of(event.node(), phase, result, event.message(), planned);
    }

    /** The plan, with only the paths of its overrides. Call this after the dry run has ended. */
    public SavedPlan plan() {
        Directory whole = Objects.requireNonNull(directory, "the run has not started");
        WorkspaceData data = ResolvedRun.of(whole).workspace();
        Revision revision = data == null ? new Revision(workspace) : data.revision();
        ChildEnvironment children = ChildEnvironment.of(revision.root(), whole.run());
        children.hide(whole.nodes().stream()
                .flatMap(node -> Contents.leaves(node.config()))
                .flatMap(leaf -> leaf instanceof Secret secret ? Stream.of(secret) : Stream.empty()));
        Optional<WorkspaceCommit> commit = WorkspaceCommit.of(revision, children);
        StoredPlan file = new StoredPlan(
                PlannedRun.stored(whole.run()),
                commit.map(WorkspaceCommit::id).orElse(null),
                commit.map(WorkspaceCommit::dirty).orElse(false),
                settings.modules().stream().sorted().toList(),
                settings.force(),
                settings.handlersLater() ? "later" : "now",
                whole.nodes().stream()
                        .flatMap(node -> Optional.ofNullable(nodes.get(node.name())).stream())
                        .toList(),
                whole.phases().stream()
                        .filter(phase -> !phase.nodes().isEmpty())
                        .map(phase -> planned(phase, PhaseDefinition.of(whole.run())))
                        .toList(),
                StoredFormat.NUMBER,
                StoredFormat.VERSION,
                settings.prune(),
                settings.pruneAnyway(),
                List.copyOf(warnings),
                summaries(whole));
        return new ReviewedPlan(file, Map.copyOf(causes));
    }

    private Map<String, PlanSummary> summaries(Directory whole) {
        Map<String, PlanSummary> summary = new LinkedHashMap<>();
        whole.nodes().stream()
                .filter(node -> nodes.containsKey(node.name()))
                .forEach(node -> summary.put(
                        node.name(),
                        steps.getOrDefault(node.name(), PlanSummary.NONE).stored(NodeGroups.of(whole, node))));
        return summary;
    }

    /** A dry run may read many hosts at once, which is no reason to change that many at once. */
    private PlannedPhase planned(Directory.Phase phase, List<PhaseDefinition> custom) {
        for (PhaseDefinition rule : custom) {
            if (rule.name().equals(phase.name())) {
                int parallel = rule.parallel().of(phase.nodes().size());
                return new PlannedPhase(phase.name(), parallel, phase.maxFailures(), true);
            }
        }
        return new PlannedPhase(
                phase.name(), settings.parallel() > 0 ? null : phase.parallel(), phase.maxFailures(), false);
    }
}
