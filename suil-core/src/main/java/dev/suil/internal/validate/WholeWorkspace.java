package dev.suil.internal.validate;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace.Checked;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.internal.json.export.Exports;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleSchemas;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.NotATypo;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.support.data.UnknownFact;
import dev.suil.internal.support.problem.JudgedMistakes;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.validate.mistakes.MistakeSearch;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks {@code modules.yaml}, every module, every node with lookups over the whole workspace, and the exports. */
public final class WholeWorkspace {

    private final LayeredWorkspace workspace;
    private final List<String> unchecked = new ArrayList<>();
    private final ProblemCollector problems = new ProblemCollector();

    private final Predicate<Node> declared;

    /**
     * @param checked everything but the mistakes
     * @param mistakes those that no comment accepts
     */
    public record Result(Checked checked, List<Mistake> mistakes) {

        /** With the refused mistakes as errors, and the others as warnings. */
        public Checked all() {
            JudgedMistakes verdict = JudgedMistakes.of(mistakes);
            List<Problem> errors = new ArrayList<>(JudgedMistakes.unexplained(verdict.errors(), checked.problems()));
            errors.addAll(checked.problems());
            ProblemCollector warnings = new ProblemCollector();
            warnings.addAll(verdict.warnings());
            warnings.addAll(checked.warnings());
            return new CheckResult(checked.nodes(), checked.modules(), checked.unchecked(), errors, warnings.list());
        }
    }

    private WholeWorkspace(LayeredWorkspace workspace, Predicate<Node> declared) {
        // The search for mistakes waits until the modules are loaded.
        this.workspace = workspace.searching(LayeredWorkspace.Search.NONE);
        this.declared = declared;
    }

    public static Result check(LayeredWorkspace workspace) {
        try {
            return new WholeWorkspace(workspace, node -> true).check(Map.of(), Map.of());
        } catch (SuilException e) { // a file has changed, or a source has failed
            return new Result(new CheckResult(0, 0, List.of(), e.problems(), List.of()), List.of());
        }
    }

    /**
     * Like {@link #check(LayeredWorkspace)}, but only the modules of these nodes are declared.
     *
     * @param loaded the correct modules that the caller has already
     * @param systems the OS of some nodes that were never read
     */
    public static Result check(
            LayeredWorkspace workspace,
            Set<String> nodes,
            Map<String, LoadedModule> loaded,
            Map<String, OsFacts> systems) {
        try {
            return new WholeWorkspace(workspace, node -> nodes.contains(node.name())).check(loaded, systems);
        } catch (SuilException e) { // the caller reports it
            return new Result(new CheckResult(0, 0, List.of(), List.of(), List.of()), List.of());
        }
    }

    private Result check(Map<String, LoadedModule> known, Map<String, OsFacts> systems) {
        Directory unread = resolve(systems, Map.of());
        Set<String> names = new TreeSet<>();
        unread.nodes().forEach(node -> names.addAll(ModuleChecks.code(node)));
        attempt(workspace::modules).ifPresent(modules -> modules.forEach(module -> names.add(module.name())));
        ModuleChecks loaded = ModuleChecks.of(workspace, names, known);
        AssumedSystems assumed = new AssumedSystems(workspace, unread, loaded);
        Directory directory = assumed.chosen().isEmpty() ? unread : resolve(systems, assumed.chosen());
        ModuleChecks modules = loaded.anew();
        Directory correct = correct(modules, directory);
        if (!correct.problems().isEmpty()
                && assumed.retry(correct, other -> correct(loaded.anew(), resolve(systems, other)))) {
            directory = resolve(systems, assumed.chosen());
            modules = loaded.anew();
            correct = correct(modules, directory);
        }
        problems.addAll(
                correct.problems().isEmpty() || assumed.chosen().isEmpty()
                        ? correct.problems()
                        : withAssumption(correct, correct(loaded.anew(), unread), assumed.chosen()));
        Directory whole = directory;
        if (!workspace.exports().isEmpty()) {
            attempt(() -> exports(ModuleSchemas.typed(workspace, whole)));
        }
        boolean nix = ModuleChecks.hasPreparedType(modules.all())
                || workspace.exports().values().stream()
                        .anyMatch(export -> CommonFile.nixFile(export).isPresent());
        List<Mistake> mistakes = new ArrayList<>(inData(ResolvedRun.of(whole), modules, names, nix));
        mistakes.addAll(new NotATypo(workspace.data()).settle(modules.mistakes(whole)));
        // A clone has no facts. The modules that need them are listed as not checked.
        List<Problem> warnings = Stream.of(whole.warnings(), modules.warnings(), modules.gaps(whole))
                .flatMap(List::stream)
                .filter(warning -> warning.code() != ProblemCode.LOOKUP_UNKNOWN)
                .toList();
        List<String> open = unchecked(whole, modules, assumed.chosen(), nix);
        return new Result(
                new CheckResult(whole.nodes().size(), modules.withCode().size(), open, problems.list(), warnings),
                mistakes);
    }

    private Directory resolve(Map<String, OsFacts> given, Map<String, OsFacts> assumed) {
        Map<String, OsFacts> systems = new HashMap<>(assumed);
        systems.putAll(given);
        return workspace.resolveForReading(Run.all().scope(Run.Scope.WORKSPACE), systems);
    }

    /** Returns the run without the nodes that have problems. A node that is not declared counts as correct. */
    private Directory correct(ModuleChecks modules, Directory directory) {
        ResolvedRun run = ResolvedRun.of(directory);
        Map<Boolean, List<Node>> nodes = directory.nodes().stream().collect(Collectors.partitioningBy(declared));
        Directory checked = modules.checkWithSavedFacts(run.with(nodes.getOrDefault(true, List.of()), run.problems()));
        return run.with(
                Stream.concat(checked.nodes().stream(), nodes.getOrDefault(false, List.of()).stream())
                        .toList(),
                checked.problems());
    }

    /** A problem that the nodes have only with their assumed OS names that OS. */
    private static List<Problem> withAssumption(Directory checked, Directory unread, Map<String, OsFacts> assumed) {
        return checked.problems().stream()
                .map(problem -> {
                    OsFacts os = problem.node() == null ? null : assumed.get(problem.node());
                    return os == null
                                    || JudgedMistakes.unexplained(List.of(problem), unread.problems())
                                            .isEmpty()
                            ? problem
                            : problem.withMessage(
                                    Messages.text("WholeWorkspace.onAssumedOs", problem.message(), name(os)));
                })
                .toList();
    }

    private static String name(OsFacts os) {
        return Objects.requireNonNullElse(os.distribution(), os.family()) + "/" + os.release();
    }

    /** What concerns no node is searched only if all nodes could be read. */
    private List<Mistake> inData(ResolvedRun directory, ModuleChecks modules, Set<String> names, boolean nix) {
        if (!directory.problems().isEmpty()) {
            return MistakeSearch.ofRun(directory);
        }
        Set<String> withCode = new TreeSet<>(modules.withCode());
        withCode.addAll(new ModuleLoader(workspace).withJars(names));
        return attempt(() -> MistakeSearch.everywhere(directory, new MistakeSearch.Code(withCode, nix)))
                .orElse(List.of());
    }

    /** An export that fails only with the nodes that have unknown values may be right. */
    private Object exports(Directory directory) {
        try {
            return Exports.evaluate(directory, workspace.exports());
        } catch (SuilException e) {
            List<Node> known = directory.nodes().stream()
                    .filter(node -> !UnknownFact.isIn(node.config()))
                    .toList();
            if (known.size() == directory.nodes().size()) {
                throw e;
            }
            Object rest = Exports.evaluate(ResolvedRun.of(directory).with(known, List.of()), workspace.exports());
            e.problems()
                    .forEach(one ->
                            unchecked.add(Messages.text("WholeWorkspace.uncheckedExport", String.valueOf(one.path()))));
            return rest;
        }
    }

    private List<String> unchecked(
            Directory directory, ModuleChecks modules, Map<String, OsFacts> assumed, boolean nix) {
        if (!assumed.isEmpty()) {
            unchecked.add(Messages.text(
                    "WholeWorkspace.assumedOs",
                    Messages.count(assumed.size(), "node"),
                    assumed.values().stream()
                            .map(WholeWorkspace::name)
                            .distinct()
                            .sorted()
                            .collect(Collectors.joining(" or "))));
        }

        long unknown = directory.nodes().stream()
                .filter(Node::provisional)
                .filter(DeploymentReader::hasHost)
                .count();
        if (unknown > 0) {
            unchecked.add(
                    Messages.text("WholeWorkspace.uncheckedWithoutOs", unknown, unknown == 1 ? " node" : " nodes"));
        }
        Set<String> probing = modules.withoutFacts();
        if (!probing.isEmpty()) {
            unchecked.add(Messages.text("WholeWorkspace.uncheckedWithoutFacts", String.join(", ", probing)));
        }
        if (nix) {
            unchecked.add(Messages.text("WholeWorkspace.nixNotChecked"));
        }
        return unchecked;
    }

    private <T> Optional<T> attempt(Supplier<T> step) {
        try {
            return Optional.of(step.get());
        } catch (SuilException e) {
            problems.addAll(e.problems());
            return Optional.empty();
        }
    }
}
