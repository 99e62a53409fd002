package dev.suil.internal.validate;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleSupport;
import dev.suil.internal.module.ModuleWarnings;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.NotATypo;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.problem.JudgedMistakes;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.validate.mistakes.IgnoredModules;
import dev.suil.internal.validate.mistakes.MistakeSearch;
import dev.suil.internal.validate.mistakes.ModuleMistakes;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of a run that depend on the code of its modules, and find what would have no effect. */
public final class RunChecks {

    private RunChecks() {}

    /** @throws SuilException if the data of the run has a slip. No module needs to be loaded for these */
    public static void refuseSlips(Directory directory) {
        SuilException.throwIfAny(
                JudgedMistakes.of(ResolvedRun.of(directory).mistakes()).errors());
    }

    /**
     * Checks a node again, because its host has another OS than the run expected.
     *
     * @throws SuilException if its data has a slip
     */
    public static void refuseSlips(Directory directory, Node node, Declarer declarer) {
        ResolvedRun run = ResolvedRun.of(directory);
        if (run.workspace() != null) {
            List<Mistake> all = new ArrayList<>(MistakeSearch.ofNode(run, node));
            all.addAll(ModuleMistakes.of(run, node, declarer.touched(node)));
            SuilException.throwIfAny(JudgedMistakes.of(all).errors());
        }
    }

    /**
     * Returns the run with the warnings of the modules that it applies.
     *
     * @throws SuilException if its data has a slip, or one of these modules would not do what its data says
     */
    public static Directory forApply(Directory directory, Declarer declarer) {
        ResolvedRun run = ResolvedRun.of(directory);
        List<Mistake> found = new ArrayList<>(withoutCode(run, declarer));
        found.addAll(mistakes(directory, declarer::touched));
        ResolvedRun checked = with(directory, found);
        refuseSlips(checked);
        ProblemCollector narrow = new ProblemCollector();
        directory.nodes().forEach(node -> narrow.addAll(run.missedByScope(node, declarer::isTouched)));
        SuilException.throwIfAny(narrow.list());
        return checked;
    }

    /** The modules that the run would skip: those in Python, and ready ones that the workspace does not offer. */
    private static List<Mistake> withoutCode(ResolvedRun run, Declarer declarer) {
        WorkspaceData data = run.workspace();
        Map<String, Optional<Problem>> python = new HashMap<>();
        List<Mistake> found = new ArrayList<>();
        for (Node node : data == null ? List.<Node>of() : run.nodes()) {
            List<String> withCode =
                    declarer.touched(node).stream().map(LoadedModule::name).toList();
            for (NodeModule module : NodeModule.of(node)) {
                if (data != null && declarer.isTouched(module.name()) && !withCode.contains(module.name())) {
                    python.computeIfAbsent(module.code(), code -> IgnoredModules.python(data, code))
                            .map(problem -> Mistake.of(problem.withNode(node.name()), true))
                            .or(() -> IgnoredModules.withoutEdition(run, node, module.name()))
                            .ifPresent(found::add);
                }
            }
        }
        return found;
    }

    /** Returns the run with the mistakes of these modules as warnings, for the commands that only read. */
    public static Directory forReading(Directory directory, Function<Node, List<LoadedModule>> modules) {
        return with(directory, ModuleMistakes.of(directory, modules));
    }

    /** Like {@link #forReading(Directory, Function)}, for the one module that {@code path} starts with. */
    public static Directory forReading(LayeredWorkspace workspace, Directory directory, KeyPath path) {
        Set<String> codes = directory.nodes().stream()
                .flatMap(node -> NodeModule.of(node).stream())
                .filter(module ->
                        path.isRoot() || module.name().equals(path.segments().get(0)))
                .map(NodeModule::code)
                .filter(code -> !workspace.data().modules().isFromElsewhere(code)
                        || ReadyModules.folder(code).isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        Map<String, LoadedModule> loaded = codes.isEmpty()
                ? Map.of()
                : new ModuleLoader(workspace).load(codes, false).correct();
        return forReading(
                directory,
                node -> ModuleChecks.code(node).stream()
                        .flatMap(code -> Stream.ofNullable(loaded.get(code)))
                        .toList());
    }

    /** The mistakes of each node's modules, also those that a comment accepts. */
    static List<Mistake> mistakes(Directory directory, Function<Node, List<LoadedModule>> modules) {
        List<Problem> warnings = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Node node : directory.nodes()) {
            List<LoadedModule> ofNode = modules.apply(node);
            warnings.addAll(
                    ModuleSupport.of(node, node.os().orElse(null), ofNode).warnings());
            for (LoadedModule module : ofNode) {
                if (seen.add(module.name() + module.digest())) {
                    warnings.addAll(ModuleWarnings.of(module).warnings());
                }
                node.config(module.name())
                        .ifPresent(configuration -> ModuleWarnings.of(module)
                                .warnings(configuration, ModuleChecks.withoutHost(node))
                                .forEach(warning -> warnings.add(warning.withNode(node.name()))));
            }
        }
        return Stream.concat(
                        ModuleMistakes.of(directory, modules).stream(),
                        warnings.stream().map(Mistake::warning))
                .toList();
    }

    static ResolvedRun with(Directory directory, List<Mistake> more) {
        ResolvedRun run = ResolvedRun.of(directory);
        WorkspaceData data = run.workspace();
        return run.withMistakes(data == null || more.isEmpty() ? more : new NotATypo(data).settle(more));
    }
}
