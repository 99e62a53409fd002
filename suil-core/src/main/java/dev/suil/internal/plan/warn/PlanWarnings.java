package dev.suil.internal.plan.warn;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.internal.module.ModuleSupport;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.JoinedLines;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.order.HandlerOrder;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.eval.JoinedLine;
import dev.suil.internal.types.contract.Warns;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects all warnings about a node and its plan, for runs and for {@code OpenWorkspace.plan}. */
public final class PlanWarnings {

    /** What a warning is about. A run sends it with the notice code of the same name. */
    public enum Kind {
        WORKSPACE,
        NOT_IN_FORCE,
        MAY_FAIL,
        OPTIONAL_FAILED,
        HANDLER_DROPPED,
        NOT_CHECKED,
        STATE_DAMAGED,
        APPLY_UNDONE
    }

    /** @param problem the same as a problem, for the API */
    public record Warning(Kind kind, String text, Problem problem) {

        static Warning of(Problem problem) {
            return new Warning(Kind.WORKSPACE, problem.toString(), problem);
        }

        public static Warning of(Kind kind, String text) {
            String prefix = Messages.text("PlanText.warning", "");
            String message = text.startsWith(prefix) ? text.substring(prefix.length()) : text;
            return new Warning(kind, text, Problem.of(ProblemCode.MODULE_RESOURCE, null, message));
        }
    }

    private PlanWarnings() {}

    /** The warnings about what the host remembers. */
    public static List<Warning> ofState(Probe probe) {
        List<Warning> warnings = new ArrayList<>();
        if (probe.damage() != null) {
            warnings.add(Warning.of(Kind.STATE_DAMAGED, probe.damage()));
        }
        if (probe.undone() != null) {
            String when = probe.undone().replaceFirst("\n", ", except:\n").replace("\n", "\n  ");
            warnings.add(Warning.of(Kind.APPLY_UNDONE, Messages.text("PlanWarnings.lastApplyUndone", when)));
        }
        return warnings;
    }

    /** The modules that do not support the host's OS. A run begins with the warnings for the OS of {@code listed}. */
    public static List<Warning> ofOs(Node listed, DeclaredNode declared, Declarer declarer) {
        OsFacts os = declared.probe().os();
        return os.equals(listed.os().orElse(null))
                ? List.of()
                : ModuleSupport.of(declared.node(), os, declarer.touched(declared.node())).warnings().stream()
                        .map(Warning::of)
                        .toList();
    }

    /** @param work what an apply would send */
    public static List<Warning> of(PlanScope scope, Node node, NodePlanner.Result planned, NodeWork work) {
        List<Desired> desired = planned.desired();
        List<Warning> warnings = new ArrayList<>();
        BiConsumer<Kind, Stream<String>> add =
                (kind, texts) -> texts.forEach(text -> warnings.add(Warning.of(kind, text)));
        new HandlerOrder(desired).warnings().forEach(problem -> warnings.add(Warning.of(problem)));
        add.accept(Kind.NOT_IN_FORCE, notInForce(desired, planned.facts()).stream());
        add.accept(Kind.NOT_IN_FORCE, planned.withoutEffect().stream());

        JoinedLines.brought(desired, planned.due())
                .filter(line -> !line.isCommentedOut())
                .map(JoinedLine::problem)
                .distinct()
                .forEach(problem -> warnings.add(Warning.of(problem)));
        add.accept(Kind.MAY_FAIL, work.notes().stream());
        for (Problem problem : planned.plan().warnings()) {
            warnings.add(new Warning(Kind.OPTIONAL_FAILED, Messages.text("Applier.optionalFailed", problem), problem));
        }
        add.accept(
                Kind.HANDLER_DROPPED,
                planned.plan().forgotten().stream()
                        .map(handler -> Messages.text("PlanWarnings.undeclaredHandler", handler, handler.module())));
        add.accept(Kind.NOT_CHECKED, notChecked(scope, node, planned));
        return warnings;
    }

    /** The modules that the run leaves out although the plan affects them, such as a health check. */
    private static Stream<String> notChecked(PlanScope scope, Node node, NodePlanner.Result planned) {
        Set<String> affected = AffectedModules.of(node, planned.due());
        return planned.desired().stream()
                .filter(module -> !scope.declarer().isTouched(module.module())
                        && !scope.directory().run().skipped().contains(module.module())
                        && affected.contains(module.module())
                        && !module.resources().isEmpty())
                .map(module -> Messages.text("PlanWarnings.notChecked", module.module()));
    }

    /** Why declared resources are not in force, or will not stay so. */
    private static List<String> notInForce(List<Desired> desired, Facts facts) {
        List<String> warnings = new ArrayList<>();
        // A resource warns of what it has beyond the data. That is wrong while the run removes it.
        Set<String> losing = desired.stream()
                .flatMap(module -> module.resources().stream())
                .filter(Removing::is)
                .map(item -> ((Removing) item.applied()).entry().resource())
                .collect(Collectors.toSet());
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {

                if (module.touched()
                        && !losing.contains(item.id().toString())
                        && item.declared().resource() instanceof Warns resource
                        && item.applied() instanceof Warns applied) {
                    Stream.concat(resource.warnings(facts).stream(), applied.warningsOfSecrets().stream())
                            .forEach(text -> warnings.add(Messages.text("PlanWarnings.warning", item.id(), text)));
                }
            }
        }
        return warnings.stream().distinct().toList();
    }
}
