package dev.suil.ssh.internal.engine.once;

import dev.suil.Node;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.memory.HostSteps;
import dev.suil.internal.state.memory.HostSteps.Mark;
import dev.suil.internal.state.memory.StepItem;
import dev.suil.internal.state.stored.StepsFile;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.facts.Trigger;
import dev.suil.internal.types.facts.Triggers;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.FactReader;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.once.OnceBoard.Job;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.shell.ApplyChannel;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One node's {@code once} items and irreversible commands during a run, and their marks on its host. */
public final class NodeSteps {

    private final OnceBoard board;

    /** Whether this node runs a {@code once} item, by the item's key and version. */
    private final Map<String, Boolean> runs = new HashMap<>();

    /** The jobs that this node has yet to finish. */
    private final List<Job> jobs = new ArrayList<>();

    /** The triggers that the host has with an earlier spelling of a number. */
    private final Set<Trigger> respelled = new LinkedHashSet<>();
    /** Those of {@link #respelled} that the host has been told. */
    private final Set<Trigger> rewritten = new HashSet<>();

    private List<StepItem> items = List.of();

    /** What is on the host; null until it is read. */
    private @Nullable HostSteps saved;

    private HostSteps steps = HostSteps.NONE;

    NodeSteps(OnceBoard board) {
        this.board = board;
    }

    /**
     * Waits until the {@code once} items that other nodes run have succeeded, and returns them.
     *
     * @throws NodeFailure if one has not succeeded, or suil cannot know
     */
    public Set<ResourceId> settle(RunContext context, Node node, List<Desired> desired, FactReader factReader)
            throws NodeFailure, TransportException {
        items = StepItem.of(node, desired);
        if (!items.isEmpty() && saved == null) {
            steps = factReader.facts(Set.of(StepsFile.FACT)).get(StepsFile.FACT);
            saved = steps;
        }
        steps = steps.adopted(items);
        findRespelled(desired, factReader);
        Set<ResourceId> elsewhere = new HashSet<>();
        for (StepItem item : items) {
            String name = item.key() + item.version();
            if (item.once() && !runs.containsKey(name)) {
                runs.put(name, isRunHere(context, item));
            }
            if (item.once() && !runs.getOrDefault(name, true)) {
                elsewhere.add(item.id());
            }
        }
        board.decided(node.name()).complete(true);
        return elsewhere;
    }

    private void findRespelled(List<Desired> desired, FactReader factReader) throws NodeFailure, TransportException {
        for (Resource resource :
                Desired.resources(desired).map(BuiltInResource::innermost).toList()) {
            if (resource instanceof CommandResource command && command.earlier() != null) {
                command.respelled(factReader.facts(command.reads().stream()
                                .filter(fact -> fact.source() instanceof Triggers)
                                .collect(Collectors.toSet())))
                        .ifPresent(respelled::add);
            }
        }
    }

    private boolean isRunHere(RunContext context, StepItem item) throws NodeFailure {
        if (steps.isDone(item)) {
            board.done(item);
            return steps.has(Mark.RAN, item);
        }
        Job job = steps.carries(Mark.RAN, item)
                ? board.claim(item)
                : board.job(context, item, steps.carries(Mark.KNOWN, item));
        if (job.runner().equals(item.node())) {
            jobs.add(new Job(item, item.node(), job.succeeded()));
            if (!context.applies()) {
                job.succeeded().complete(true);
            }
            return true;
        } else if (!job.succeeded().isDone()) {
            // If that node waits for one of this node's jobs, neither would end.
            if (!jobs.isEmpty() && !isEarlier(context, job.runner(), item.node())) {
                job = new Job(item, job.runner(), CompletableFuture.completedFuture(false));
            }
            notice(context, item, NoticeCode.WAITING, Messages.text("OncePeers.waiting", job.runner(), item.id()));
        }
        if (job.succeeded().join()) {
            recorded(Mark.KNOWN, item);
            steps = item.irreversible() ? steps.with(Mark.OPEN, item) : steps;
            if (!context.applies() && !job.runner().isEmpty()) {
                notice(
                        context,
                        item,
                        NoticeCode.RUN_ELSEWHERE,
                        Messages.text("NodeSteps.elsewhere", item.id(), job.runner()));
            }
            return false;
        }
        String message = Messages.text("NodeSteps.notDone", item.id(), job.runner());
        if (!item.declared().optional()) {
            throw new NodeFailure(
                    FailureCode.STEP_FAILED, message, Messages.text("NodeSteps.notDoneHint", job.runner()));
        }
        notice(context, item, NoticeCode.OPTIONAL_FAILED, Messages.text("Applier.optionalFailed", message));
        return false;
    }

    private static boolean isEarlier(RunContext context, String node, String other) {
        List<String> names =
                context.directory().nodes().stream().map(Node::name).toList();
        return names.indexOf(node) < names.indexOf(other);
    }

    private static void notice(RunContext context, StepItem item, NoticeCode code, String message) {
        context.listener().on(new Events.Notice(item.node(), message, code));
    }

    private void recorded(Mark mark, StepItem item) {
        steps = steps.without(Mark.STARTED, item)
                .without(Mark.RAN, item)
                .without(Mark.KNOWN, item)
                .with(mark, item);
    }

    /** Call this before an apply. Nodes of other processes wait for the items that it marks. */
    public void starting(ApplyChannel channel) throws NodeFailure, TransportException {
        jobs.forEach(job -> steps = steps.with(Mark.STARTED, job.item()));
        save(channel);
    }

    /** Call this before the operations of {@code resources} are sent. */
    public void sending(Collection<ResourceId> resources, ApplyChannel channel) throws NodeFailure, TransportException {
        items.stream()
                .filter(item -> item.irreversible() && resources.contains(item.id()))
                .forEach(item -> steps = steps.with(Mark.OPEN, item));
        save(channel);
    }

    /** Records the items that have succeeded. Only then may other nodes pass them. */
    public void passed(Predicate<ResourceId> succeeded, ApplyChannel channel) throws NodeFailure, TransportException {
        List<Job> done =
                jobs.stream().filter(job -> succeeded.test(job.item().id())).toList();
        done.forEach(job -> recorded(Mark.RAN, job.item()));
        save(channel);
        done.forEach(job -> job.succeeded().complete(true));
        jobs.removeAll(done);
    }

    /** Call this when the node matches its data, except for the optional resources in {@code givenUp}. */
    public void finished(Set<ResourceId> givenUp, ApplyChannel channel) throws NodeFailure, TransportException {
        items.forEach(item -> steps = steps.without(Mark.OPEN, item).without(Mark.STARTED, item));
        passed(resource -> !givenUp.contains(resource), channel);
    }

    /** Whether {@link #finished} has something to write. */
    public boolean isUnfinished() {
        return !jobs.isEmpty() || isUnsaved() || !open().isEmpty();
    }

    /** Gives up the jobs that are left, so that the nodes of other processes do not wait for them. */
    public void abandon(ApplyChannel channel) {
        jobs.forEach(job -> steps = steps.without(Mark.STARTED, job.item()));
        try {
            if (!channel.isLost() && channel.pending() == 0) {
                save(channel);
            }
        } catch (NodeFailure | TransportException e) {
            // They give up after their time limit. The node fails for its first reason.
        }
    }

    /** The irreversible commands that were started, here or for the role, since this host's last successful apply. */
    public List<StepItem> open() {
        return items.stream()
                .filter(item -> item.irreversible() && steps.has(Mark.OPEN, item))
                .toList();
    }

    private boolean isUnsaved() {
        return (saved != null && !saved.equals(steps)) || !rewritten.containsAll(respelled);
    }

    private void save(ApplyChannel channel) throws NodeFailure, TransportException {
        if (!isUnsaved()) {
            return;
        }
        try {
            for (Trigger trigger : respelled) {
                if (rewritten.add(trigger)) {
                    channel.rememberTrigger(trigger);
                }
            }
            if (saved != null && !saved.equals(steps)) {
                channel.rememberSteps(steps.text());
                saved = steps;
            }
        } catch (ApplyRefusedException e) {
            throw NodeFailure.of(e);
        }
    }
}
