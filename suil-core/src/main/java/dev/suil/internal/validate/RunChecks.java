package dev.suil.internal.validate;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleSupport;
import dev.suil.internal.module.ModuleWarnings;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.validate.mistakes.IgnoredModules;
import dev.suil.internal.validate.mistakes.ModuleMistakes;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.Problem;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The checks of a run that depend on the code of its modules, and find what would have no effect. */
public final class RunChecks {

    private RunChecks() {}

    /**
     * Returns the run with the warnings of the modules that it applies.
     *
     * @throws SuilException if one of them is written in Python
     */
    public static Directory forApply(Directory directory, Declarer declarer) {
        WorkspaceData data = ResolvedRun.of(directory).workspace();
        if (data != null) {
            Map<String, Optional<Problem>> known = new HashMap<>();
            ProblemCollector python = new ProblemCollector();
            for (Node node : directory.nodes()) {
                for (NodeModule module : NodeModule.of(node)) {
                    known.computeIfAbsent(module.code(), code -> IgnoredModules.python(data, code))
                            .filter(problem -> declarer.isTouched(module.name()))
                            .ifPresent(problem -> python.addAll(List.of(problem.withNode(node.name()))));
                }
            }
            SuilException.throwIfAny(python.list());
        }
        return with(directory, warnings(directory, declarer::touched));
    }

    /** The warnings of each node's modules.  */
    static List<Problem> warnings(Directory directory, Function<Node, List<LoadedModule>> modules) {
        ProblemCollector warnings = new ProblemCollector();
        Set<String> seen = new HashSet<>();
        warnings.addAll(ModuleMistakes.of(directory, modules));
        for (Node node : directory.nodes()) {
            List<LoadedModule> ofNode = modules.apply(node);
            warnings.addAll(
                    ModuleSupport.of(node, node.os().orElse(null), ofNode).warnings());
            for (LoadedModule module : ofNode) {
                if (seen.add(module.name() + module.digest())) {
                    warnings.addAll(ModuleWarnings.of(module).warnings());
                }
                node.config(module.name())
                        .ifPresent(configuration -> warnings.addAll(
                                ModuleWarnings.of(module)
                                        .warnings(configuration, ModuleChecks.withoutHost(node))
                                        .stream()
                                        .map(warning -> warning.withNode(node.name()))
                                        .toList()));
            }
        }
        return warnings.list();
    }

    static Directory with(Directory directory, List<Problem> more) {
        if (more.isEmpty()) {
            return directory;
        }
        ProblemCollector all = new ProblemCollector();
        all.addAll(directory.warnings());
        all.addAll(more);
        return ResolvedRun.of(directory).withWarnings(all.list());
    }
}
