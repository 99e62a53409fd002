package dev.suil.ssh.internal.report;

import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.support.text.Messages;
import dev.suil.plan.Step;
import dev.suil.resource.Bytes;
import dev.suil.ssh.internal.report.ChangeReport.Block;
import dev.suil.ssh.internal.stored.StoredNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Arranges the plans of an apply's nodes, one at a time. What an earlier node has shown is only counted. */
final class RepeatedPlans {

    private final Layout layout;

    /** The first node with each step and with each plan, by digest: a fleet's diffs need not stay in memory. */
    private final Map<String, String> first = new HashMap<>();

    RepeatedPlans(Layout layout) {
        this.layout = layout;
    }

    /** The earlier node that has the same plan. */
    Optional<String> sameAs(StoredNode node, List<ReportedStep> steps) {
        return node.isEmpty()
                ? Optional.empty()
                : earlier(
                        () -> List.of(
                                steps.stream().map(ReportedStep::identity).toList(), node.risks(), node.leftovers()),
                        node);
    }

    /** Its blocks, without the leftovers that ask for nothing. */
    List<Block> of(StoredNode node, PlanSummary summary, List<ReportedStep> steps) {
        List<String> nodes = List.of(node.name());

        ReportBlocks blocks = new ReportBlocks(layout);
        blocks.dangers(node.name(), summary, steps, node.leftovers());
        Map<String, List<ReportedStep>> known = new LinkedHashMap<>();
        List<ReportedStep> own = new ArrayList<>();
        for (ReportedStep step : steps) {
            Optional<String> other = earlier(step::identity, node)
                    .filter(any -> !step.removes()
                            && !step.isIdle()
                            && (!step.is(StepRole.HANDLER)
                                    || !step.module().isEmpty()
                                            && own.stream()
                                                    .noneMatch(
                                                            one -> one.module().equals(step.module()))));
            other.map(name -> known.computeIfAbsent(name, any -> new ArrayList<>()))
                    .orElse(own)
                    .add(step);
        }
        known.forEach((other, same) -> {
            List<String> modules =
                    same.stream().map(ReportedStep::module).distinct().toList();
            String what = same.size() == 1
                    ? same.get(0).subject()
                    : Messages.text(
                            "PlanStream.inModules", Messages.count(same.size(), "step"), String.join(", ", modules));
            blocks.step(nodes, ReportedStep.sentence(Step.Kind.NONE, Messages.text("PlanStream.asOn", other, what)));
        });
        own.forEach(step -> blocks.step(nodes, step));
        return blocks.list().stream()
                .map(block ->
                        block.kind().isDanger() && block.groups().get(0).rows().size() > 1
                                ? earlier(() -> List.of(block.kind(), block.groups()), node)
                                        .map(other -> new Block(
                                                block.kind(),
                                                block.heading() + ":",
                                                Messages.text("RepeatedPlans.asOn", other),
                                                nodes,
                                                "",
                                                List.of()))
                                        .orElse(block)
                                : block)
                .toList();
    }

    private Optional<String> earlier(Supplier<List<?>> identity, StoredNode node) {
        if (layout.verbose() || layout.groups().keySet().equals(Set.of(node.name()))) {
            return Optional.empty();
        }
        return Optional.of(first.computeIfAbsent(
                        Bytes.of(identity.get().toString()).sha256(), any -> node.name()))
                .filter(other -> !other.equals(node.name()));
    }
}
