package dev.suil.internal.check.diff;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.diff.Difference;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.check.Rendered;
import dev.suil.internal.check.SavedFacts;
import dev.suil.internal.check.mistakes.ModuleMistakes;
import dev.suil.internal.module.ModuleSupport;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
    private final ProblemCollector problems = new ProblemCollector();
    private final ProblemCollector oldProblems = new ProblemCollector();
    private final Map<Difference, Joined> joined = new LinkedHashMap<>();
    private volatile @Nullable Boolean fleetChanged;

    private record Joined(Set<Difference.Cause> causes, Set<String> nodes) {}

    private FleetComparison(Side before, Side after, UnseenInput unseen) {
        this.before = before;
        this.after = after;
        this.edits = new Edits(before, after);
        this.settings = new NodeSettings(before, after, edits);
        this.modules = new ModuleComparison(edits, unseen);
        this.reasked = new ReaskedLookups(before, after, edits);
    }

    public static WorkspaceDiff of(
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
        Side now = new Side(after, run, os, Map.of());
        return new FleetComparison(new Side(before, run, os, now.systems()), now, unseen).compare(run);
    }

    private WorkspaceDiff compare(Run run) {
        Set<String> names = new TreeSet<>();
        Stream.of(before, after).forEach(side -> side.directory().nodes().forEach(node -> names.add(node.name())));
        // A role or a node can be new, or gone.
        Predicate<Problem> real = problem -> problem.code() != ProblemCode.SELECTOR_NOTHING;
        if (names.isEmpty() && after.problems().stream().noneMatch(real)) {
            SuilException.throwIfAny(after.problems());
        }
        problems.addAll(after.problems().stream().filter(real).toList());
        oldProblems.addAll(before.problems().stream().filter(real).toList());
        List<Difference> phases = settings.phases();
        List<Difference> osLayers = names.stream().anyMatch(after::isOsAssumed) ? settings.osLayers() : List.of();
        List<String> all = List.copyOf(names);
        for (int from = 0; from < all.size(); from += PORTION) {
            List<String> portion = all.subList(from, Math.min(all.size(), from + PORTION));
            List<List<Difference>> found =
                    after.workspace().surroundings().workers().map(portion, name -> node(name, run));
            for (int i = 0; i < portion.size(); i++) {
                String name = portion.get(i);
                Stream.of(
                                found.get(i),
                                after.systems().containsKey(name) ? phases : List.<Difference>of(),
                                after.isOsAssumed(name) ? osLayers : List.<Difference>of())
                        .flatMap(List::stream)
                        .forEach(one -> join(one, name));
            }
        }
        List<Difference> differences = new ArrayList<>();
        joined.forEach((difference, where) ->
                differences.add(DifferenceCopies.placed(difference, where.causes(), where.nodes())));
        differences.sort(Comparator.comparingInt(FleetComparison::rank)
                .thenComparing(one -> -one.nodes().size()));
        modules.problems(problems, oldProblems);
        List<Problem> warnings = new ArrayList<>(oldProblems.list());
        warnings.addAll(ModuleMistakes.ofLabels(after.directory(), after::loaded));
        return new WorkspaceDiff(all.size(), new DifferenceList(differences), problems.list(), warnings);
    }

    private void join(Difference difference, String node) {
        Joined where = joined.computeIfAbsent(
                DifferenceCopies.placed(difference, List.of(), List.of()),
                any -> new Joined(new LinkedHashSet<>(), new TreeSet<>()));
        where.causes().addAll(difference.causes());
        where.nodes().add(node);
    }

    private static int rank(Difference difference) {
        return difference.risk() != null ? 0 : difference.kind() == Difference.Kind.REMOVED ? 1 : 2;
    }

    private List<Difference> node(String name, Run run) {
        Node old = inAnyRun(before, name, run).orElse(null);
        Node now = inAnyRun(after, name, run).orElse(null);
        if (now == null) {
            // A node that is broken now is among the problems.
            return old == null || after.systems().containsKey(name)
                    ? List.of()
                    : settings.alone(old, Difference.Kind.REMOVED);
        } else if (old == null && before.systems().containsKey(name)) {
            return DifferenceCopies.caused(
                    List.of(NodeSettings.ofNode(
                            Difference.Kind.CHANGED, "node", List.of(), Messages.text("ModuleComparison.wasBroken"))),
                    edits.ofNode(now));
        }
        List<Difference> found =
                new ArrayList<>(old == null ? settings.alone(now, Difference.Kind.ADDED) : settings.of(old, now));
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
                || run.kind() == Run.Kind.ALL && run.limits().isEmpty()) {
            return node;
        }
        return side.other(name);
    }

    private List<Difference> resources(@Nullable Node old, Node now) {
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
        List<Difference> found = new ArrayList<>();
        names.forEach(module -> found.addAll(modules.of(
                module, was.get(module), is.get(module), facts, after.assumedPath(now.name()), this::isFleetChanged)));
        was.keySet().forEach(module -> found.addAll(reasked.of(now, module)));
        if (found.stream().noneMatch(Removals::isUndeclared)) {
            return found;
        }
        Map<String, Rendered> all = new LinkedHashMap<>();
        is.forEach((module, input) -> all.put(module, modules.rendered(module, input, facts.get())));
        return new Removals(all)
                .settle(
                        found,
                        module -> modules.rendered(module, Objects.requireNonNull(was.get(module)), facts.get()),
                        Side.context(now));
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
        Boolean known = fleetChanged;
        if (known == null) {
            List<Node> old = before.everyNode().nodes();
            List<Node> now = after.everyNode().nodes();
            known = old.size() != now.size()
                    || IntStream.range(0, old.size())
                            .anyMatch(i -> !old.get(i)
                                            .toJava()
                                            .equals(now.get(i).toJava())
                                    || !old.get(i).data().equals(now.get(i).data()));
            fleetChanged = known;
        }
        return known;
    }
}
