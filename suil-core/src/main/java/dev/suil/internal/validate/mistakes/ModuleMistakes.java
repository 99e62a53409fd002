package dev.suil.internal.validate.mistakes;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.problem.Problem;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The part of the search that needs resolved nodes and loaded modules: lookups, conditions and settings. */
public final class ModuleMistakes {

    private ModuleMistakes() {}

    public static List<Problem> of(Directory directory, Function<Node, List<LoadedModule>> modules) {
        WorkspaceData data = ResolvedRun.of(directory).workspace();
        if (data == null) {
            return List.of();
        }
        ProblemCollector warnings = new ProblemCollector();
        Map<String, Set<String>> nodes = new HashMap<>();
        Map<String, LoadedModule> loaded = new LinkedHashMap<>();
        UnreadKeys unread = data.otherReaders().isSlowFor(directory.run()) ? null : new UnreadKeys(data.otherReaders());
        LookupTypos lookups = new LookupTypos(data, directory.seen());
        for (Node node : directory.nodes()) {
            warnings.addAll(lookups.of(node, ResolvedNode.of(node).lookups()));
            for (LoadedModule module : modules.apply(node)) {
                loaded.putIfAbsent(module.name() + module.digest(), module);
                nodes.computeIfAbsent(module.name(), name -> new HashSet<>()).add(node.name());
                if (unread != null) {
                    warnings.addAll(unread.of(node, module).stream()
                            .map(UnreadKeys.Key::warning)
                            .toList());
                }
            }
        }
        LabelTypos labels =
                new LabelTypos(data, directory.nodes().stream().map(Node::name).toList());
        for (LoadedModule module : loaded.values()) {
            warnings.addAll(ImpossibleValues.of(module, data));
            warnings.addAll(labels.in(module, nodes.getOrDefault(module.name(), Set.of())::contains));
        }
        return warnings.list();
    }

    /** The warnings of a run that are about the name of a label. */
    public static List<Problem> ofLabels(Directory directory, Function<Node, List<LoadedModule>> modules) {
        return Stream.concat(directory.warnings().stream(), of(directory, modules).stream())
                .filter(LabelTypos::isAboutName)
                .toList();
    }
}
