package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.support.threads.CancelledException;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.apply.CommandHosts;
import dev.suil.ssh.internal.engine.once.OnceBoard;
import dev.suil.ssh.internal.event.Events;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the nodes of one phase. After too many failures, an apply starts no more nodes. A read-only run continues. */
final class PhaseRun {
    private final RunContext context;
    private final Shared shared;
    private final Directory.Phase phase;
    private final RunOrder order;
    private final AtomicInteger failures = new AtomicInteger();

    /**
     * What the phases of a run have in common.
     *
     * @param resolving resolves and checks the run again, with each OS that has been read by now
     */
    record Shared(
            RunLog log,
            Preparation prepared,
            CommandHosts commandHosts,
            OnceBoard once,
            Supplier<Directory> resolving) {}

    PhaseRun(RunContext context, Shared shared, Directory.Phase phase) {
        this.context = context;
        this.shared = shared;
        this.phase = phase;
        this.order = new RunOrder(phase.nodes(), context.listener());
    }

    /** @param clock returns nanoseconds, as {@link System#nanoTime} does */
    void run(LongSupplier clock) {
        if (phase.nodes().isEmpty() || context.isStopped()) {
            return;
        }
        context.listener().on(new Events.PhaseStarted(phase.name(), phase.nodes()));
        boolean stated = context.settings().parallel() > 0
                || ResolvedRun.of(context.directory()).setsParallel(phase);
        int parallel = context.onlyReads() && !stated ? ReadAhead.AT_ONCE : phase.parallel();
        int early = !context.applies() || stated && parallel == 1 ? 0 : Math.max(0, ReadAhead.AT_ONCE - parallel);
        try (ReadAhead ahead = ReadAhead.of(context, shared.prepared(), phase.nodes(), early, clock)) {
            Fleet.admitted(phase.nodes(), parallel, context::admit, name -> turn(name, ahead));
        }
        context.listener().on(new Events.PhaseEnded(phase.name()));
    }

    private boolean turn(String name, ReadAhead ahead) {
        try {
            if (context.isStopped()) {
                return false;
            }
            Optional<NodeRun> started = context.directory().node(name).map(node -> start(node, ahead));
            NodeResult result =
                    started.map(node -> node.run(shared.log().folder())).orElse(NodeResult.FAILED);
            started.ifPresent(node -> ahead.each(node::outdate));
            shared.log().ended(name, result, started.filter(NodeRun::hasChanges).isPresent());
            if (result == NodeResult.FAILED
                    && started.filter(NodeRun::isComplete).isEmpty()
                    && failures.incrementAndGet() > phase.maxFailures()
                    && context.applies()
                    && !context.settings().keepGoing()) {
                context.stop();
            }
            return true;
        } finally { // this lets waiting nodes go on, so they must know by now if the run has stopped
            shared.once().ended(name);
            context.links().ended(name);
            order.ended(name);
        }
    }

    private NodeRun start(Node node, ReadAhead ahead) {
        RunContext own = context.onlyReads() ? context.with(order.of(node.name())) : context;
        boolean late = context.applies() && shared.prepared().probeAgain(context, node);
        ReadAhead.Turn turn = ahead.take(node.name());
        if (late) {
            @Nullable NodeFailure invalid = null;
            try {
                own = context.resolved(shared.resolving().get());
            } catch (SuilException | CancelledException e) {
                invalid = NodeFailure.of(e);
            }
            turn = new ReadAhead.Turn(turn.prepared().withFailure(invalid), null);
        }
        return new NodeRun(
                own,
                turn,
                ahead::unreachable,
                shared.commandHosts(),
                shared.once().of(node.name()),
                node);
    }
}
