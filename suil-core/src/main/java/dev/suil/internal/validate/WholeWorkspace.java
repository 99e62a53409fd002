package dev.suil.internal.validate;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace.Checked;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.internal.json.export.Exports;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleSchemas;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.support.data.UnknownFact;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.validate.mistakes.MistakeSearch;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Checks {@code modules.yaml}, every module, every node with lookups over the whole workspace, and the exports. */
public final class WholeWorkspace {

    private final LayeredWorkspace workspace;
    private final List<String> unchecked = new ArrayList<>();
    private final ProblemCollector problems = new ProblemCollector();

    private WholeWorkspace(LayeredWorkspace workspace) {
        this.workspace = workspace;
    }

    public static Checked check(LayeredWorkspace workspace) {
        try {
            return new WholeWorkspace(workspace).check(node -> true, Map.of());
        } catch (SuilException e) { // a file has changed, or a source has failed
            return new CheckResult(0, 0, List.of(), e.problems(), List.of());
        }
    }

    /**
     * Like {@link #check(LayeredWorkspace)}, but only the modules of these nodes are declared.
     *
     * @param loaded the correct modules that the caller has already
     */
    public static Checked check(LayeredWorkspace workspace, Set<String> nodes, Map<String, LoadedModule> loaded) {
        try {
            return new WholeWorkspace(workspace).check(node -> nodes.contains(node.name()), loaded);
        } catch (SuilException e) {
            return new CheckResult(0, 0, List.of(), List.of(), List.of()); // the comparison reports it
        }
    }

    private Checked check(Predicate<Node> declared, Map<String, LoadedModule> known) {
        List<LoadedNode> nodes = new ArrayList<>();
        // The search for mistakes waits until the modules are loaded.
        LayeredWorkspace unsearched = workspace.searching((data, run, loaded, overrides) -> {
            nodes.addAll(loaded);
            return List.of();
        });
        Directory directory = unsearched.resolveForReading(Run.all().scope(Run.Scope.WORKSPACE), KeyPath.ROOT);
        Set<String> names = new TreeSet<>();
        directory.nodes().forEach(node -> names.addAll(ModuleChecks.code(node)));
        attempt(workspace::modules).ifPresent(modules -> modules.forEach(module -> names.add(module.name())));
        ModuleChecks modules = ModuleChecks.of(workspace, names, known);
        problems.addAll(modules.checkWithSavedFacts(ResolvedRun.of(directory)
                        .with(directory.nodes().stream().filter(declared).toList(), directory.problems()))
                .problems());
        if (!workspace.exports().isEmpty()) {
            attempt(() -> exports(ModuleSchemas.typed(workspace, directory)));
        }
        boolean nix = modules.hasPreparedType()
                || workspace.exports().values().stream()
                        .anyMatch(export -> CommonFile.nixFile(export).isPresent());
        ProblemCollector warnings = new ProblemCollector();
        if (directory.problems().isEmpty()) {
            Set<String> withCode = new TreeSet<>(modules.withCode());
            withCode.addAll(new ModuleLoader(workspace).withJars(names));
            attempt(() -> MistakeSearch.everywhere(workspace.data(), nodes, new MistakeSearch.Code(withCode, nix)))
                    .ifPresent(warnings::addAll);
            warnings.addAll(modules.unknownNames(directory));
        } else {
            warnings.addAll(MistakeSearch.ofRun(workspace.data(), directory.run(), nodes, List.of()));
        }
        // A clone has no facts. The modules that need them are listed as not checked.
        warnings.addAll(directory.warnings().stream()
                .filter(warning -> warning.code() != ProblemCode.LOOKUP_UNKNOWN)
                .toList());
        warnings.addAll(modules.warnings());
        warnings.addAll(modules.gaps(directory));
        warnings.addAll(modules.warnings(directory));
        return new CheckResult(
                directory.nodes().size(),
                modules.withCode().size(),
                unchecked(directory, modules, nix),
                problems.list(),
                warnings.list());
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

    private List<String> unchecked(Directory directory, ModuleChecks modules, boolean nix) {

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
