package dev.suil.internal.plan.show;

import dev.suil.Node;
import dev.suil.internal.module.declare.Handlers;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.warn.NodeRisks;
import dev.suil.internal.prune.RemovalOrder;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepSummary;
import dev.suil.plan.Step;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node's plan as its readers see it. A dry run, an apply, a saved plan, a record and {@code OpenWorkspace.plan} all
 * start from here, so they have the same rows and masks.
 *
 * @param parts in the order of a report
 * @param risks those that belong to no step come first
 */
public record ShownPlan(List<Part> parts, List<Risk> risks, List<PlannedLeftover> leftovers, PlanSummary summary) {

    public static final ShownPlan NOTHING = new ShownPlan(List.of(), List.of(), List.of(), PlanSummary.NONE);

    /** The steps of a module, up to a place where its handlers run. */
    public record Part(String module, List<Change> resources, List<Handler> handlers) {}

    /**
     * The row of a resource.
     *
     * @param id not masked, so no reader gets it. It tells apart two resources whose masked names are equal
     * @param recorded its changes with the shorter diffs of a record
     * @param notifies the handlers that follow it
     */
    public record Change(ResourceId id, PlanRow row, List<ChangeRow> recorded, List<String> notifies) {}

    /**
     * The row of a handler.
     *
     * @param undecided whether it is needed only if an undecided resource is changed
     * @param operation the summary of what it runs
     */
    public record Handler(
            HandlerRef handler,
            PlanRow row,
            boolean undecided,
            String operation,
            List<String> notifiedBy,
            boolean pending) {}

    /** @param module in brackets for a risk that belongs to no module */
    public record Risk(String module, String text) {
        @Override
        public String toString() {
            return module + ": " + text;
        }
    }

    /**
     * @param plan that of {@code planned}, or a copy in which more is undecided
     * @param handlersLater whether the handlers stay pending, so that they are no steps
     */
    public static ShownPlan of(
            SafeText safe,
            PlanScope scope,
            DeclaredNode declared,
            NodePlanner.Result planned,
            NodeWork plan,
            boolean allDiffs,
            boolean handlersLater) {
        Probe probe = declared.probe();
        safe.maskIds(plan.leftovers().stream().map(PlannedLeftover::name));
        StepRows rows = new StepRows(safe, probe, planned.desired(), plan, planned.due(), planned.facts(), allDiffs);
        ShownPlan steps = of(
                safe,
                rows,
                plan,
                inOrder(plan, declared.node(), scope),
                new Handlers(planned.desired()),
                handlersLater);
        List<Risk> general = new ArrayList<>();
        new NodeRisks(scope, declared, planned).forEach((label, text) -> general.add(new Risk(label, safe.of(text))));
        return new ShownPlan(
                steps.parts,
                Stream.concat(general.stream(), steps.risks.stream()).toList(),
                safe.all(plan.leftovers()),
                new PlanSummary(
                                List.of(),
                                general.stream().map(Risk::text).toList(),
                                safe.all(
                                        planned.leftovers().noted(probe.memory().secrets())),
                                null,
                                null,
                                safe.all(PlannedFolders.of(planned, probe.ledger())),
                                null)
                        .with(steps.summary.shownRows()));
    }

    /** Only the steps of {@code plan} and their risks, for those that an apply finds later. */
    public static ShownPlan ofSteps(SafeText safe, StepRows rows, NodeWork plan, boolean handlersLater) {
        return of(safe, rows, plan, plan.modules(), new Handlers(List.of()), handlersLater);
    }

    /** The first removals, then each module of the node with all its parts, then the last removals. */
    private static List<ModuleWork> inOrder(NodeWork plan, Node node, PlanScope scope) {
        Map<String, List<ModuleWork>> byModule =
                plan.modules().stream().collect(Collectors.groupingBy(ModuleWork::module));
        List<String> names = new ArrayList<>(List.of(RemovalOrder.FIRST));
        node.moduleNames().stream().filter(scope.declarer()::isTouched).forEach(names::add);
        names.add(RemovalOrder.LAST);
        return names.stream()
                .flatMap(name -> byModule.getOrDefault(name, List.of()).stream())
                .toList();
    }

    private static ShownPlan of(
            SafeText safe,
            StepRows rows,
            NodeWork plan,
            List<ModuleWork> order,
            Handlers known,
            boolean handlersLater) {
        Set<ResourceId> certain = plan.certain();
        Map<ResourceId, PlannedResource> byId = new HashMap<>();
        List<Part> parts = new ArrayList<>();
        List<PlanRow> all = new ArrayList<>();
        for (ModuleWork part : order) {
            part.resources().forEach(step -> byId.put(step.id(), step));
            List<Change> resources = part.resources().stream()
                    .map(step -> rows.of(part.module(), step))
                    .toList();
            List<Handler> handlers = part.mayRun(certain).stream()
                    .map(handler -> safe.all(handler(handler, handler.isDue(certain), byId, known)))
                    .toList();
            parts.add(new Part(part.module(), resources, handlers));
            resources.forEach(one -> all.add(one.row()));
            handlers.stream().filter(any -> !handlersLater).forEach(one -> all.add(one.row()));
        }
        List<Risk> risks = plan.modules().stream()
                .flatMap(part -> Stream.concat(
                                part.resources().stream().flatMap(step -> step.risks().stream()),
                                part.handlers().stream()
                                        .filter(any -> !handlersLater)
                                        .flatMap(one -> StepSummaries.risks(
                                                one.handler().name())))
                        .map(risk -> new Risk(part.module(), safe.of(risk.toString())))
                        .distinct())
                .toList();
        return new ShownPlan(List.copyOf(parts), risks, List.of(), PlanSummary.of(all));
    }

    private static Handler handler(
            PlannedHandler planned, boolean certain, Map<ResourceId, PlannedResource> steps, Handlers known) {
        StepSummary step = StepSummaries.of(
                planned, certain, planned.notifiedBy().stream().flatMap(id -> Stream.ofNullable(steps.get(id))));
        return new Handler(
                planned.handler(),
                PlanRow.of(
                        known.isIdle(planned.handler())
                                ? step.with(StepSummary.Certainty.RECHECKED, null)
                                        .with(Step.Outcome.NOT_NEEDED)
                                : step),
                !certain,
                planned.operation().summary(),
                planned.notifiedBy().stream().map(String::valueOf).sorted().toList(),
                planned.pending());
    }

    /** Its steps in order: a resource under its id, and a handler under its module and name. */
    public Map<List<String>, StepSummary> steps() {
        Map<PlanRow, ResourceId> ids = new IdentityHashMap<>();
        parts.forEach(part -> part.resources().forEach(one -> ids.put(one.row(), one.id())));
        Map<List<String>, StepSummary> steps = new LinkedHashMap<>();
        for (PlanRow row : summary.shownRows()) {
            ResourceId id = ids.get(row);
            steps.put(
                    id == null ? List.of(row.step().module(), row.step().name()) : List.of(id.toString()), row.step());
        }
        return steps;
    }

    /** The risks as files store them. */
    public List<String> riskTexts() {
        return risks.stream().map(Risk::toString).toList();
    }
}
