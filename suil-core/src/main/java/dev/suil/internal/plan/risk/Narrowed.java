package dev.suil.internal.plan.risk;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds values that an apply would remove from hosts, because its lookups search fewer nodes than an earlier run. */
public record Narrowed(Directory directory, Declarer declarer) {

    /**
     * Checks all nodes against the local run records before suil connects.
     *
     * @param recorded opens the records, which give a node's last lookups by its name
     */
    public List<Problem> problems(Supplier<Function<String, Map<String, Set<String>>>> recorded) {
        List<Node> lookingUp = directory.nodes().stream()
                .filter(node -> !ResolvedNode.of(node).lookups().isEmpty())
                .toList();
        if (lookingUp.isEmpty()) {
            return List.of();
        }
        Function<String, Map<String, Set<String>>> records = recorded.get();
        // These nodes' values are incomplete until their OS is read in the next step.
        Set<String> unknown = directory.nodes().stream()
                .filter(Node::provisional)
                .map(Node::name)
                .collect(Collectors.toSet());
        ProblemCollector problems = new ProblemCollector();
        for (Node node : lookingUp) {
            Map<String, Set<String>> before = new HashMap<>();
            records.apply(node.name()).forEach((path, nodes) -> {
                Set<String> known = new HashSet<>(nodes);
                known.removeAll(unknown);
                before.put(path, known);
            });
            problems.addAll(problems(node, before));
        }
        return problems.list();
    }

    /**
     * Checks one node, for the modules that this run applies.
     *
     * @param before for each lookup path, the nodes that supplied the host's current values
     */
    List<Problem> problems(Node node, Map<String, Set<String>> before) {
        Set<String> modules = declarer.touched(node).stream()
                .filter(module -> !module.isOnlyPrepared())
                .map(LoadedModule::name)
                .collect(Collectors.toSet());
        Map<String, Set<String>> touched = new HashMap<>(before);
        touched.keySet().removeIf(path -> !modules.contains(module(path)));
        return touched.isEmpty() ? List.of() : ResolvedRun.of(directory).narrowed(node, touched);
    }

    /** Whether all problems are empty lookups that a build repeats, in the whole workspace. */
    public static boolean onlyPreparedLookups(SuilException found, Collection<LoadedModule> modules) {
        return found.problems().stream()
                .allMatch(problem -> problem.code() == ProblemCode.LOOKUP_EMPTY
                        && modules.stream()
                                .anyMatch(module -> module.isOnlyPrepared()
                                        && module.name().equals(module(String.valueOf(problem.path())))));
    }

    /** The module whose configuration has a lookup at {@code path}. */
    public static String module(String path) {
        return KeyPath.parse(path).map(parsed -> parsed.segments().get(0)).orElse(path);
    }
}
