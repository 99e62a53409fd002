package dev.suil.ssh;

import dev.suil.internal.plan.ContentDiff;
import dev.suil.ssh.internal.record.RecordedConfigs;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The differences between two runs.
 *
 * @param from the older run
 * @param to the newer run
 * @param nodes all nodes in either run, including unchanged ones, sorted by name
 */
public record RunsDiff(PastRun from, PastRun to, List<Node> nodes) {

    public RunsDiff {
        nodes = List.copyOf(nodes);
    }

    /**
     * The differences for one node.
     *
     * @param before its result in the older run; null if that run did not include it
     * @param after its result in the newer run; null if that run did not include it
     * @param config the unified diff of its public configuration; empty if there is none
     * @param added the resources that only the newer run declared, as {@code module: resource}
     * @param removed the resources that only the older run declared
     * @param code the modules whose code changed between the runs
     */
    public record Node(
            String name,
            @Nullable String before,
            @Nullable String after,
            String config,
            List<String> added,
            List<String> removed,
            List<String> code) {

        public Node {
            added = List.copyOf(added);
            removed = List.copyOf(removed);
            code = List.copyOf(code);
        }

        /** Whether nothing visible differs. See {@link RunsDiff#hidden}. */
        public boolean same() {
            return Objects.equals(before, after)
                    && config.isEmpty()
                    && added.isEmpty()
                    && removed.isEmpty()
                    && code.isEmpty();
        }
    }

    /** Compares {@code to} with {@code from}. */
    public static RunsDiff of(PastRun from, PastRun to) {
        Set<String> names = new TreeSet<>(from.record().nodes().keySet());
        names.addAll(to.record().nodes().keySet());
        return new RunsDiff(
                from, to, names.stream().map(name -> node(name, from, to)).toList());
    }

    /** Returns a copy restricted to the given nodes. */
    public RunsDiff only(List<String> names) {
        return new RunsDiff(
                from,
                to,
                nodes.stream().filter(node -> names.contains(node.name())).toList());
    }

    /**
     * The paths of the unencrypted passwords of {@code node} that a record hides. They may differ.
     */
    public List<String> hidden(String node) {
        return configs(node, from, to).hidden();
    }

    private static RecordedConfigs configs(String node, PastRun from, PastRun to) {
        return RecordedConfigs.of(
                Objects.requireNonNullElse(from.config(node), ""), Objects.requireNonNullElse(to.config(node), ""));
    }

    private static Node node(String name, PastRun from, PastRun to) {
        @Nullable NodeRecord old = from.node(name).orElse(null);
        @Nullable NodeRecord fresh = to.node(name).orElse(null);
        @Nullable String before = from.record().nodes().get(name);
        @Nullable String after = to.record().nodes().get(name);
        if (old == null || fresh == null) {
            return new Node(name, before, after, "", List.of(), List.of(), List.of());
        }
        Set<String> wasDeclared = declared(old);
        Set<String> isDeclared = declared(fresh);
        RecordedConfigs configs = configs(name, from, to);
        return new Node(
                name,
                before,
                after,
                diff(configs.before(), configs.after()),
                without(isDeclared, wasDeclared),
                without(wasDeclared, isDeclared),
                changedCode(old.digests(), fresh.digests()));
    }

    private static String diff(String before, String after) {
        return before.equals(after)
                ? ""
                : ContentDiff.unified(before.getBytes(StandardCharsets.UTF_8), after.getBytes(StandardCharsets.UTF_8));
    }

    private static Set<String> declared(NodeRecord record) {
        Set<String> all = new LinkedHashSet<>();
        record.resources().forEach((module, ids) -> ids.forEach(id -> all.add(module + ": " + id)));
        return all;
    }

    private static List<String> without(Set<String> all, Set<String> those) {
        List<String> rest = new ArrayList<>(all);
        rest.removeAll(those);
        return rest;
    }

    private static List<String> changedCode(Map<String, String> before, Map<String, String> after) {
        return after.entrySet().stream()
                .filter(module -> before.containsKey(module.getKey())
                        && !before.get(module.getKey()).equals(module.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
