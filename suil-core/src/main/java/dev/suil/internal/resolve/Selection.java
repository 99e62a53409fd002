package dev.suil.internal.resolve;

import dev.suil.Run;
import dev.suil.data.Origin;
import dev.suil.internal.resolve.lookup.Lookups;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.threads.Workers;
import dev.suil.internal.workspace.Limit;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NearNames;
import dev.suil.internal.workspace.OsCache;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.internal.workspace.phase.PhaseDefinition;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the nodes that a run selects, and the nodes that its lookups search. */
final class Selection {

    private final WorkspaceData data;
    private final NodeLoader loader;
    private final ProblemCollector reported;

    /**
     * The nodes of a run, sorted by name.
     *
     * @param touched the nodes that the run selects
     * @param searched the names of the nodes that lookups search
     */
    record Nodes(List<LoadedNode> touched, List<String> searched, Lookups lookups) {}

    Selection(WorkspaceData data, NodeLoader loader, ProblemCollector reported) {
        this.data = data;
        this.loader = loader;
        this.reported = reported;
    }

    /** Finds the nodes of {@code run}. Reports nodes that cannot be read, because they may belong to the run. */
    Nodes of(Run run) {
        // A run of named nodes needs the others only if it has a lookup.
        boolean named = !run.namedNodes().isEmpty();
        List<LoadedNode> all = named ? List.of() : load(names());
        List<LoadedNode> ofRun = named
                ? run.namedNodes().stream().flatMap(name -> one(name).stream()).toList()
                : run.isAll() ? all : ofRole(run.name(), all);
        ofRun.stream().filter(node -> !isKnown(node)).forEach(node -> reported.addAll(node.problems()));
        List<LoadedNode> touched = only(limited(ofRun, run.limits()), run.only());
        String folder = nodeFolder();
        Runnable needsAll = () -> data.revision().files().need(folder);
        Lookups ofWorkspace = Lookups.ofWorkspace(
                        named ? new Lazy<>(() -> load(namesLeniently())) : () -> all, data.osLayers()::have)
                .noting(needsAll, named ? ofRun : List.of());
        Run.Scope scope = run.scope() == null ? data.common().lookups() : run.scope();
        boolean wide = scope == Run.Scope.WORKSPACE;
        return new Nodes(
                touched.stream().filter(Selection::isKnown).toList(),
                wide ? namesLeniently() : ofRun.stream().map(LoadedNode::name).toList(),
                wide ? ofWorkspace : ofWorkspace.ofRun(ofRun).noting(named ? () -> {} : needsAll, List.of()));
    }

    /**
     * Checks the job and the skipped modules.
     *
     * @param known the names of all modules, also of those that have only data
     */
    void checkModules(Run run, Supplier<Set<String>> known) {
        String job = run.job();
        if (job != null && !data.modules().has(job)) {
            reportNothing(
                    Messages.text("Selection.unknownModule", job),
                    ReadyModules.hint(job)
                            .orElseGet(() -> Suggest.hint(job, data.modules().names())));
        }
        for (String module : run.skipped()) {
            if (module.equals(job)) {
                reportNothing(Messages.text("Selection.skipsJob", module), Messages.text("Selection.skipsJobHint"));
            } else if (!data.modules().has(module) && !known.get().contains(module)) {
                reportNothing(Messages.text("Selection.unknownModule", module), Suggest.hint(module, known.get()));
            }
        }
    }

    /** Keeps only the nodes in {@code phase}. Keeps all nodes if {@code phase} is null. */
    Map<PhaseDefinition, List<ResolvedNode>> inPhase(
            @Nullable String phase, Map<PhaseDefinition, List<ResolvedNode>> byPhase) {
        if (phase == null) {
            return byPhase;
        }
        List<String> used = byPhase.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> entry.getKey().name())
                .toList();
        if (!used.contains(phase) && reported.list().isEmpty()) {
            reportNothing(Messages.text("Selection.emptyPhase", phase), Suggest.hint(phase, used));
        }
        Map<PhaseDefinition, List<ResolvedNode>> selected = new LinkedHashMap<>(byPhase);
        selected.replaceAll((rule, nodes) -> rule.name().equals(phase) ? nodes : List.of());
        return selected;
    }

    private static boolean isKnown(LoadedNode node) {
        return !node.role().isEmpty();
    }

    private List<LoadedNode> one(String name) {
        if (!Names.isNode(name) || !isNeededLayer(data.nodeFile(name))) {
            reportNothing(
                    Messages.text("Selection.unknownNode", name),
                    data.roles().contains(name)
                            ? Messages.text("Selection.isRole", name)
                            : nearFile(data.nodeFile(name)).orElseGet(() -> otherNodes(name)));
            return List.of();
        }
        return List.of(loader.load(name));
    }

    private String otherNodes(String name) {
        List<String> names = namesLeniently();
        return names.isEmpty()
                ? Messages.text(
                        "Selection.noNodeFiles",
                        data.common().hierarchy().nodes().text())
                : Suggest.hint(name, names);
    }

    /** Whether the layer exists. If only this checkout lacks it, the run reports that. */
    private boolean isNeededLayer(String path) {
        data.revision().files().need(path);
        return data.layers().files().isLayer(path);
    }

    private Optional<String> nearFile(String path) {
        return NearNames.hint(data.layers().files(), path);
    }

    private List<LoadedNode> ofRole(String role, List<LoadedNode> all) {
        List<LoadedNode> ofRole =
                all.stream().filter(node -> node.mayHaveRole(role)).toList();
        if (ofRole.stream().noneMatch(Selection::isKnown)) {
            boolean exists = Names.isName(role) && isNeededLayer(data.roleFile(role));
            if (!exists) {
                reportNothing(
                        Messages.text("Selection.unknownRole", role),
                        namesLeniently().contains(role)
                                ? Messages.text("Selection.isNode", role)
                                : nearFile(data.roleFile(role)).orElseGet(() -> Suggest.hint(role, data.roles())));
            } else if (ofRole.isEmpty()) {
                reportNothing(
                        Messages.text("Selection.unusedRole", role), Messages.text("Selection.unusedRoleHint", role));
            }
        }
        return ofRole;
    }

    private List<LoadedNode> limited(List<LoadedNode> nodes, List<String> texts) {
        List<Limit> limits = texts.stream().map(Limit::of).toList();
        boolean useless = false;
        for (Limit limit : limits) {
            if (!nodes.isEmpty() && nodes.stream().noneMatch(node -> matches(limit, node))) {
                useless = true;
                reportNothing(Messages.text("Selection.limitMatchesNoNode", limit.text()), hint(limit, nodes));
            }
        }
        List<Limit> included =
                limits.stream().filter(limit -> !limit.excludes()).toList();
        List<LoadedNode> left = nodes.stream()
                .filter(node -> included.isEmpty() || included.stream().anyMatch(limit -> matches(limit, node)))
                .filter(node -> limits.stream().noneMatch(limit -> limit.excludes() && matches(limit, node)))
                .toList();
        if (left.isEmpty() && !nodes.isEmpty() && !useless) {
            reportNothing(Messages.text("Selection.limitsExcludeEveryNode"), Messages.text("Selection.exclusionHint"));
        }
        return left;
    }

    private List<LoadedNode> only(List<LoadedNode> nodes, List<String> names) {
        if (names.isEmpty()) {
            return nodes;
        }
        Set<String> wanted = Set.copyOf(names);
        List<LoadedNode> left =
                nodes.stream().filter(node -> wanted.contains(node.name())).toList();
        if (left.isEmpty() && !nodes.isEmpty()) {
            reportNothing(
                    Messages.text("Selection.nodesNotInRun", String.join(", ", names)),
                    Messages.text("Selection.nodesNotInRunHint"));
        }
        return left;
    }

    private List<LoadedNode> load(List<String> names) {
        data.layers().files().readAhead(data.common().hierarchy().nodesFolder());
        data.layers().files().readAhead(OsCache.FOLDER);
        return parallel(data.surroundings().workers(), names, loader::load);
    }

    /** Applies {@code work} to all items, and keeps their order. Uses several threads if there are enough items. */
    static <T, R> List<R> parallel(Workers workers, List<T> items, Function<T, R> work) {
        return items.size() < 64 ? items.stream().map(work).toList() : workers.map(items, work);
    }

    /** The valid node names. Reports files with invalid names. */
    List<String> names() {
        data.revision().files().need(nodeFolder() + "/");
        List<String> good = new ArrayList<>();
        for (String name : data.nodeNames()) {
            if (Names.isNode(name)) {
                good.add(name);
            } else {
                report(Problem.of(
                                ProblemCode.WORKSPACE_NAME,
                                Origin.file(data.layers().files().stored(data.nodeFile(name))),
                                Messages.text("Selection.invalidNodeName", name))
                        .withHint(Messages.text("Selection.nameHint")));
            }
        }
        return good;
    }

    private String nodeFolder() {
        return ("data/" + data.common().hierarchy().nodes().text()).replaceFirst("/[^/]*[{].*", "");
    }

    private List<String> namesLeniently() {
        return data.nodeNames().stream().filter(Names::isNode).toList();
    }

    private void reportNothing(String message, String hint) {
        report(Problem.of(ProblemCode.SELECTOR_NOTHING, null, message).withHint(hint));
    }

    private void report(Problem problem) {
        reported.addAll(List.of(problem));
    }

    private static boolean matches(Limit limit, LoadedNode node) {
        return limit.matches(node.name(), node.labels());
    }

    /** A suggestion for a limit that matches none of {@code nodes}. */
    private static String hint(Limit limit, List<LoadedNode> nodes) {
        String value = limit.value();
        @Nullable String label = limit.label();
        if (label == null && value.contains(",")) {
            return Messages.text("Selection.onePatternPerLimit", limit.text().replace(",", "' --limit '"));
        } else if (limit.text().equals(value)
                && nodes.stream().anyMatch(node -> node.role().equals(value))) {
            return Messages.text("Selection.isRole", value);
        } else if (label == null) {
            return Suggest.didYouMean(
                            value, nodes.stream().map(LoadedNode::name).toList())
                    .orElse(Messages.text("Selection.limitHint"));
        }
        Set<String> labels = new TreeSet<>();
        Set<String> values = new TreeSet<>();
        for (LoadedNode node : nodes) {
            labels.addAll(node.labels().keySet());
            values.addAll(LabelMap.values(node.labels(), label));
        }
        return values.isEmpty()
                ? Messages.text("Selection.unknownLabel", label, Suggest.hint(label, labels))
                : Suggest.hint(value, values);
    }
}
