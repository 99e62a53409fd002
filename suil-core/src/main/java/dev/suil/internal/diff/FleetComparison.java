package dev.suil.internal.diff;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.module.ModuleSupport;
import dev.suil.internal.plan.show.NodeGroups;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.step.NodeGroup;
import dev.suil.internal.support.problem.JudgedMistakes;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.validate.RunChecks;
import dev.suil.internal.validate.SavedFacts;
import dev.suil.internal.validate.WholeWorkspace;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares two workspaces node by node, and joins the nodes that have the same difference. */
public final class FleetComparison {

    /** Nodes are compared in portions, so that only the joined differences stay in memory. */
    private static final int PORTION = 256;

    private final Side before;
    private final Side after;
    private final Edits edits;
    private final NodeSettings settings;
    private final ModuleComparison modules;
    private final ReaskedLookups reasked;
    private final UncomparedFolders uncompared = new UncomparedFolders();
    private final ProblemCollector problems = new ProblemCollector();
    private final ProblemCollector oldProblems = new ProblemCollector();
    private final Map<DiffStep, Joined> joined = new LinkedHashMap<>();
    private final Map<String, NodeGroup> groups = new ConcurrentHashMap<>();

    /** The modules of each node that has a difference in one. */
    private final Map<String, Set<String>> edited = new ConcurrentHashMap<>();

    private final Set<List<Integer>> outlines = ConcurrentHashMap.newKeySet();

    /** A node with each set of conflicts between its declarations. */
    private final Map<List<Problem>, String> suspects = new ConcurrentHashMap<>();

    private final Lazy<Boolean> fleetChanged = new Lazy<>(this::isFleetChanged);

    private record Joined(Set<FoundDifference.Cause> causes, Set<String> nodes) {}

    private FleetComparison(Side before, Side after, UnseenInput unseen) {
        this.before = before;
        this.after = after;
        this.edits = new Edits(before, after);
        this.settings = new NodeSettings(before, after, edits);
        this.modules = new ModuleComparison(edits, unseen, uncompared);
        this.reasked = new ReaskedLookups(before, after, edits);
    }

    public static ComparedWorkspaces of(
            LayeredWorkspace before, LayeredWorkspace after, Run run, @Nullable OsFacts os, UnseenInput unseen) {
        if (before.data().revision().equals(after.data().revision())) {
            before.data().revision().takenOver().ifPresent(file -> {
                throw new SuilException(List.of(Problem.of(
                                ProblemCode.WORKSPACE_CHANGED,
                                Origin.file(file),
                                Messages.text("FleetComparison.oneRevision"))
                        .withHint(Messages.text("FleetComparison.oneRevisionHint"))));
            });
        }
        // A node can be new, or gone.
        Supplier<List<String>> nodes = () -> Stream.concat(before.nodeNames().stream(), after.nodeNames().stream())
                .distinct()
                .toList();
        for (LayeredWorkspace side : List.of(before, after)) {
            SuilException.throwIfAny(side.surroundings().systems().unmatched(nodes));
        }
        // Nobody asks for the warnings of the old workspace.
        LayeredWorkspace.Search none = LayeredWorkspace.Search.NONE;
        Side now = new Side(after, run, os, null);
        return new FleetComparison(new Side(before.searching(none), run, os, now), now, unseen).compare(run);
    }

    private ComparedWorkspaces compare(Run run) {
        Set<String> names = new TreeSet<>();
        Stream.of(before, after).forEach(side -> side.directory().nodes().forEach(node -> names.add(node.name())));
        // A role or a node can be new, or gone.
        Predicate<Problem> real = problem -> problem.code() != ProblemCode.SELECTOR_NOTHING;
        if (names.isEmpty() && after.problems().stream().noneMatch(real)) {
            SuilException.throwIfAny(after.problems());
        }
        problems.addAll(after.problems().stream().filter(real).toList());
        oldProblems.addAll(before.problems().stream().filter(real).toList());
        List<DiffStep> phases = ofNode(settings.phases(), null, null);
        List<DiffStep> osLayers =
                ofNode(names.stream().anyMatch(after::isOsAssumed) ? settings.osLayers() : List.of(), null, null);
        List<String> all = List.copyOf(names);
        for (int from = 0; from < all.size(); from += PORTION) {
            List<String> portion = all.subList(from, Math.min(all.size(), from + PORTION));
            List<List<DiffStep>> found =
                    after.workspace().surroundings().workers().map(portion, name -> node(name, run));
            for (int i = 0; i < portion.size(); i++) {
                String name = portion.get(i);
                Stream.of(
                                found.get(i),
                                after.systems().containsKey(name) ? phases : List.<DiffStep>of(),
                                after.isOsAssumed(name) ? osLayers : List.<DiffStep>of())
                        .flatMap(List::stream)
                        .forEach(one -> join(one, name));
            }
        }
        List<DiffStep> steps = new ArrayList<>();
        joined.forEach((step, where) ->
                steps.add(step.with(step.difference().placed(where.causes(), where.nodes()), step.summary())));
        steps.sort(Comparator.comparing(DiffStep::difference, ComparedWorkspaces.order()));
        modules.problems(problems, oldProblems);
        WholeWorkspace.Result validated = after.validate(sample(steps));
        Set<Problem> ofNew = new LinkedHashSet<>();
        validated.all().warnings().stream()
                .filter(warning -> edits.touches(warning.place()) || edits.touches(warning.other()))
                // An error at the same place says more, as validate has it.
                .filter(warning -> isElsewhere(warning, problems.list()))
                .forEach(ofNew::add);
        ofNew.addAll(uncompared.warnings());
        List<Problem> warnings = new ArrayList<>(oldProblems.list());
        warnings.addAll(ofNew);
        Set<String> changed = new HashSet<>(edited.keySet());
        steps.forEach(step -> changed.addAll(step.difference().nodes()));
        // The sample finds an error. All nodes say who has it.
        List<Problem> errors = (validated.checked().problems().isEmpty() ? validated : after.validate(changed))
                .checked().problems().stream()
                        .filter(error -> changed.contains(error.node())
                                || edits.touches(error.place())
                                        && (error.node() == null || names.contains(error.node())))
                        .toList();
        List<Problem> refusals = Stream.concat(
                        JudgedMistakes.unexplained(slips(run, validated), errors).stream(), errors.stream())
                .filter(error -> isElsewhere(error, problems.list()))
                .toList();
        return new ComparedWorkspaces(
                all.size(),
                steps.stream().map(DiffStep::shown).toList(),
                groups,
                Stream.concat(problems.list().stream(), refusals.stream()).toList(),
                warnings,
                ofNew,
                refusals);
    }

    /** A slip refuses an apply also if the old revision had it. */
    private List<Problem> slips(Run run, WholeWorkspace.Result validated) {
        List<Problem> anywhere = JudgedMistakes.of(validated.mistakes()).errors();
        return anywhere.isEmpty() || run.isAll() && run.limits().isEmpty()
                ? anywhere
                : JudgedMistakes.of(ResolvedRun.of(RunChecks.forReading(after.directory(), after::loaded))
                                .mistakes())
                        .errors();
    }

    private static boolean isElsewhere(Problem problem, List<Problem> known) {
        return known.stream().noneMatch(other -> Objects.equals(other.place(), problem.place()));
    }

    /** The nodes that {@code validate} gets: one for each edit among the same modules, and one for each set of conflicts. */
    private Set<String> sample(List<DiffStep> steps) {
        Map<Object, String> first = new HashMap<>(suspects);
        steps.forEach(step -> step.difference()
                .nodes()
                .forEach(node -> first.putIfAbsent(
                        List.of(
                                step.summary().module(),
                                step.difference().causes(),
                                edited.getOrDefault(node, Set.of())),
                        node)));
        return Set.copyOf(first.values());
    }

    private void join(DiffStep step, String node) {
        Joined where = joined.computeIfAbsent(
                step.with(step.difference().unplaced(), step.summary()),
                any -> new Joined(new LinkedHashSet<>(), new TreeSet<>()));
        where.causes().addAll(step.difference().causes());
        where.nodes().add(node);
    }

    private List<DiffStep> ofNode(List<FoundDifference> differences, @Nullable Node old, @Nullable Node now) {
        return differences.stream().map(one -> settings.step(one, old, now)).toList();
    }

    private List<DiffStep> node(String name, Run run) {
        Node old = inAnyRun(before, name, run).orElse(null);
        Node now = inAnyRun(after, name, run).orElse(null);
        if (now == null) {
            // A node that is broken now is among the problems.
            if (old == null || after.systems().containsKey(name)) {
                return List.of();
            }
            groups.put(name, NodeGroups.of(before.workspace().data(), old));
            return ofNode(settings.alone(old, FoundDifference.Kind.REMOVED), old, null);
        }
        groups.put(name, NodeGroups.of(after.workspace().data(), now));
        if (old == null && before.systems().containsKey(name)) {
            FoundDifference unknown = NodeSettings.ofNode(
                    FoundDifference.Kind.CHANGED, "node", List.of(), Messages.text("ModuleComparison.wasBroken"));
            return ofNode(unknown.causedBy(edits.ofNode(now)), null, now);
        }
        List<DiffStep> found = new ArrayList<>(ofNode(
                old == null ? settings.alone(now, FoundDifference.Kind.ADDED) : settings.of(old, now), old, now));
        if (DeploymentReader.hasHost(now)) {
            found.addAll(resources(old != null && DeploymentReader.hasHost(old) ? old : null, now));
        }
        return found;
    }

    /** A node whose role or labels have changed can be in the run of only one workspace. */
    private static Optional<Node> inAnyRun(Side side, String name, Run run) {
        Optional<Node> node = side.directory().node(name);
        if (node.isPresent()
                || !side.systems().containsKey(name)
                || run.isAll() && run.limits().isEmpty()) {
            return node;
        }
        return side.other(name);
    }

    private List<DiffStep> resources(@Nullable Node old, Node now) {
        Map<String, ModuleComparison.Input> was = old == null ? Map.of() : inputs(before, old);
        Map<String, ModuleComparison.Input> is = inputs(after, now);
        Set<String> names = new LinkedHashSet<>(is.keySet());
        names.addAll(was.keySet());
        if (!after.isOsAssumed(now.name())) {
            ModuleSupport support = after.support(now);
            modules.report(support.errors(module -> true), now);
            names.removeIf(support::isRefused);
        }
        AtomicReference<@Nullable SavedFacts> read = new AtomicReference<>();
        Supplier<SavedFacts> facts = () ->
                Objects.requireNonNull(read.updateAndGet(known -> known == null ? after.facts(now.name()) : known));
        List<ModuleComparison.Result> results = new ArrayList<>();
        for (String module : names) {
            modules.of(module, was.get(module), is.get(module), facts, after.assumedPath(now.name()), fleetChanged::get)
                    .ifPresent(results::add);
        }
        List<DiffStep> found = new ArrayList<>();
        if (!results.isEmpty()) {
            BothRevisions both = modules.both(now, old == null, was, is, results, facts.get());
            found.addAll(NodeForecast.of(results, both, edits));
            edited.put(now.name(), Set.copyOf(is.keySet()));
            // New values alone cause a conflict only in an object that several items declare.
            boolean values = results.stream()
                    .allMatch(one -> one.module().was().outline == one.module().is().outline);
            List<Problem> conflicts = values && !both.now.isCombined() ? List.of() : both.now.problems(outlines);
            if (!conflicts.isEmpty()) {
                suspects.putIfAbsent(conflicts, now.name());
            }
        }
        was.keySet()
                .forEach(module ->
                        reasked.of(now, module).forEach(one -> found.add(OtherSteps.ofWholeModule(one, false))));
        return found;
    }

    static Map<String, ModuleComparison.Input> inputs(Side side, Node node) {
        Map<String, ModuleComparison.Input> inputs = new LinkedHashMap<>();
        side.modules(node)
                .forEach((name, code) ->
                        inputs.put(name, new ModuleComparison.Input(code, node, Side.configuration(node, name))));
        return inputs;
    }

    /** Nix gets the data of all nodes, also of those outside the run. */
    private boolean isFleetChanged() {
        List<Node> old = before.everyNode().nodes();
        List<Node> now = after.everyNode().nodes();
        return old.size() != now.size()
                || IntStream.range(0, old.size())
                        .anyMatch(i -> !old.get(i).toJava().equals(now.get(i).toJava())
                                || !old.get(i).data().equals(now.get(i).data()));
    }
}
