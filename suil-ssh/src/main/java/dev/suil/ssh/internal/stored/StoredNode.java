package dev.suil.ssh.internal.stored;

import dev.suil.internal.plan.review.StepDigest;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.Connector;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.internal.event.Events;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What an apply would do on one node, as a plan's file has it.
 *
 * @param result a {@link RunEvent.NodeResult} constant, in lower case
 * @param message why the node could not be planned; null if it could
 * @param commands the commands that would run on other nodes, before and after the change
 * @param resources the resources that would be changed, in order
 * @param handlers the handlers that would run after that, in order
 * @param risks what could not be taken back, or would stop working
 * @param leftovers what is no longer declared and still exists
 * @param address the machine that was read: its address and port after the user's ssh configuration, {@code local}, or
 *     the host that a program's {@link Connector} got. If null, the plan binds no machine
 * @param code the {@link RunResult.FailureCode} of the message, in lower case; null without one
 */
public record StoredNode(
        String name,
        String phase,
        String result,
        @Nullable String message,
        List<Command> commands,
        List<Resource> resources,
        List<Handler> handlers,
        List<String> risks,
        List<PlannedLeftover> leftovers,
        @Nullable String address,
        @Nullable String code) {

    public StoredNode {
        commands = commands == null ? List.of() : List.copyOf(commands); // a plan file may omit these fields
        resources = resources == null ? List.of() : List.copyOf(resources);
        handlers = handlers == null ? List.of() : List.copyOf(handlers);
        risks = risks == null ? List.of() : List.copyOf(risks);
        leftovers = leftovers == null ? List.of() : List.copyOf(leftovers);
    }

    /** @param when {@code before} or {@code after} the change */
    public record Command(String when, List<String> on, String command) {}

    /**
     * A resource that would be changed.
     *
     * @param place where in the module it is declared; null if unknown
     * @param changes how the node differs
     * @param operations what would be done, in order
     * @param undecided whether the need for a change depends on the outcome of earlier operations
     * @param digest the digest of what the operations do; null if it cannot be computed without secrets
     * @param title the title of its item; null if it has none
     */
    public record Resource(
            String module,
            String resource,
            @Nullable String place,
            List<ChangeRow> changes,
            List<String> operations,
            boolean undecided,
            @Nullable String digest,
            @Nullable String title) {

        /** The part that the user reviews. The location, title and operations have no effect. A preview counts only for a secret. */
        private Resource shown() {
            List<ChangeRow> bound = changes.stream()
                    .map(one -> one.withOnly(one.diff()).withPreview(one.secret() ? one.preview() : null))
                    .toList();
            return new Resource(module, resource, null, bound, List.of(), undecided, null, null);
        }

        /** Quotes a change that only {@code now} shows, or else one that only this plan shows. */
        private String difference(Resource now) {
            Set<String> planned = lines();
            for (String line : now.lines()) {
                if (!planned.remove(line)) {
                    return Messages.text("PlannedNode.onlyNow", line);
                }
            }
            return planned.isEmpty()
                    ? ""
                    : Messages.text("PlannedNode.onlyInPlan", planned.iterator().next());
        }

        private Set<String> lines() {
            Set<String> lines = new LinkedHashSet<>();
            for (ChangeRow one : changes) {
                String from = one.from() == null ? "" : one.from() + " -> ";
                if (one.diff() != null) {
                    one.diff().lines().filter(line -> line.matches("[+-].*")).forEach(lines::add);
                } else {
                    lines.add(one.secret() || one.to() == null ? one.what() : one.what() + ": " + from + one.to());
                }
            }
            return lines;
        }
    }

    /** @param undecided whether it is needed only if an undecided resource is changed */
    public record Handler(
            String module,
            String handler,
            boolean undecided,
            @Nullable String digest) {}

    /** Builds a node's plan from its events, which must be in order. */
    public static StoredNode of(
            String name, String phase, String result, @Nullable String message, List<? extends RunEvent> events) {
        Map<String, String> digests = new LinkedHashMap<>();
        List<Command> commands = new ArrayList<>();
        List<Resource> resources = new ArrayList<>();
        List<Handler> handlers = new ArrayList<>();
        List<String> risks = new ArrayList<>();
        List<PlannedLeftover> leftovers = new ArrayList<>();
        @Nullable String address = null;
        @Nullable String code = null;
        for (RunEvent event : events) {
            if (event instanceof Events.NodePlanned e) {
                digests.putAll(e.digests());
                address = e.address();
            } else if (event instanceof Events.NodeEnded e) {
                code = Objects.toString(e.code(), null);
            }
        }
        for (RunEvent event : events) {
            if (event instanceof Events.CommandPlanned e) {
                commands.add(new Command(e.when(), e.on(), e.command()));
            } else if (event instanceof Events.RiskPlanned e) {
                risks.add(e.module() + ": " + e.message());
            } else if (event instanceof Events.LeftoverFound e) {
                leftovers.add(e.leftover());
            } else if (event instanceof Events.ResourcePlanned e) {
                PlanRow row = e.row();
                resources.add(new Resource(
                        e.module(),
                        row.step().resource(),
                        row.place(),
                        row.changes().stream().map(ChangeRow::stored).toList(),
                        row.operations(),
                        row.undecided(),
                        digests.get(row.step().resource()),
                        row.title()));
            } else if (event instanceof Events.HandlerPlanned e) {
                handlers.add(new Handler(
                        e.module(),
                        e.handler(),
                        e.undecided(),
                        digests.get("handler " + e.module() + "/" + e.handler())));
            }
        }
        return new StoredNode(
                name, phase, result, message, commands, resources, handlers, risks, leftovers, address, code);
    }

    /** A plan that has only the parts that {@link #differences} compares. */
    public static StoredNode compared(
            List<Command> commands, List<Resource> resources, List<Handler> handlers, List<String> risks) {
        return new StoredNode("", "", "", null, commands, resources, handlers, risks, List.of(), null, null);
    }

    /** Whether nothing would be done on the node. */
    public boolean isEmpty() {
        return commands.isEmpty() && resources.isEmpty() && handlers.isEmpty();
    }

    /** Describes for the user how {@code now} differs from this plan; empty if both would do exactly the same. */
    public List<String> differences(StoredNode now) {
        Map<String, Object> before = steps();
        Map<String, Object> after = now.steps();
        List<String> differences = new ArrayList<>();
        after.forEach((step, value) -> {
            @Nullable Object reviewed = before.get(step);
            if (reviewed == null) {
                differences.add(Messages.text("PlannedNode.notInPlan", step));
            } else if (!reviewed.equals(value)) {
                differences.add(Messages.text("PlannedNode.otherChange", step)
                        + (reviewed instanceof Resource was && value instanceof Resource is ? was.difference(is) : ""));
            }
        });
        before.keySet().stream()
                .filter(step -> !after.containsKey(step))
                .forEach(step -> differences.add(Messages.text("PlannedNode.noLongerNeeded", step)));
        now.risks.stream()
                .filter(risk -> !risks.contains(risk))
                .forEach(risk ->
                        differences.add(Messages.text("PlannedNode.newRisk", risk.replaceFirst("^\\(\\w+\\): ", ""))));
        if (differences.isEmpty() && !List.copyOf(before.keySet()).equals(List.copyOf(after.keySet()))) {
            differences.add(Messages.text("PlannedNode.changeOrder"));
        }
        return differences.isEmpty() ? hidden(now) : differences;
    }

    /** Finds steps that look the same but would behave differently. */
    private List<String> hidden(StoredNode now) {
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < resources.size(); i++) {
            Resource step = resources.get(i);
            compare(step.resource(), step.digest(), now.resources.get(i).digest(), differences);
        }
        for (int i = 0; i < handlers.size(); i++) {
            Handler step = handlers.get(i);
            compare(
                    "handler " + step.handler(),
                    step.digest(),
                    now.handlers.get(i).digest(),
                    differences);
        }
        return differences;
    }

    private static void compare(
            String step, @Nullable String reviewed, @Nullable String now, List<String> differences) {
        if (!Objects.equals(reviewed, now)) {
            differences.add(
                    switch (StepDigest.between(reviewed, now)) {
                        case MODULE -> Messages.text("PlannedNode.otherModule", step);
                        case COMMAND -> Messages.text("PlannedNode.otherCommand", step);
                        case SECRET -> Messages.text("PlannedNode.otherSecret", step);
                        case FIELD -> Messages.text("PlannedNode.otherField", step);
                        case UNKNOWN -> Messages.text("PlannedNode.otherOperations", step);
                    });
        }
    }

    /** The visible part of each step, keyed by display name. */
    private Map<String, Object> steps() {
        Map<String, Object> steps = new LinkedHashMap<>();
        commands.forEach(command -> steps.put(Messages.text("PlannedNode.phaseCommand", command.when()), command));
        resources.forEach(resource -> steps.put(resource.resource(), resource.shown()));
        handlers.forEach(handler -> steps.put("handler " + handler.handler(), handler.module()));
        return steps;
    }
}
