package dev.suil.ssh.internal.node;

import dev.suil.internal.plan.BuiltInHandlers;
import dev.suil.internal.plan.Desired;
import dev.suil.internal.types.selinux.PathLabels;
import dev.suil.internal.undo.Undo;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.PlannedHandler;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Retries;
import dev.suil.ssh.internal.remote.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Turns the planned resources and handlers of one node into numbered operations, with what to save before each. */
final class Tasks {

    private static final Set<String> ATTRIBUTES = Set.of("mode", "owner", "group");

    private final NodeState state;
    private final Duration timeout;
    private int number;

    Tasks(NodeState state, Duration timeout) {
        this.state = state;
        this.timeout = timeout;
    }

    List<Task> of(String module, List<PlannedResource> resources) {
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
            Set<String> labels = new LinkedHashSet<>();
            together.forEach(other -> labels.addAll(
                    PathLabels.watching(other.declared().resource().footprint())));
            for (int i = 0; i <= last; i++) {
                Request request = i == 0
                        ? request(kind, resource.operations().get(i), notified, List.of(), saving(together), labels)
                        : request(kind, resource.operations().get(i), List.of(), List.of(), Set.of(), labels);
                tasks.add(new Task(request.number(), module, name, all, i == last, resource.place(), request, retries));
            }
        }
        return tasks;
    }

    private Set<String> saving(List<PlannedResource> resources) {
        Set<String> calls = new LinkedHashSet<>();
        for (PlannedResource resource : resources) {
            calls.addAll(Undo.saving(resource, mayReplaceOriginal(resource)));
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

    Task of(ModulePlan module, PlannedHandler handler) {
        String name = handler.handler().name();
        List<String> completed = Stream.concat(
                        Stream.of(handler), module.handlers().stream().filter(handler::covers))
                .map(other -> other.handler().toString())
                .distinct()
                .toList();
        Set<String> saves = saving(handler.handler());
        Request request = request(Request.Kind.HANDLER, handler.operation(), List.of(), completed, saves, Set.of());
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
            Request.Kind kind,
            Operation operation,
            List<String> notified,
            List<String> completed,
            Set<String> saves,
            Set<String> labels) {
        return new Request(number++, kind, operation, timeout, notified, completed, saves, labels);
    }
}
