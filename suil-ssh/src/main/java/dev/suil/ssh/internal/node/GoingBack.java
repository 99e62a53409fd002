package dev.suil.ssh.internal.node;

import dev.suil.internal.plan.BuiltInHandlers;
import dev.suil.internal.plan.Desired;
import dev.suil.internal.text.Messages;
import dev.suil.internal.types.base.GoesBack;
import dev.suil.internal.undo.Undo;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.PlannedHandler;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.remote.ApplyChannel;
import dev.suil.ssh.internal.remote.ApplyRefusedException;
import dev.suil.ssh.internal.remote.Outcome;
import dev.suil.ssh.internal.remote.Request;
import dev.suil.ssh.internal.steps.StepItem;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes back a change that a service rejects: restores the files that notified the service in this apply, and reloads
 * or restarts it again. Each method gets the failure, and returns it with what was done about it.
 */
final class GoingBack {

    private final NodeState state;
    private final OperationLog log;
    private final Duration timeout;
    private final boolean enabled;
    private final NodeSteps steps;

    /** The resources that count as changed. Those that are restored are removed. */
    private final Set<ResourceId> done;

    private final Map<ResourceId, PlannedResource> sent = new LinkedHashMap<>();

    /** The reloads and restarts so far. */
    private final Map<HandlerRef, PlannedHandler> ran = new LinkedHashMap<>();

    /** The reloads and restarts that failed, and whose files were not restored. */
    private final Set<HandlerRef> rejectedBy = new HashSet<>();

    GoingBack(
            NodeState state,
            OperationLog log,
            Duration timeout,
            boolean enabled,
            Set<ResourceId> done,
            NodeSteps steps) {
        this.state = state;
        this.log = log;
        this.timeout = timeout;
        this.enabled = enabled;
        this.done = done;
        this.steps = steps;
    }

    void sent(PlannedResource resource) {
        sent.put(resource.id(), resource);
    }

    void sent(PlannedHandler handler) {
        if (Desired.handler(state.desired, handler.handler())
                        .map(Desired.Handler::goesBack)
                        .orElse(true)
                && Desired.owner(state.desired, handler.handler()).isEmpty()) {
            ran.put(handler.handler(), handler);
        }
    }

    /** Call this when the host has deleted its copies. */
    void forget() {
        sent.clear();
        ran.clear();
    }

    NodeFailure afterHandler(PlannedHandler handler, NodeFailure cause, ApplyChannel channel) {
        // suil's own handlers print the log when they fail.
        boolean printedLog = service(handler.handler()).findAny().isPresent();
        NodeFailure failure = back(handler.handler()::equals, !printedLog, cause, channel);
        boolean restored = !handler.notifiedBy().isEmpty() && !handler.isDue(done);
        if (ran.containsKey(handler.handler()) && !restored) {
            rejectedBy.add(handler.handler());
        }
        return failure;
    }

    /** Whether a handler would only spread a change that a service has rejected, and that is still in place. */
    boolean isHeldBack(PlannedHandler handler) {
        List<PlannedResource> reasons = changed()
                .filter(resource -> handler.notifiedBy().contains(resource.id()))
                .toList();
        if (!reasons.isEmpty()) {
            return reasons.stream().allMatch(resource -> !Collections.disjoint(resource.notifies(), rejectedBy));
        }
        // It is pending from an earlier apply, whose changes are not known.
        return state.desired.stream()
                .flatMap(module -> module.resources().stream()
                        .map(item -> item.declared().notifies().stream()
                                .map(name -> new HandlerRef(module.module(), name))
                                .toList()))
                .anyMatch(both -> both.contains(handler.handler()) && !Collections.disjoint(both, rejectedBy));
    }

    /** A check speaks for the services that its module notified, and those of the modules that it requires. */
    NodeFailure afterChecks(Set<String> modules, NodeFailure cause, ApplyChannel channel) {
        Predicate<String> checked =
                module -> !Collections.disjoint(NodeApply.requiring(state.node, Set.of(module)), modules);
        NodeFailure failure = back(handler -> checked.test(handler.module()), true, cause, channel);
        for (Desired module : state.desired) {
            for (Desired.Item item : module.resources()) {
                PlannedResource resource = sent.get(item.id());
                if (resource != null && done.contains(item.id()) && checked.test(module.module())) {
                    failure = application(module.module(), resource, failure, channel);
                }
            }
        }
        return failure;
    }

    /** A resource without a footprint is a check. Any other speaks only for the units that it claims. */
    NodeFailure afterResource(String module, PlannedResource resource, NodeFailure cause, ApplyChannel channel) {
        List<Claim> claims = resource.declared().resource().footprint().claims();
        if (claims.isEmpty()) {
            return afterChecks(Set.of(module), cause, channel);
        }
        List<String> units = units(claims.stream()).toList();
        NodeFailure failure = back(handler -> units(handler).anyMatch(units::contains), true, cause, channel);
        return application(module, resource, failure, channel);
    }

    /** Goes back on a resource that has its own way to do so, such as an application of containers. */
    private NodeFailure application(String module, PlannedResource resource, NodeFailure cause, ApplyChannel channel) {
        Optional<Operation> back = ownWayBack(resource);
        if (!enabled || back.isEmpty() || !sent.containsKey(resource.id())) {
            return cause;
        }
        List<PlannedResource> parts = sent.values().stream()
                .filter(other -> ownWayBack(other).equals(back))
                .toList();
        List<String> units = parts.stream().flatMap(GoingBack::claimedUnits).toList();
        parts.forEach(part -> sent.remove(part.id()));
        for (StepItem step : steps.open()) {
            if (step.affects().isEmpty()
                    ? NodeApply.requiring(state.node, Set.of(step.module())).contains(module)
                    : !Collections.disjoint(step.affects(), units)) {
                return cause.and(irreversible(step));
            }
        }
        WentBack report = new WentBack(false);
        Consumer<String> ended = output -> {
            if (report.application(parts.get(parts.size() - 1).id(), output)) {
                parts.forEach(part -> done.remove(part.id()));
            }
        };
        try {
            run(new HandlerRef(module, back.get().summary()), back.get(), List.of(), ended, report, channel);
        } catch (TransportException e) {
            report.failed(String.valueOf(NodeFailure.of(e).getMessage()));
        }
        return report.isEmpty() ? cause : cause.and(report.failure(List.copyOf(done), cause.hint()));
    }

    private static Optional<Operation> ownWayBack(PlannedResource resource) {
        return resource.declared().resource() instanceof GoesBack own ? Optional.of(own.goingBack()) : Optional.empty();
    }

    private static NodeFailure irreversible(StepItem step) {
        return new NodeFailure(
                Messages.text("GoingBack.irreversible", step.id()), Messages.text("GoingBack.irreversibleHint"));
    }

    private NodeFailure back(Predicate<HandlerRef> blamed, boolean withLog, NodeFailure cause, ApplyChannel channel) {
        List<HandlerRef> rejecting = ran.keySet().stream().filter(blamed).toList();
        List<PlannedResource> rejected = changed()
                .filter(resource -> !files(resource).isEmpty() && notifiesAny(resource, rejecting))
                .toList();
        if (!enabled || rejected.isEmpty()) {
            return cause;
        }
        for (StepItem step : steps.open()) {
            if (rejected.stream().anyMatch(resource -> dependsOn(resource, step))) {
                return cause.and(irreversible(step));
            }
        }
        WentBack report = new WentBack(withLog);
        try {
            restore(rejecting, rejected, report, channel);
        } catch (TransportException | ApplyRefusedException e) {
            report.failed(String.valueOf(NodeFailure.of(e).getMessage()));
        }
        return cause.and(report.failure(List.copyOf(done), cause.hint()));
    }

    /** Whether the old version of a resource may not work after an irreversible command. */
    private boolean dependsOn(PlannedResource resource, StepItem step) {
        Set<String> modules = NodeApply.requiring(state.node, Set.of(step.module()));
        return resource.notifies().stream()
                .anyMatch(handler -> step.affects().isEmpty()
                        ? modules.contains(handler.module())
                        : units(handler).anyMatch(step.affects()::contains));
    }

    private void restore(
            List<HandlerRef> rejecting, List<PlannedResource> rejected, WentBack report, ApplyChannel channel)
            throws TransportException, ApplyRefusedException {
        Set<String> secret = secretPaths();
        Map<Claim, Boolean> files = new LinkedHashMap<>();
        rejected.forEach(resource ->
                files(resource).forEach(claim -> files.put(claim, !secret.contains(claim.name()))));
        Set<String> paths = new LinkedHashSet<>();
        files.keySet().forEach(claim -> paths.add(claim.name()));
        // A file is restored whole, so every other change to it is gone too.
        List<PlannedResource> gone = changed()
                .filter(resource -> files(resource).stream().anyMatch(claim -> paths.contains(claim.name())))
                .toList();
        // Other services may have been started for these files, such as a new worker.
        Stream<HandlerRef> started = ran.keySet().stream()
                .filter(name -> rejecting.contains(name)
                        || gone.stream().anyMatch(resource -> notifiesAny(resource, List.of(name))));
        String calls = Undo.goingBack(
                files,
                new LinkedHashSet<>(rejecting.stream().flatMap(this::units).toList()),
                new LinkedHashSet<>(started.flatMap(this::service).toList()));
        Operation restore = ApplyChannel.goingBack(Messages.text("GoingBack.restore"), calls);
        if (!run(rejecting.get(0), restore, List.of(), report::restored, report, channel)) {
            return;
        }
        report.files(paths, secret);
        gone.forEach(resource -> done.remove(resource.id()));
        sent.values().stream()
                .filter(resource -> claimedUnits(resource).anyMatch(report::isStopped))
                .forEach(resource -> done.remove(resource.id()));
        for (PlannedHandler handler : ran.values()) {
            HandlerRef name = handler.handler();
            if (gone.stream().anyMatch(resource -> notifiesAny(resource, List.of(name)))
                    && service(name).noneMatch(report::isStopped)) {
                run(name, handler.operation(), List.of(name.toString()), output -> report.ran(name), report, channel);
            }
        }
        channel.forget(gone.stream()
                .flatMap(resource -> resource.notifies().stream())
                .distinct()
                .filter(this::isUnneeded)
                .toList());
    }

    private boolean isUnneeded(HandlerRef handler) {
        return changed().noneMatch(resource -> resource.notifies().contains(handler))
                && (state.probe == null || !state.probe.pending().contains(handler));
    }

    /** Runs an operation, even if the run is interrupted, and passes its output on if it succeeds. */
    private boolean run(
            HandlerRef handler,
            Operation operation,
            List<String> completed,
            Consumer<String> succeeded,
            WentBack report,
            ApplyChannel channel)
            throws TransportException {
        Request request = new Request(0, Request.Kind.HANDLER, operation, timeout, List.of(), completed);
        Task task = new Task(0, handler.module(), "handler " + handler.name(), List.of(), true, null, request);
        channel.send(request);
        Outcome outcome = channel.await(number -> log.started(task));
        String output = log.ended(task, outcome);
        if (outcome.status() == 0) {
            succeeded.accept(output);
        } else {
            report.failed(
                    String.valueOf(log.failed(task, outcome.status(), output).getMessage()));
        }
        return outcome.status() == 0;
    }

    private Stream<PlannedResource> changed() {
        return sent.values().stream().filter(resource -> done.contains(resource.id()));
    }

    /** Whether the resource notifies one of the handlers, or another one of the same service. */
    private boolean notifiesAny(PlannedResource resource, List<HandlerRef> handlers) {
        List<String> services = handlers.stream().flatMap(this::service).toList();
        return resource.notifies().stream()
                .anyMatch(own -> handlers.contains(own) || service(own).anyMatch(services::contains));
    }

    /** The paths in which any resource has a secret. */
    private Set<String> secretPaths() {
        Set<String> paths = new HashSet<>();
        state.desired.forEach(module -> module.resources().stream()
                .filter(Desired.Item::hasSecret)
                .flatMap(item -> item.declared().resource().footprint().claims().stream())
                .forEach(claim -> paths.add(claim.name())));
        return paths;
    }

    /** The service of one of suil's own handlers; none for the handler of a module. */
    private Stream<String> service(HandlerRef handler) {
        boolean ofModule = state.desired.stream()
                .anyMatch(module -> module.module().equals(handler.module())
                        && module.handlers().containsKey(handler.name()));
        return ofModule ? Stream.empty() : Stream.ofNullable(BuiltInHandlers.service(handler.name()));
    }

    /** The units that a handler acts on. For the handler of a module, these are all units of the module. */
    private Stream<String> units(HandlerRef handler) {
        List<String> own = service(handler).toList();
        return !own.isEmpty()
                ? own.stream()
                : units(state.desired.stream()
                        .filter(module -> module.module().equals(handler.module()))
                        .flatMap(module -> module.resources().stream())
                        .flatMap(item -> item.declared().resource().footprint().claims().stream()));
    }

    private static Stream<String> claimedUnits(PlannedResource resource) {
        return units(resource.declared().resource().footprint().claims().stream());
    }

    private static Stream<String> units(Stream<Claim> claims) {
        return claims.filter(claim -> claim.backup() == Backup.Copy.UNIT)
                .map(claim -> claim.name().replaceFirst("\\.service$", ""));
    }

    private static List<Claim> files(PlannedResource resource) {
        return Undo.files(resource.declared().resource().footprint());
    }
}
