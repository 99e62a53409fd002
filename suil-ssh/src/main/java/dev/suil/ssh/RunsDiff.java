package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.plan.show.RecordedConfigs;
import dev.suil.internal.step.ListChange;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.stored.RecordedNode;
import dev.suil.ssh.internal.stored.RecordedRun;
import dev.suil.ssh.internal.stored.StoredRecord;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The differences between two runs. Immutable. */
public final class RunsDiff {

    private final PastRun from;
    private final PastRun to;
    private final List<NodeDiff> nodes;

    private RunsDiff(PastRun from, PastRun to, List<NodeDiff> nodes) {
        this.from = from;
        this.to = to;
        this.nodes = nodes;
    }

    /** The differences for one node. */
    public interface NodeDiff {
        String name();

        /** Its result in the older run; empty if that run did not include it. */
        Optional<NodeResult> before();

        /** Its result in the newer run; empty if that run did not include it. */
        Optional<NodeResult> after();

        /** The unified diff of its public configuration; empty if there is none. */
        String config();

        /** The resources that only the newer run declared, as {@code module: resource}. */
        List<String> added();

        /** The resources that only the older run declared. */
        List<String> removed();

        /** The modules whose code changed between the runs. */
        List<String> code();

        /** The paths of the unencrypted passwords that a record hides. They may differ. */
        List<String> hidden();

        /** Whether nothing visible differs. */
        default boolean same() {
            return before().equals(after())
                    && config().isEmpty()
                    && added().isEmpty()
                    && removed().isEmpty()
                    && code().isEmpty();
        }
    }

    private record Compared(
            String name,
            Optional<NodeResult> before,
            Optional<NodeResult> after,
            String config,
            List<String> added,
            List<String> removed,
            List<String> code,
            List<String> hidden)
            implements NodeDiff {

        @JsonValue
        Map<String, Object> toJava() {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("name", name);
            before.ifPresent(result -> json.put("before", result.name().toLowerCase(Locale.ROOT)));
            after.ifPresent(result -> json.put("after", result.name().toLowerCase(Locale.ROOT)));
            json.put("config", config);
            json.put("added", added);
            json.put("removed", removed);
            json.put("code", code);
            json.put("hidden", hidden);
            return json;
        }
    }

    /** Compares {@code to} with {@code from}. */
    public static RunsDiff of(PastRun from, PastRun to) {
        Map<String, NodeResult> before = from.results();
        Map<String, NodeResult> after = to.results();
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        return new RunsDiff(
                from,
                to,
                names.stream()
                        .map(name -> node(name, from, to, before.get(name), after.get(name)))
                        .toList());
    }

    /** The older run. */
    public PastRun from() {
        return from;
    }

    /** The newer run. */
    public PastRun to() {
        return to;
    }

    /** All nodes in either run, including unchanged ones, sorted by name. */
    public List<NodeDiff> nodes() {
        return nodes;
    }

    /** Returns a copy restricted to the given nodes. */
    public RunsDiff only(Collection<String> names) {
        Set<String> kept = Set.copyOf(names);
        return new RunsDiff(
                from,
                to,
                nodes.stream().filter(node -> kept.contains(node.name())).toList());
    }

    /** The document of {@code suil runs diff --json}, which has only the nodes that differ. Jackson writes this. */
    @JsonValue
    public Map<String, Object> toJava() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("from", from.name());
        json.put("to", to.name());
        json.put(
                "nodes",
                nodes.stream()
                        .filter(node -> !node.same() || !node.hidden().isEmpty())
                        .map(node -> ((Compared) node).toJava())
                        .toList());
        return json;
    }

    private static NodeDiff node(
            String name, PastRun from, PastRun to, @Nullable NodeResult before, @Nullable NodeResult after) {
        @Nullable
        StoredRecord old =
                RecordedRun.of(from).recorded(name).map(RecordedNode::record).orElse(null);
        @Nullable
        StoredRecord fresh =
                RecordedRun.of(to).recorded(name).map(RecordedNode::record).orElse(null);
        RecordedConfigs configs =
                RecordedConfigs.of(from.config(name).orElse(""), to.config(name).orElse(""));
        ListChange resources = old == null || fresh == null
                ? new ListChange(List.of(), List.of())
                : ListChange.between(declared(old), declared(fresh));
        return new Compared(
                name,
                Optional.ofNullable(before),
                Optional.ofNullable(after),
                old == null || fresh == null ? "" : diff(configs.before(), configs.after()),
                resources.added(),
                resources.removed(),
                old == null || fresh == null ? List.of() : changedCode(old.digests(), fresh.digests()),
                configs.hidden());
    }

    private static String diff(String before, String after) {
        return before.equals(after)
                ? ""
                : ContentDiff.unified(before.getBytes(StandardCharsets.UTF_8), after.getBytes(StandardCharsets.UTF_8));
    }

    private static Set<String> declared(StoredRecord record) {
        Set<String> all = new LinkedHashSet<>();
        record.resources().forEach((module, ids) -> ids.forEach(id -> all.add(module + ": " + id)));
        return all;
    }

    private static List<String> changedCode(Map<String, String> before, Map<String, String> after) {
        return after.entrySet().stream()
                .filter(module -> before.containsKey(module.getKey())
                        && !before.get(module.getKey()).equals(module.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
