package dev.suil.ssh.internal.engine.consent;

import dev.suil.Node;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.show.ShownPlan;
import dev.suil.internal.prune.RemovalOrder;
import dev.suil.internal.resolve.NodeCommand;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.inspect.Inspection;
import dev.suil.ssh.internal.event.Events;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Sends the events of a node's plan. */
record PlanReporter(RunContext context, String node) {

    /** @param changes whether the run has anything to send, so that the commands of the phase run */
    void report(Inspection found, NodePlanner.Result result, ShownPlan plan, boolean changes, boolean afterPending) {
        ResolvedRun run = ResolvedRun.of(context.directory());
        run.before(found.node()).filter(command -> changes).ifPresent(command -> report("before", command));
        risks(plan);
        plan.leftovers().forEach(leftover -> send(new Events.LeftoverFound(node, leftover)));
        result.leftovers()
                .foreign()
                .forEach((workspace, count) -> notice(
                        NoticeCode.OTHER_WORKSPACE, Messages.text("PlanReporter.otherWorkspace", workspace, count)));
        found.changedCode().stream()
                .sorted()
                .forEach(module -> notice(NoticeCode.CODE_CHANGED, Messages.text("PlanReporter.codeChanged", module)));
        Map<String, List<ShownPlan.Part>> parts =
                plan.parts().stream().collect(Collectors.groupingBy(ShownPlan.Part::module));
        parts.getOrDefault(RemovalOrder.FIRST, List.of()).forEach(this::report);
        for (String module : found.node().moduleNames()) {
            List<ShownPlan.Part> own = parts.getOrDefault(module, List.of());
            if (context.declarer().isTouched(module) && (!own.isEmpty() || !run.isSharedData(found.node(), module))) {
                if (own.stream()
                        .allMatch(part ->
                                part.resources().isEmpty() && part.handlers().isEmpty())) {
                    send(new Events.ModuleUnchanged(node, module, own.isEmpty()));
                }
                own.forEach(this::report);
            }
        }
        parts.getOrDefault(RemovalOrder.LAST, List.of()).forEach(this::report);
        run.after(found.node())
                .filter(command -> changes || afterPending)
                .ifPresent(command -> report("after", command));
        end(plan);
    }

    /** Reports only risks, resources and handlers. */
    void steps(ShownPlan plan) {
        risks(plan);
        plan.parts().forEach(this::report);
        end(plan);
    }

    private void risks(ShownPlan plan) {
        plan.risks().forEach(risk -> send(new Events.RiskPlanned(node, risk.module(), risk.text())));
    }

    private void end(ShownPlan plan) {
        if (!plan.summary().steps().isEmpty()
                || !plan.risks().isEmpty()
                || !plan.leftovers().isEmpty()) {
            send(new Events.StepsPlanned(node, plan.summary()));
        }
    }

    private void report(String when, NodeCommand command) {
        send(new Events.CommandPlanned(
                node, when, command.on().stream().map(Node::name).toList(), command.command()));
    }

    private void report(ShownPlan.Part part) {
        part.resources().forEach(one -> send(new Events.ResourcePlanned(node, part.module(), one.row())));
        for (ShownPlan.Handler one : part.handlers()) {
            HandlerRef handler = one.handler();
            if (context.settings().handlersLater()) {
                notice(NoticeCode.PENDING, Messages.text("PlanReporter.staysPending", handler));
            } else {
                send(new Events.HandlerPlanned(node, handler.module(), handler.name(), one.undecided()));
            }
        }
    }

    private void notice(NoticeCode code, String message) {
        send(new Events.Notice(node, message, code));
    }

    private void send(RunEvent event) {
        context.listener().on(event);
    }
}
