package dev.suil.ssh.internal.node;

import dev.suil.internal.json.RunJson;
import dev.suil.internal.lookup.Lookups.NodeLookup;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.plan.Desired;
import dev.suil.internal.plan.Remarks;
import dev.suil.internal.problem.StoredFormat;
import dev.suil.internal.prune.RemovalOrder;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.types.base.RunHandlers;
import dev.suil.plan.NodePlan;
import dev.suil.ssh.LogEntry;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.git.WorkspaceCommit;
import dev.suil.ssh.internal.remote.ApplyChannel;
import dev.suil.ssh.internal.remote.ApplyRefusedException;
import dev.suil.ssh.internal.remote.HostMemory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Records an apply on the host. The stored state of untouched modules is preserved. */
final class HostRecorder {

    private final RunContext context;
    private final NodeState state;
    private final SafeText safe;
    private final Instant started;
    private final NodeLeftovers leftovers;
    private HostMemory memory;

    /** An older format is replaced by the next apply that writes to the host anyway. */
    private boolean olderFormat;

    /**
     * @param started when the apply on this host started
     * @param memory the state currently stored on the host
     */
    HostRecorder(
            RunContext context,
            NodeState state,
            SafeText safe,
            Instant started,
            HostMemory memory,
            NodeLeftovers leftovers) {
        this.leftovers = leftovers;
        this.safe = safe;
        this.started = started;
        this.context = context;
        this.state = state;
        this.memory = memory;
        this.olderFormat = state.probe != null && state.probe.format() < StoredFormat.NUMBER;
    }

    /** Call this before the first change, so that even an interrupted apply is recorded. */
    void started(NodePlan plan, ApplyChannel channel) throws TransportException, ApplyRefusedException {
        channel.log(entry("unknown", planned(plan), List.of()).json(), "");
        Map<String, Set<String>> resources = new HashMap<>(memory.resources());
        touched().forEach(module -> resources.merge(module.module(), resources(module), HostRecorder::union));
        Map<String, Set<String>> lookups = new HashMap<>(memory.lookups());
        lookups().forEach((path, nodes) -> lookups.merge(path, nodes, HostRecorder::union));
        write(
                new HostMemory(memory.digests(), resources, union(memory.secrets(), secrets()), lookups, memory.after())
                        .withLedger(leftovers.started(plan, channel)),
                channel);
    }

    /** Call this if {@code after} became pending, or is no longer pending. */
    void after(ApplyChannel channel) throws TransportException, ApplyRefusedException {
        write(memory, channel);
    }

    /** Call this after the last change. */
    void ended(NodeResult result, ApplyChannel channel) throws TransportException, ApplyRefusedException {
        if (result == NodeResult.CHANGED || result == NodeResult.UNCHANGED) {
            write(declared().withLedger(leftovers.succeeded(channel)), channel);
        } else {
            write(memory.withLedger(leftovers.failed(channel)), channel);
        }
        LogEntry entry = entry(result.name().toLowerCase(Locale.ROOT), state.changedResources, state.handlers);
        channel.log(entry.json(), entry.journal());
    }

    private static List<String> planned(NodePlan plan) {
        return plan.modules().stream()
                .flatMap(module -> module.resources().stream().map(resource -> module.module() + ": " + resource.id()))
                .toList();
    }

    /** Records a failed apply. Errors are ignored here, because the first failure is more important. */
    void failed(ApplyChannel channel) {
        try {
            ended(NodeResult.FAILED, channel);
        } catch (TransportException | ApplyRefusedException e) {
            // The connection is lost or the disk is full, and the first failure reports that.
        }
    }

    /**
     * Whether the stored code digests or resources are outdated on a host that needs no changes. A difference in
     * lookups alone is ignored, because it caused no change.
     */
    boolean isOutdated() {
        HostMemory now = declared();
        return !new HostMemory(now.digests(), now.resources(), now.secrets(), memory.lookups(), state.afterPending)
                        .withAsserts(state.asserts)
                        .equals(memory.withoutLedger())
                || leftovers.isOutdated();
    }

    private void write(HostMemory changed, ApplyChannel channel) throws TransportException, ApplyRefusedException {
        HostMemory fresh = changed.withAfter(state.afterPending).withAsserts(state.asserts);
        if (olderFormat || !fresh.json().equals(memory.json())) {
            channel.remember(fresh);
            memory = fresh;
            olderFormat = false;
            state.secrets = fresh.secrets();
            state.lookups = fresh.lookups();
        }
    }

    /** Returns the state to store once the host matches its configuration. */
    private HostMemory declared() {
        Map<String, String> digests = untouched(memory.digests());
        for (LoadedModule module : context.declarer().touched(state.node)) {
            digests.put(module.name(), module.digest());
        }
        Map<String, Set<String>> resources = untouched(memory.resources());
        Set<String> secrets = new TreeSet<>(memory.secrets());
        for (Desired module : touched()) {
            resources.put(module.module(), resources(module));
            secrets.removeAll(resources(module));
        }
        return new HostMemory(digests, resources, union(secrets, secrets()), lookups(), memory.after());
    }

    private <T> Map<String, T> untouched(Map<String, T> byModule) {
        Map<String, T> untouched = new HashMap<>(byModule);
        untouched.keySet().removeIf(context.declarer()::isTouched);
        return untouched;
    }

    private List<Desired> touched() {
        return state.desired.stream()
                .filter(module -> module.touched() && !module.module().equals(RemovalOrder.MODULE))
                .toList();
    }

    private Set<String> secrets() {
        Set<String> secrets = new LinkedHashSet<>();
        for (Desired module : touched()) {
            module.resources().stream()
                    .filter(Desired.Item::hasSecret)
                    .forEach(item -> secrets.add(item.id().toString()));
        }
        return secrets;
    }

    /** Returns, for each lookup path, the nodes that supply its values. */
    private Map<String, Set<String>> lookups() {
        Map<String, Set<String>> lookups = new HashMap<>(memory.lookups());
        lookups.keySet().removeIf(path -> context.declarer().isTouched(Narrowed.module(path)));
        Set<String> modules = touched().stream().map(Desired::module).collect(Collectors.toSet());
        for (NodeLookup lookup : ResolvedNode.of(state.node).lookups()) {
            if (modules.contains(lookup.path().segments().get(0))) {
                lookups.merge(lookup.path().toString(), new TreeSet<>(lookup.nodes()), HostRecorder::union);
            }
        }
        return lookups;
    }

    private static Set<String> resources(Desired module) {
        return module.resources().stream()
                .filter(item ->
                        !(item.applied() instanceof RunHandlers) && !Remarks.isRemark(item) && !Removing.is(item))
                .map(item -> item.id().toString())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Set<String> union(Set<String> left, Set<String> right) {
        Set<String> union = new TreeSet<>(left);
        union.addAll(right);
        return union;
    }

    private LogEntry entry(String result, List<String> changed, List<String> handlers) {
        Optional<WorkspaceCommit> commit = context.source().commit().get();
        @Nullable String id = commit.map(WorkspaceCommit::id).orElse(null);
        return new LogEntry(
                started.truncatedTo(ChronoUnit.MILLIS).toString(),
                context.source().operator().name(),
                context.source().operator().machine(),
                id,
                commit.map(WorkspaceCommit::dirty).orElse(false),
                selection(),
                state.node.role(),
                result,
                changed.size(),
                safe.all(changed),
                safe.all(handlers));
    }

    /** The selection, without parts that may be long or secret: the list of nodes, and the values of {@code --set}. */
    private Map<String, Object> selection() {
        Map<String, Object> selection =
                new LinkedHashMap<>(RunJson.of(context.source().run()));
        selection.remove("only");
        selection.computeIfPresent(
                "set",
                (name, value) -> context.source().run().overrides().stream()
                        .map(assignment -> assignment.replaceFirst("(?s)=.*", ""))
                        .toList());
        return selection;
    }
}
