package dev.suil.ssh.internal.node;

import dev.suil.SuilException;
import dev.suil.internal.plan.BuiltInHandlers;
import dev.suil.internal.plan.Desired;
import dev.suil.internal.text.Messages;
import dev.suil.internal.undo.Undo;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.plan.PlannedHandler;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Retries;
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
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies one node's plan, in order. After a failure, no later module is applied. If earlier operations may have
 * changed a resource's facts, they are read again before the resource is changed. Use each instance only once.
 */
final class Applier implements AutoCloseable {

    /** How many operations are in flight at once. One runs while the next is queued on the node, to hide latency. */
    private static final int WINDOW = 2;

    private static final Set<String> ATTRIBUTES = Set.of("mode", "owner", "group");

    private final String node;
    private final NodeState state;
    private final RunContext context;
    private final Rebooter rebooter;
    private final Confirmation confirmation;
    private final GoingBack goingBack;
    private final OperationLog log;
    private final Set<ResourceId> done = new LinkedHashSet<>();
    private final List<String> handlers = new ArrayList<>();
    private final Set<ResourceId> givenUp = new LinkedHashSet<>();
    /** Facts that operations may have changed since they were read. */
    private final Set<Fact<?, ?>> stale = new HashSet<>();

    private ApplyChannel channel;
    private @Nullable NodeFailure failure;
    private int number;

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
        this.goingBack = new GoingBack(state, log, context.settings().timeout(), goesBack, done);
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
                Task failed = stream(tasks(module.module(), next), false);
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

    private List<Task> tasks(String module, List<PlannedResource> resources) {
        List<Task> tasks = new ArrayList<>();
        Map<ResourceId, List<PlannedResource>> groups = new LinkedHashMap<>();
        for (PlannedResource resource : resources) {
            ResourceId leader = resource.with() == null ? resource.id() : resource.with();
            groups.computeIfAbsent(leader, id -> new ArrayList<>()).add(resource);
        }
        for (List<PlannedResource> together : groups.values()) {
            PlannedResource resource = together.get(0);
            Request.Kind kind = resource.declared().optional() ? Request.Kind.OPTIONAL : Request.Kind.RESOURCE;
            List<String> notified = together.stream()
                    .flatMap(other -> other.notifies().stream())
                    .map(HandlerRef::toString)
                    .distinct()
                    .toList();
            List<ResourceId> all = together.stream().map(PlannedResource::id).toList();
            Retries retries = together.stream()
                    .map(other -> other.declared().retries())
                    .max(Comparator.comparingInt(Retries::times))
                    .orElseThrow();
            String name = resource.id().toString();
            int last = resource.operations().size() - 1;
            for (int i = 0; i <= last; i++) {
                Request request = i == 0
                        ? request(kind, resource.operations().get(i), notified, List.of(), saving(together))
                        : request(kind, resource.operations().get(i), List.of(), List.of(), Set.of());
                tasks.add(new Task(request.number(), module, name, all, i == last, resource.place(), request, retries));
            }
        }
        return tasks;
    }

    private Set<String> saving(List<PlannedResource> resources) {
        Set<String> calls = new LinkedHashSet<>();
        for (PlannedResource resource : resources) {
            Footprint footprint = resource.declared().resource().footprint();
            calls.addAll(mayReplaceOriginal(resource) ? Undo.savingOriginals(footprint) : Undo.saving(footprint));
        }
        return calls;
    }

    /** False if the content stays, or holds a secret of an earlier apply, which must not be kept. */
    private boolean mayReplaceOriginal(PlannedResource resource) {
        return resource.changes().stream()
                        .anyMatch(change -> !ATTRIBUTES.contains(change.change().what()))
                && (state.probe == null
                        || !state.probe
                                .memory()
                                .secrets()
                                .contains(resource.id().toString()));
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
                afterReboot.add(task(module, handler));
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
            if (handler.isDue(done)) {
                run(module, handler);
            }
        }
        if (reboot != null && failure == null && !context.interruption().asked()) {
            // Confirm before rebooting. Afterwards, suil has to log in again anyway.
            confirmation.confirm(channel);
            goingBack.forget();
            try {
                channel = rebooter.reboot(channel, reboot.handler(), module.module(), log.operations());
            } catch (NodeFailure e) {
                if (!afterReboot.isEmpty()) {
                    context.stop(); // the new system may lock suil out of the next host too
                }
                throw e;
            }
            confirmation.protect(channel);
            handlers.add(reboot.handler().toString());
        }
        stream(afterReboot, false);
        return !due.isEmpty() || reboot != null;
    }

    /** Runs one handler. The next one waits for it, because going back can make that one unnecessary. */
    private void run(ModulePlan module, PlannedHandler handler) throws TransportException, NodeFailure {
        @Nullable NodeFailure before = failure;
        failure = null;
        goingBack.sent(handler);
        stream(List.of(task(module, handler)), true);
        if (failure != null) {
            NodeFailure rejected = goingBack.afterHandler(handler, failure, channel);
            failure = before == null ? rejected : rejected.equals(failure) ? before : before.and(rejected);
        } else {
            failure = before;
        }
    }

    private Task task(ModulePlan module, PlannedHandler handler) {
        String name = handler.handler().name();
        List<String> completed = Stream.concat(
                        Stream.of(handler), module.handlers().stream().filter(handler::covers))
                .map(other -> other.handler().toString())
                .distinct()
                .toList();
        Set<String> saves = saving(handler.handler());
        Request request = request(Request.Kind.HANDLER, handler.operation(), List.of(), completed, saves);
        return new Task(request.number(), module.module(), "handler " + name, List.of(), true, null, request);
    }

    private Set<String> saving(HandlerRef handler) {
        if (Desired.isCheck(state.desired, handler)) {
            return Set.of();
        }
        return Desired.owner(state.desired, handler)
                .map(owner -> Undo.savingInsteadOfHandler(owner.footprint()))
                .orElseGet(() -> Undo.savingHandler(BuiltInHandlers.service(handler.name())));
    }

    private Request request(
            Request.Kind kind, Operation operation, List<String> notified, List<String> completed, Set<String> saves) {
        return new Request(number++, kind, operation, context.settings().timeout(), notified, completed, saves);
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
                Outcome outcome = channel.await(n -> {
                    started.add(n);
                    log.started(first);
                });
                sent.remove();
                boolean again = first.retries().times() > 0
                        && outcome.status() != 0
                        && outcome.status() != Outcome.SKIPPED;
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
