package dev.suil.internal.plan;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.remark.Assertion;
import dev.suil.internal.types.remark.Remark;
import dev.suil.internal.types.remark.Risk;
import dev.suil.internal.types.system.MountResource;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Evaluates the assertions and risks that modules declare. */
public final class Remarks {

    private Remarks() {}

    /**
     * An assertion with its result.
     *
     * @param key its name in the host's state
     * @param obstacles what is in the way; empty if it holds
     * @param ofAccess what it has found wrong with the access to the host, whoever has caused it
     */
    public record Verdict(
            String module, DeclaredResource declared, String key, List<String> obstacles, List<String> ofAccess) {}

    /** Whether {@code item} has nothing on the host, because it is an assertion or a risk. */
    public static boolean isRemark(Desired.Item item) {
        return item.applied() instanceof Remark;
    }

    /** The verdicts on the assertions of all modules. Those of modules that are not touched have no obstacles. */
    public static List<Verdict> verdicts(List<Desired> desired, Facts facts) {
        List<Verdict> verdicts = new ArrayList<>();
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {
                if (item.declared().resource() instanceof Assertion assertion) {
                    List<String> obstacles = module.touched() ? assertion.findings(facts) : List.of();
                    verdicts.add(new Verdict(
                            module.module(),
                            item.declared(),
                            assertion.key(),
                            obstacles,
                            module.touched() ? assertion.ofAccess(facts) : List.of()));
                }
            }
        }
        return verdicts;
    }

    /** What the risks of the modules that {@code plan} changes ask. Plan again once these facts are read. */
    public static Set<Fact<?, ?>> riskReads(List<Desired> desired, NodeWork plan) {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        for (Risk risk : ofChangedModules(desired, plan)) {
            if (risk.question() != null) {
                reads.add(risk.question().fact());
            }
        }
        return reads;
    }

    /** The risks of {@code plan} that only a saved plan may take. */
    public static List<String> needingReview(List<Desired> desired, NodeWork plan, Facts facts) {
        return Stream.concat(
                        ofChangedModules(desired, plan).stream()
                                .filter(risk -> Boolean.TRUE.equals(risk.needsReview()))
                                .flatMap(risk -> risk.findings(facts).stream()),
                        plan.resources().stream()
                                .flatMap(step -> step.risks().stream())
                                .filter(MountResource::needsReview)
                                .map(Message::toString))
                .toList();
    }

    /** The reasons that modules give against their own changes in {@code plan}. */
    public static List<Problem> refusals(List<Desired> desired, NodeWork plan, Facts facts) {
        List<Problem> problems = new ArrayList<>();
        for (DeclaredResource item : itemsOfChangedModules(desired, plan)) {
            if (item.resource() instanceof Risk risk && !risk.refusals(facts).isEmpty()) {
                problems.add(Problem.of(ProblemCode.MODULE_RESOURCE, item.place(), risk.text())
                        .withHint(String.join("\n", risk.refusals(facts))));
            }
        }
        return problems;
    }

    private static List<Risk> ofChangedModules(List<Desired> desired, NodeWork plan) {
        return itemsOfChangedModules(desired, plan).stream()
                .map(DeclaredResource::resource)
                .filter(Risk.class::isInstance)
                .map(Risk.class::cast)
                .toList();
    }

    private static List<DeclaredResource> itemsOfChangedModules(List<Desired> desired, NodeWork plan) {
        return desired.stream()
                .filter(module -> plan.modules().stream()
                        .anyMatch(part -> part.module().equals(module.module())
                                && !part.resources().isEmpty()))
                .flatMap(module -> module.resources().stream())
                .map(Desired.Item::declared)
                .toList();
    }

    public static List<Message> risks(Desired module, Facts facts) {
        List<Message> risks = new ArrayList<>();
        for (Desired.Item item : module.resources()) {
            if (item.declared().resource() instanceof Risk risk) {
                risk.findings(facts).forEach(text -> risks.add(Message.from(text)));
            }
        }
        return risks;
    }
}
