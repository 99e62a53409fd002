package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Run;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.internal.event.EndedRun;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.stored.StoredPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Joins a reviewed plan with the selection and the settings of the program that applies it. */
public record PlannedRun(SavedPlan plan) {

    private static final String SET = "set";

    /** The selection as a plan stores it. The values of overrides can be secret, and the changes bind their effect. */
    public static Map<String, Object> stored(Run run) {
        Map<String, Object> stored = selection(run);
        if (!run.overrides().isEmpty()) {
            stored.put(StoredPlan.OVERRIDDEN, pathsOf(run));
        }
        return stored;
    }

    private static Map<String, Object> selection(Run run) {
        Map<String, Object> selection = new LinkedHashMap<>(RunJson.of(run));
        selection.remove(SET);
        return selection;
    }

    public static List<String> pathsOf(Run run) {
        return run.overrides().stream()
                .map(set -> set.split("=", 2)[0])
                .distinct()
                .sorted()
                .toList();
    }

    /** The planned nodes, with what a plan cannot store: the overrides, condition and phases of {@code given}. */
    public Run run(Run given) {
        Run run = plan.applied();
        if (!selection(given).equals(selection(plan.selected()))
                && !selection(given).equals(selection(run))) {
            throw Rejections.of(
                    ProblemCode.PLAN_CHANGED,
                    Messages.text("PlannedRun.otherRun", selection(plan.selected()), selection(given)),
                    Messages.text("PlannedRun.otherRunHint"));
        }
        for (String assignment : given.overrides()) {
            run = run.set(assignment);
        }
        run = given.where() == null ? run : run.where(given.where());
        return given.phases().isEmpty() ? run : run.phases(given.phases());
    }

    /** The plan's options replace defaults. An option that the program has set stays, so that a difference is refused. */
    public RunSetup settings(RunSetup given) {
        RunSetup planned = RunSetup.of(plan.settings(given));
        return (given.modules().isEmpty() ? planned : planned.withModules(given.modules()))
                .withForce(planned.force() || given.force())
                .withPrune(planned.prune() || given.prune())
                .withHandlersLater(planned.handlersLater() || given.handlersLater());
    }

    /** Adds the nodes that the plan leaves out. */
    public RunResult whole(RunResult result) {
        Map<String, NodeResult> nodes = new LinkedHashMap<>(result.nodes());
        Map<String, RunResult.Failure> failures = new LinkedHashMap<>(result.failures());
        if (result.interrupted() && nodes.isEmpty()) {
            StoredPlan.of(plan).nodes().forEach(node -> nodes.put(node.name(), NodeResult.NOT_REACHED));
        }
        plan.failures().forEach((node, failure) -> {
            nodes.put(node, NodeResult.NOT_REACHED);
            failures.put(
                    node,
                    new EndedRun.Failed(
                            Messages.text("RunEngine.notInPlan", node, failure.message()), FailureCode.NOT_PLANNED));
        });
        return new EndedRun(result.run(), nodes, result.interrupted(), result.problems(), failures, result.changed());
    }
}
