package dev.suil.ssh.internal.node.plan;

import dev.suil.Node;
import dev.suil.internal.declared.Desired;
import dev.suil.internal.module.declare.Handlers;
import dev.suil.internal.plan.AffectedModules;
import dev.suil.internal.plan.StepSummaries;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.node.PlannedFolders;
import dev.suil.internal.resolve.NodeCommand;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.state.prune.RemovalOrder;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.Step;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.plan.StepInfo;
import dev.suil.resource.ResourceId;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.internal.node.RunContext;
import dev.suil.ssh.internal.node.inspect.Inspection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports a node's plan. Use each instance only once. */
public final class PlanReporter {

    private final RunContext context;
    private final ShownChanges shown;

    private final List<PlanRow> rows = new ArrayList<>();
    private final Map<ResourceId, Step> byId = new HashMap<>();
    private Handlers handlers = new Handlers(List.of());

    PlanReporter(RunContext context, ShownChanges shown) {
        this.context = context;
        this.shown = shown;
    }

    /** The part of a plan that the record keeps. */
    public record Reported(
            List<NodeRecord.Planned> planned,
            List<String> risks,
            List<PlannedLeftover> leftovers,
            PlanSummary summary) {
        public static final Reported NOTHING = new Reported(List.of(), List.of(), List.of(), PlanSummary.NONE);
    }

    /**
     * @param general the risks that belong to no step
     * @param changes whether the run has anything to send, so that the commands of the phase run
     */
    Reported report(
            Inspection found,
            NodePlanner.Result result,
            List<RunEvent.RiskPlanned> general,
            boolean changes,
            boolean afterPending) {
        Node node = found.node();
        NodeWork plan = result.plan();
        handlers = new Handlers(result.desired());
        ResolvedRun run = ResolvedRun.of(context.directory());
        run.before(node).filter(command -> changes).ifPresent(command -> report(node, "before", command));
        Map<String, List<ModuleWork>> plans =
                plan.modules().stream().collect(Collectors.groupingBy(ModuleWork::module));
        List<String> risks = new ArrayList<>();
        for (RunEvent.RiskPlanned risk : general) {
            risks.add(risk.module() + ": " + risk.message());
            context.listener().on(risk);
        }
        risks.addAll(risks(node.name(), plan));
        List<PlannedLeftover> leftovers =
                plan.leftovers().stream().map(PlanReporter::shown).toList();
        leftovers.forEach(leftover -> context.listener().on(new RunEvent.LeftoverFound(node.name(), leftover)));
        result.leftovers()
                .foreign()
                .forEach((workspace, count) -> notice(
                        node,
                        NoticeCode.OTHER_WORKSPACE,
                        Messages.text("PlanReporter.otherWorkspace", workspace, count)));
        found.changedCode().stream()
                .sorted()
                .forEach(module ->
                        notice(node, NoticeCode.CODE_CHANGED, Messages.text("PlanReporter.codeChanged", module)));
        plan.warnings()
                .forEach(warning ->
                        notice(node, NoticeCode.OPTIONAL_FAILED, Messages.text("Applier.optionalFailed", warning)));
        List<NodeRecord.Planned> planned = new ArrayList<>();
        plans.getOrDefault(RemovalOrder.FIRST, List.of())
                .forEach(part -> report(node.name(), part, plan.certain(), planned));
        for (NodeModule module : NodeModule.of(node)) {
            if (context.declarer().isTouched(module.name())
                    && (plans.containsKey(module.name()) || !run.isSharedData(node, module.name()))) {
                report(
                        node.name(),
                        module.name(),
                        plans.getOrDefault(module.name(), List.of()),
                        plan.certain(),
                        planned);
            }
        }
        plans.getOrDefault(RemovalOrder.LAST, List.of())
                .forEach(part -> report(node.name(), part, plan.certain(), planned));
        for (HandlerRef handler : plan.forgotten()) {
            notice(
                    node,
                    NoticeCode.HANDLER_DROPPED,
                    Messages.text("PlanReporter.undeclaredHandler", handler, handler.module()));
        }
        notChecked(node, result.desired(), result.due());
        run.after(node).filter(command -> changes || afterPending).ifPresent(command -> report(node, "after", command));
        PlanSummary summary = new PlanSummary(
                        List.of(),
                        general.stream().map(RunEvent.RiskPlanned::message).toList(),
                        result.leftovers().noted(found.probe().memory().secrets()),
                        null,
                        null,
                        PlannedFolders.of(result, found.probe().ledger()),
                        null)
                .with(rows);
        if (!rows.isEmpty() || !risks.isEmpty() || !leftovers.isEmpty()) {
            context.listener().on(new RunEvent.StepsPlanned(node.name(), summary));
        }
        return new Reported(List.copyOf(planned), List.copyOf(risks), leftovers, summary);
    }

    /** Reports only the risks, resources and handlers of {@code plan}. */
    Reported steps(String node, NodeWork plan) {
        List<NodeRecord.Planned> planned = new ArrayList<>();
        risks(node, plan);
        plan.modules().forEach(part -> report(node, part, plan.certain(), planned));
        if (!rows.isEmpty()) {
            context.listener().on(new RunEvent.StepsPlanned(node, PlanSummary.of(rows)));
        }
        return new Reported(planned, List.of(), List.of(), PlanSummary.of(rows));
    }

    private List<String> risks(String node, NodeWork plan) {
        List<String> risks = new ArrayList<>();
        plan.modules()
                .forEach(module -> Stream.concat(
                                module.resources().stream().flatMap(resource -> Step.of(resource).risks().stream()),
                                module.handlers().stream()
                                        .filter(any -> !context.settings().handlersLater())
                                        .flatMap(handler -> StepSummaries.risks(
                                                handler.handler().name())))
                        .map(Message::toString)
                        .distinct()
                        .forEach(risk -> {
                            risks.add(module.module() + ": " + risk);
                            context.listener().on(new RunEvent.RiskPlanned(node, module.module(), risk));
                        }));
        return risks;
    }

    static PlannedLeftover shown(NodeWork.Leftover one) {
        return new PlannedLeftover(one.module(), one.name(), one.access(), one.fate(), one.reason(), one.waits());
    }

    private void report(Node node, String when, NodeCommand command) {
        context.listener()
                .on(new RunEvent.CommandPlanned(
                        node.name(), when, command.on().stream().map(Node::name).toList(), command.command()));
    }

    /** Warns about modules that the run leaves out although the plan affects them, such as a health check. */
    private void notChecked(Node node, List<Desired> desired, NodeWork plan) {
        Set<String> affected = AffectedModules.of(node, plan);
        for (Desired module : desired) {
            if (!context.declarer().isTouched(module.module())
                    && !context.directory().run().skipped().contains(module.module())
                    && affected.contains(module.module())
                    && !module.resources().isEmpty()) {
                notice(node, NoticeCode.NOT_CHECKED, Messages.text("PlanReporter.notChecked", module.module()));
            }
        }
    }

    private void report(
            String node,
            String module,
            List<ModuleWork> parts,
            Set<ResourceId> certain,
            List<NodeRecord.Planned> planned) {
        if (parts.stream().allMatch(ModuleWork::isEmpty)) {
            context.listener().on(new RunEvent.ModuleUnchanged(node, module, parts.isEmpty()));
        }
        parts.forEach(part -> report(node, part, certain, planned));
    }

    private void report(String node, ModuleWork plan, Set<ResourceId> certain, List<NodeRecord.Planned> planned) {
        String module = plan.module();
        for (PlannedResource resource : plan.resources()) {
            ShownChanges.Forms step = shown.of(module, resource);
            PlanRow row = step.row();
            planned.add(new NodeRecord.Planned(
                    module, resource.id().toString(), row.place(), step.recorded(), row.title()));
            rows.add(row);
            byId.put(resource.id(), Step.of(resource));

            context.listener()
                    .on(new RunEvent.ResourcePlanned(
                            node,
                            module,
                            resource.id(),
                            resource.place(),
                            step.reported(),
                            row.operations(),
                            resource.undecided(),
                            row.title()));
        }
        List<PlannedHandler> due = plan.due(certain);
        due.forEach(handler -> report(node, handler, false));
        plan.handlers().stream()
                .filter(handler -> !handler.isDue(certain))
                .filter(handler -> due.stream().noneMatch(other -> other.covers(handler)))
                .forEach(handler -> report(node, handler, true));
    }

    private void report(String node, PlannedHandler planned, boolean undecided) {
        HandlerRef handler = planned.handler();
        if (!context.settings().handlersLater()) {
            StepSummary step = StepSummaries.of(
                    planned, !undecided, planned.notifiedBy().stream().flatMap(id -> Stream.ofNullable(byId.get(id))));
            rows.add(PlanRow.of(
                    handlers.isIdle(handler)
                            ? step.with(StepInfo.Certainty.RECHECKED, null).with(StepInfo.Outcome.NOT_NEEDED)
                            : step));
        }
        context.listener()
                .on(
                        context.settings().handlersLater()
                                ? new RunEvent.Notice(
                                        node, Messages.text("PlanReporter.staysPending", handler), NoticeCode.PENDING)
                                : new RunEvent.HandlerPlanned(node, handler.module(), handler.name(), undecided));
    }

    private void notice(Node node, NoticeCode code, String message) {
        context.listener().on(new RunEvent.Notice(node.name(), message, code));
    }
}
