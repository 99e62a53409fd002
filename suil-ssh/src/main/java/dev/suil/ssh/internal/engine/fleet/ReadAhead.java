package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Node;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.internal.engine.Interruption;
import dev.suil.ssh.internal.engine.NodeLinks;
import dev.suil.ssh.internal.engine.NodeStart;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.inspect.EarlyReading;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Reads the next nodes of a phase while earlier ones have their turn. Thread-safe. */
final class ReadAhead implements AutoCloseable {

    /** How many nodes are read at once, with those that have their turn. The login that confirms an apply is a ninth. */
    static final int AT_ONCE = 8;

    private final RunContext context;
    private final Preparation prepared;
    private final int count;
    private final LongSupplier clock;
    private final Set<String> waiting;
    private final Map<String, Turn> started = new HashMap<>();
    private final Set<String> named = ConcurrentHashMap.newKeySet();
    private Interruption.@Nullable Hook onStop;
    private boolean asked;

    /** @param early null if the node was not read ahead */
    record Turn(NodeStart prepared, @Nullable EarlyReading early) {}

    private ReadAhead(RunContext context, Preparation prepared, List<String> nodes, int count, LongSupplier clock) {
        this.context = context;
        this.prepared = prepared;
        this.count = count;
        this.clock = clock;
        this.waiting = new LinkedHashSet<>(nodes);
    }

    /** @param count how many nodes to read before their turn; can be 0 */
    static ReadAhead of(RunContext context, Preparation prepared, List<String> nodes, int count, LongSupplier clock) {
        ReadAhead ahead = new ReadAhead(context, prepared, nodes, count, clock);
        context.links().proven().onLogin(ahead::fill);
        ahead.onStop = context.interruption().onStop(ahead::cancel);
        return ahead;
    }

    /** Starts the turn of {@code node}. The caller closes its connection. */
    synchronized Turn take(String node) {
        waiting.remove(node);
        @Nullable Turn turn = started.remove(node);
        fill();
        return turn != null ? turn : new Turn(prepared.take(node), null);
    }

    private synchronized void fill() {
        NodeLinks links = context.links();
        waiting.stream()
                .limit(context.isStopped() ? 0 : count)
                .filter(name ->
                        !started.containsKey(name) && !prepared.failures().containsKey(name))
                .flatMap(name -> context.directory().node(name).stream())
                .filter(node -> links.proven().cover(links.deployment(node)))
                .forEach(this::start);
    }

    private void start(Node node) {
        NodeStart start = prepared.take(node.name());
        started.put(node.name(), new Turn(start, EarlyReading.start(context, node, start, clock)));
    }

    /** Calls {@code action} for each reading whose node is still waiting. */
    synchronized void each(Consumer<EarlyReading> action) {
        for (Turn turn : started.values()) {
            @Nullable EarlyReading early = turn.early();
            if (early != null) {
                action.accept(early);
            }
        }
    }

    /**
     * Says once why each waiting node could not be reached. Only the first call waits for the logins, so that a rollout
     * does not slow down.
     */
    List<String> unreachable() {
        Map<String, Turn> turns;
        boolean first;
        List<String> found = new ArrayList<>();
        synchronized (this) {
            turns = new TreeMap<>(started);
            first = !asked;
            asked = true;
            waiting.stream()
                    .filter(name -> first && prepared.failures().containsKey(name))
                    .forEach(name -> Optional.ofNullable(prepared.failures().get(name))
                            .filter(failure -> failure.code() == FailureCode.UNREACHABLE)
                            .ifPresent(failure ->
                                    found.add(Messages.text("ReadAhead.unreachable", name, failure.getMessage()))));
        }
        turns.forEach((name, turn) -> Optional.ofNullable(turn.early())
                .flatMap(early -> early.unreachable(first))
                .filter(reason -> named.add(name))
                .ifPresent(reason -> found.add(Messages.text("ReadAhead.unreachable", name, reason))));
        return found;
    }

    private synchronized void cancel() {
        waiting.clear();
        each(EarlyReading::cancel);
        started.clear();
    }

    @Override
    public void close() {
        if (onStop != null) {
            onStop.close();
        }
        cancel();
    }
}
