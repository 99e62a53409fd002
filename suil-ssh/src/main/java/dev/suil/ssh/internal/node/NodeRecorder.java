package dev.suil.ssh.internal.node;

import dev.suil.OsFacts;
import dev.suil.internal.plan.Desired;
import dev.suil.internal.prune.RemovalOrder;
import dev.suil.internal.prune.Removing;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.PlanException;
import dev.suil.resource.Resource;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.record.RunFolder;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes a node's results to the {@code facts/} cache and the run record. */
final class NodeRecorder {

    private final RunContext context;
    private final NodeState state;
    private final Timeline timeline;
    private final SafeText safe;

    NodeRecorder(RunContext context, NodeState state, Timeline timeline, SafeText safe) {
        this.context = context;
        this.state = state;
        this.timeline = timeline;
        this.safe = safe;
    }

    void record(@Nullable RunFolder folder, NodeResult result, @Nullable NodeFailure failure) throws IOException {
        String node = state.node.name();
        if (state.facts != null) {
            for (Desired module : state.desired) {
                if (module.touched() && !module.module().equals(RemovalOrder.MODULE)) {
                    context.facts().writeModule(node, module.module(), shown(module, state.facts));
                }
            }
        }
        if (folder != null) {
            folder.write(nodeRecord(result, failure), state.node.config());
        }
    }

    /** Returns the facts for each resource. For a resource with a secret, shows only whether it matches. */
    private Map<String, Object> shown(Desired module, Facts facts) {
        Map<String, Object> shown = new LinkedHashMap<>();
        for (Desired.Item item : module.resources()) {
            Set<Fact<?, ?>> reads = item.declared().resource().reads();
            String id = item.id().toString();
            if (Removing.is(item)) {
                continue; // it may hold a secret
            } else if (item.hasSecret()) {
                // A facts-only run does not decrypt secrets to compare them. The value on the node may be secret.
                if (!context.factsOnly()) {
                    shown.put(id, Map.of("matches", matches(item.applied().confidential(), facts)));
                }
            } else if (!reads.isEmpty()) {
                Map<String, @Nullable Object> read = new LinkedHashMap<>();
                reads.stream()
                        .filter(facts::has)
                        .sorted((a, b) -> name(a).compareTo(name(b)))
                        .forEach(fact -> read.put(name(fact), value(fact, facts)));
                shown.put(id, read);
            }
        }
        return shown;
    }

    private static boolean matches(Resource resource, Facts facts) {
        try {
            return resource.plan(facts, false).operations().isEmpty();
        } catch (PlanException e) {
            return false;
        }
    }

    private static String name(Fact<?, ?> fact) {
        return fact.source().name() + " " + fact.key();
    }

    private static <K, V> @Nullable Object value(Fact<K, V> fact, Facts facts) {
        return fact.source().shown(facts.get(fact));
    }

    private NodeRecord nodeRecord(NodeResult result, @Nullable NodeFailure failure) {
        @Nullable String message = failure == null ? null : failure.getMessage();
        List<Problem> problems = failure == null ? List.of() : failure.problems();
        @Nullable OsFacts os = state.probe == null ? state.node.os() : state.probe.os();
        Map<String, List<String>> resources = new LinkedHashMap<>();
        for (Desired module : state.desired) {
            if (module.module().equals(RemovalOrder.MODULE)) {
                continue;
            }
            resources.put(
                    module.module(),
                    module.resources().stream()
                            .filter(item -> !Removing.is(item))
                            .map(item -> safe.of(item.id().toString()))
                            .distinct()
                            .toList());
        }
        return new NodeRecord(
                state.node.name(),
                state.node.role(),
                state.node.phase(),
                result.name().toLowerCase(Locale.ROOT),
                safe.ofNullable(message),
                failure == null ? null : safe.ofNullable(failure.hint()),
                timeline.started().toString(),
                timeline.took().toMillis(),
                os == null ? null : os.asMap(),
                context.directory().seen(),
                timeline.steps(),
                safe.all(state.planned),
                safe.all(state.operations),
                safe.all(state.remaining),
                problems.stream().map(problem -> safe.of(problem.toString())).toList(),
                resources,
                digests(),
                state.lookups,
                state.secrets == null ? null : safe.all(List.copyOf(state.secrets)),
                safe.all(state.risks),
                safe.all(state.leftovers));
    }

    private Map<String, String> digests() {
        Map<String, String> digests = new LinkedHashMap<>();
        context.declarer().touched(state.node).forEach(module -> digests.put(module.name(), module.digest()));
        return digests;
    }
}
