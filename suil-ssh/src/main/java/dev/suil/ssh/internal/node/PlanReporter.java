package dev.suil.ssh.internal.node;

import dev.suil.Node;
import dev.suil.data.Origin;
import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.plan.Desired;
import dev.suil.internal.text.Messages;
import dev.suil.plan.HandlerRef;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.plan.PlannedChange;
import dev.suil.plan.PlannedHandler;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Change;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.internal.remote.HostMemory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reports a node's plan. */
final class PlanReporter {

    /** If more than this many resources were dropped from a module, they are listed in a single notice. */
    private static final int MOST_NOTICES = 5;

    private final RunContext context;
    private final SafeText safe;
    private final HostMemory memory;

    PlanReporter(RunContext context, SafeText safe, HostMemory memory) {
        this.context = context;
        this.safe = safe;
        this.memory = memory;
    }

    /** Reports the plan, and returns the part that is recorded. */
    List<NodeRecord.Planned> report(Node node, List<Desired> desired, NodePlan plan, Set<String> changedCode) {
        Map<String, List<ModulePlan>> plans =
                plan.modules().stream().collect(Collectors.groupingBy(ModulePlan::module));
        plan.modules()
                .forEach(module -> module.resources().stream()
                        .flatMap(resource -> resource.risks().stream())
                        .distinct()
                        .forEach(risk ->
                                context.listener().on(new RunEvent.RiskPlanned(node.name(), module.module(), risk))));
        changedCode.stream()
                .sorted()
                .forEach(module -> notice(node, Messages.text("PlanReporter.codeChanged", module)));
        plan.warnings().forEach(warning -> notice(node, Messages.text("Applier.optionalFailed", warning)));
        List<NodeRecord.Planned> planned = new ArrayList<>();
        for (Node.NodeModule module : node.modules()) {
            if (context.declarer().isTouched(module.name())) {
                report(
                        node.name(),
                        module.name(),
                        plans.getOrDefault(module.name(), List.of()),
                        plan.certain(),
                        planned);
            }
        }
        for (HandlerRef handler : plan.forgotten()) {
            notice(node, Messages.text("PlanReporter.undeclaredHandler", handler, handler.module()));
        }
        noLongerDeclared(node, desired);
        notChecked(node, desired, plan);
        return List.copyOf(planned);
    }

    /** Warns about modules that the run leaves out although the plan affects them, such as a health check. */
    private void notChecked(Node node, List<Desired> desired, NodePlan plan) {
        Set<String> affected = NodeApply.affected(node, plan, Set.of());
        for (Desired module : desired) {
            if (!context.declarer().isTouched(module.module())
                    && affected.contains(module.module())
                    && !module.resources().isEmpty()) {
                notice(node, Messages.text("PlanReporter.notChecked", module.module()));
            }
        }
    }

    private void report(
            String node,
            String module,
            List<ModulePlan> parts,
            Set<ResourceId> certain,
            List<NodeRecord.Planned> planned) {
        if (parts.stream().allMatch(ModulePlan::isEmpty)) {
            context.listener().on(new RunEvent.ModuleUnchanged(node, module, parts.isEmpty()));
        }
        parts.forEach(part -> report(node, part, certain, planned));
    }

    private void report(String node, ModulePlan plan, Set<ResourceId> certain, List<NodeRecord.Planned> planned) {
        String module = plan.module();
        for (PlannedResource resource : plan.resources()) {
            String id = resource.id().toString();
            List<ShownChange> changes =
                    shown(resource.changes(), memory.secrets().contains(id));
            @Nullable Origin place = resource.place();
            if (!resource.undecided()) {
                planned.add(
                        new NodeRecord.Planned(module, id, place == null ? null : place.toString(), recorded(changes)));
            }
            List<String> operations =
                    resource.operations().stream().map(Operation::summary).toList();
            context.listener()
                    .on(new RunEvent.ResourcePlanned(
                            node, module, resource.id(), place, changes, operations, resource.undecided()));
        }
        List<PlannedHandler> due = plan.due(certain);
        due.forEach(handler -> report(node, handler.handler(), false));
        plan.handlers().stream()
                .filter(handler -> !handler.isDue(certain))
                .filter(handler -> due.stream().noneMatch(other -> other.covers(handler)))
                .forEach(handler -> report(node, handler.handler(), true));
    }

    private void report(String node, HandlerRef handler, boolean undecided) {
        context.listener()
                .on(
                        context.settings().handlersLater()
                                ? new RunEvent.Notice(node, Messages.text("PlanReporter.staysPending", handler))
                                : new RunEvent.HandlerPlanned(node, handler.module(), handler.name(), undecided));
    }

    /** Reports resources that are no longer declared. They stay on the node, and the user may want to remove them. */
    private void noLongerDeclared(Node node, List<Desired> desired) {
        Set<String> now = new HashSet<>();
        desired.forEach(
                module -> module.resources().forEach(item -> now.add(item.id().toString())));
        memory.resources().forEach((module, resources) -> {
            if (context.declarer().isTouched(module)) {
                List<String> gone = resources.stream()
                        .filter(resource -> !now.contains(resource))
                        .toList();
                if (gone.size() > MOST_NOTICES) {
                    notice(
                            node,
                            Messages.text(
                                    "PlanReporter.undeclaredResources",
                                    gone.size(),
                                    module,
                                    String.join("\n  ", gone)));
                } else {
                    gone.forEach(resource ->
                            notice(node, Messages.text("PlanReporter.undeclaredResource", resource, module)));
                }
            }
        });
    }

    private void notice(Node node, String message) {
        context.listener().on(new RunEvent.Notice(node.name(), message));
    }

    /** @param hadSecret whether the content on the node may contain a secret that is no longer declared */
    private List<ShownChange> shown(List<PlannedChange> changes, boolean hadSecret) {
        return changes.stream().map(change -> shown(change, hadSecret)).toList();
    }

    /** Returns the changes to record, with long diffs truncated. */
    private static List<ShownChange> recorded(List<ShownChange> changes) {
        return changes.stream()
                .map(change -> change.diff() == null
                        ? change
                        : new ShownChange(
                                change.what(),
                                change.from(),
                                change.to(),
                                ContentDiff.cut(change.diff()),
                                change.secret()))
                .toList();
    }

    private ShownChange shown(PlannedChange planned, boolean hadSecret) {
        Change change = planned.change();
        if (planned.secret() || hadSecret && change instanceof Change.Content) {
            return new ShownChange(change.what(), null, null, null, true);
        } else if (change instanceof Change.Content content) {
            String diff = ContentDiff.whole(content.from(), content.to());
            // Redact now. The record may truncate the diff in the middle of a secret, which redaction would then miss.
            return new ShownChange(change.what(), null, null, safe.of(diff), false);
        }
        Change.Attribute attribute = (Change.Attribute) change;
        return new ShownChange(change.what(), attribute.from(), attribute.to(), null, false);
    }
}
