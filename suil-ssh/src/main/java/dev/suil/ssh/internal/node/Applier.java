package dev.suil.ssh.internal.node;

import dev.suil.SuilException;
import dev.suil.internal.plan.BuiltInHandlers;
import dev.suil.internal.plan.Desired;
import dev.suil.internal.text.Messages;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.plan.PlannedHandler;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Fact;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.remote.ApplyChannel;
import dev.suil.ssh.internal.remote.ApplyRefusedException;
import dev.suil.ssh.internal.remote.Outcome;
import dev.suil.ssh.internal.remote.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies one node's plan, in order. After a failure, no later module is applied. If earlier operations may have
 * changed a resource's facts, they are read again before the resource is changed. Use each instance only once.
 */
final class Applier implements AutoCloseable {

    /** How many operations are in flight at once. One runs while the next is queued on the node, to hide latency. */
    private static final int WINDOW = 2;

    private final String node;
    private final NodeState state;
    private final RunContext context;
    private final Rebooter rebooter;
    private final Confirmation confirmation;
    private final GoingBack goingBack;
    private final NodeSteps steps;
    private final Tasks factory;
    private final OperationLog log;
    private final Set<ResourceId> done = new LinkedHashSet<>();
    private final List<String> handlers = new ArrayList<>();
    private final Set<ResourceId> givenUp = new LinkedHashSet<>();
    /** The reboots that wait until the ordinary login can confirm the apply. */
    private final List<Reboot> postponed = new ArrayList<>();
    /** Facts that operations may have changed since they were read. */
    private final Set<Fact<?, ?>> stale = new HashSet<>();

    private ApplyChannel channel;
    private @Nullable NodeFailure failure;

    Applier(
            NodeState state,
            RunContext context,
            SafeText safe,
            ApplyChannel channel,
            Rebooter rebooter,
            Confirmation confirmation,
            boolean goesBack) {
        this.node = state.node.name();
        this.state = state;
        this.context = context;
        this.log = new OperationLog(state, context, safe);
        this.factory = new Tasks(state, context.settings().timeout());
        this.steps = context.once().of(node);
        this.goingBack = new GoingBack(state, log, context.settings().timeout(), goesBack, done, steps);
        this.channel = channel;
        this.rebooter = rebooter;
        this.confirmation = confirmation;
    }

    /** Rereads the resources' facts, and plans the resources that still differ from their desired state. */
    interface SecondLook {
        List<PlannedResource> at(List<PlannedResource> resources) throws TransportException, NodeFailure;
    }

    /** The operations that were sent, with their outcomes. */
    List<NodeRecord.Operation> operations() {
        return Collections.unmodifiableList(log.operations());
    }

    /** The resources whose operations all succeeded. */
    Set<ResourceId> done() {
        return Collections.unmodifiableSet(done);
    }

    /** The handlers that ran, as {@code module/handler}. */
    List<String> handlers() {
        return Collections.unmodifiableList(handlers);
    }

    /** The optional resources that failed. */
    Set<ResourceId> givenUp() {
        return Collections.unmodifiableSet(givenUp);
    }

    /**
     * Applies {@code plan} until an operation fails or the run is interrupted.
     *
     * @param look reads and plans resources again if earlier operations may have changed their facts
     * @throws NodeFailure if an operation failed, or the connection was lost while one was running
     */
    void apply(NodePlan plan, SecondLook look) throws TransportException, ApplyRefusedException, NodeFailure {
        confirmation.protect(channel);
        channel.forget(plan.forgotten());
        steps.starting(channel);
        for (ModulePlan module : plan.modules()) {
            resources(module, look);
            if (!context.interruption().asked() && handlers(module)) {
                plan.modules().forEach(other -> other.resources().forEach(left -> stale.addAll(left.reads())));
            }
            if (failure != null) {
                throw failure;
            } else if (context.interruption().asked()) {
                return;
            }
        }
        while (!postponed.isEmpty() && !context.interruption().asked()) {
            reboot(postponed.remove(0));
            if (failure != null) {
                throw failure;
            }
        }
    }

    /** Goes back on the changes that made the checks of {@code modules} fail. Returns the failure to throw. */
    NodeFailure checksFailed(Set<String> modules, NodeFailure cause) {
        return goingBack.afterChecks(modules, cause, channel);
    }

    /** Goes back on the changes that keep {@code resource} from its declared state. Returns the failure to throw. */
    NodeFailure resourceFailed(String module, PlannedResource resource, NodeFailure cause) {
        return goingBack.afterResource(module, resource, cause, channel);
    }

    /** Call this after rereading all of the node's facts. */
    void readAgain() {
        stale.clear();
    }

    /** The open channel. A reboot replaces it. */
    ApplyChannel channel() {
        return channel;
    }

    @Override
    public void close() {
        channel.close();
    }

    private void resources(ModulePlan module, SecondLook look) throws TransportException, NodeFailure {
        Deque<PlannedResource> left = new ArrayDeque<>(module.resources());
        while (!left.isEmpty() && failure == null && !context.interruption().asked()) {
            List<PlannedResource> next = next(left);
            if (isStale(next.get(0))) {
                next.forEach(resource -> stale.removeAll(resource.reads()));
                List<PlannedResource> again = look(next, look);
                for (int i = again.size() - 1; i >= 0; i--) {
                    left.addFirst(again.get(i));
                }
            } else {
                steps.sending(next.stream().map(PlannedResource::id).toList(), channel);
                state.changing(next);
                Task failed = stream(factory.of(module.module(), next), false);
                steps.passed(done::contains, channel);
                next.forEach(goingBack::sent);
                for (PlannedResource resource : next) {
                    if (failure != null && failed != null && failed.resources().contains(resource.id())) {
                        failure = resourceFailed(module.module(), resource, failure);
                    }
                }
                next.forEach(resource -> stale.addAll(resource.unsettles()));
            }
        }
    }

    /** Reads and plans resources again. An error counts as a failed operation, so notified handlers still run. */
    private List<PlannedResource> look(List<PlannedResource> resources, SecondLook look) throws TransportException {
        try {
            return look.at(resources);
        } catch (NodeFailure | SuilException e) {
            failure = NodeFailure.of(e);
            return List.of();
        }
    }

    /** Takes the next resources that can be changed together, or read again together. */
    private List<PlannedResource> next(Deque<PlannedResource> left) {
        List<PlannedResource> next = new ArrayList<>(List.of(left.remove()));
        Set<Fact<?, ?>> unsettled = new HashSet<>(next.get(0).unsettles());
        boolean first = isStale(next.get(0));
        while (!left.isEmpty()) {
            PlannedResource resource = left.element();
            boolean together = resource.with() != null;
            if (!together && (isStale(resource) != first || !Collections.disjoint(resource.reads(), unsettled))) {
                break;
            }
            unsettled.addAll(resource.unsettles());
            next.add(left.remove());
        }
        return next;
    }

    private boolean isStale(PlannedResource resource) {
        return !Collections.disjoint(resource.reads(), stale);
    }

    /**
     * Runs the handlers notified by the changed resources. Handlers that do not run because of a failure stay pending
     * for the next apply.
     *
     * @return whether there were any handlers to run
     */
    private boolean handlers(ModulePlan module) throws TransportException, ApplyRefusedException, NodeFailure {
        List<PlannedHandler> due = new ArrayList<>();
        List<Task> afterReboot = new ArrayList<>();
        @Nullable PlannedHandler reboot = null;
        for (PlannedHandler handler : module.due(done)) {
            if (handler.handler().name().equals(BuiltInHandlers.REBOOT)) {
                reboot = handler;
            } else if (Desired.isCheck(state.desired, handler.handler())) {
                afterReboot.add(factory.of(module, handler));
            } else {
                due.add(handler);
            }
        }
        if (failure == null && !givenUp.isEmpty()) {
            channel.forget(module.handlers().stream()
                    .filter(handler -> !handler.isDue(done) && !Collections.disjoint(handler.notifiedBy(), givenUp))
                    .map(PlannedHandler::handler)
                    .toList());
        }
        for (PlannedHandler handler : due) {
            if (handler.isDue(done) && !goingBack.isHeldBack(handler)) {
                run(module, handler);
            }
        }
        if (reboot == null || failure != null || context.interruption().asked()) {
            stream(afterReboot, false);
        } else if (confirmation.isTooEarly(channel)) {
            postponed.add(new Reboot(module.module(), reboot.handler(), afterReboot));
            context.listener().on(new RunEvent.Notice(node, Messages.text("Applier.rebootWaits")));
        } else {
            reboot(new Reboot(module.module(), reboot.handler(), afterReboot));
        }
        return !due.isEmpty() || reboot != null;
    }

    private record Reboot(String module, HandlerRef handler, List<Task> checks) {}

    private void reboot(Reboot reboot) throws TransportException, ApplyRefusedException, NodeFailure {
        // Confirm before rebooting. Afterwards, suil has to log in again anyway.
        confirmation.confirm(channel);
        goingBack.forget();
        try {
            channel = rebooter.reboot(channel, reboot.handler(), reboot.module(), log.operations());
        } catch (NodeFailure e) {
            if (!reboot.checks().isEmpty()) {
                context.stop(); // the new system may lock suil out of the next host too
            }
            throw e;
        }
        confirmation.protect(channel);
        handlers.add(reboot.handler().toString());
        stream(reboot.checks(), false);
    }

    /** Runs one handler. The next one waits for it, because going back can make that one unnecessary. */
    private void run(ModulePlan module, PlannedHandler handler) throws TransportException, NodeFailure {
        @Nullable NodeFailure before = failure;
        failure = null;
        goingBack.sent(handler);
        stream(List.of(factory.of(module, handler)), true);
        if (failure != null) {
            NodeFailure rejected = goingBack.afterHandler(handler, failure, channel);
            failure = before == null ? rejected : rejected.equals(failure) ? before : before.and(rejected);
        } else {
            failure = before;
        }
    }

    /** Runs tasks, and returns the one that failed the apply; null if none did. */
    private @Nullable Task stream(List<Task> tasks, boolean handlers) throws TransportException, NodeFailure {
        @Nullable Task failed = null;
        Deque<Task> waiting = new ArrayDeque<>(tasks);
        Deque<Task> sent = new ArrayDeque<>();
        Set<Integer> started = new HashSet<>();
        while (true) {
            try {
                // Wait for an optional operation to finish: if it fails, the rest of its resource is skipped.
                while (!waiting.isEmpty()
                        && sent.size() < WINDOW
                        && (sent.isEmpty() || sent.getLast().attempt().kind() != Request.Kind.OPTIONAL)
                        && (handlers || failure == null)
                        && !context.interruption().asked()) {
                    Task task = waiting.remove();
                    sent.add(task);
                    channel.send(task.attempt());
                }
                if (sent.isEmpty()) {
                    return failed;
                }
                Task first = sent.element();
                Outcome outcome = channel.await(
                        n -> {
                            started.add(n);
                            log.started(first);
                        },
                        (bytes, total) -> log.sent(first, bytes, total));
                sent.remove();
                boolean again =
                        first.retries().times() > 0 && outcome.status() != 0 && outcome.status() != Outcome.SKIPPED;
                if (again && log.awaitRetry(first, outcome, channel)) {
                    waiting.addFirst(first.again());
                } else if (!ended(first, outcome)) {
                    waiting.removeIf(task -> task.resource().equals(first.resource()));
                    failed = failed == null && failure != null ? first : failed;
                }
            } catch (TransportException e) {
                throw log.lost(sent, started, e);
            }
        }
    }

    /** Records an outcome. Returns false if the operation failed or was skipped. */
    private boolean ended(Task task, Outcome outcome) {
        int status = outcome.status();
        if (status == Outcome.SKIPPED) {
            return false;
        }
        String output = log.ended(task, outcome);
        if (status == 0) {
            if (task.last()) {
                done.addAll(task.resources());
            }
            if (task.request().kind() == Request.Kind.HANDLER) {
                handlers.add(task.request().completed().get(0));
            }
            return true;
        }
        NodeFailure failed = log.failed(task, status, output);
        if (task.optional()) {
            givenUp.addAll(task.resources());
            context.listener()
                    .on(new RunEvent.Notice(node, Messages.text("Applier.optionalFailed", failed.getMessage())));
        } else if (failure == null) {
            failure = failed;
        }
        return false;
    }
}
