package dev.suil.internal.plan.show;

import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ContentChange;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Titles;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.resource.Operation;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats a plan as plain text, for a program and for the golden files of module tests. */
public final class PlanText {

    private final StringBuilder text = new StringBuilder();

    private PlanText() {}

    static String of(ShownPlan plan, List<Problem> problems, Collection<String> remarks) {
        PlanText out = new PlanText();
        for (ShownPlan.Part part : plan.parts()) {
            for (ShownPlan.Change resource : part.resources()) {
                PlanRow row = resource.row();
                String name = Titles.beside(row.step().resource(), row.title());
                out.step(
                        row.undecided() ? Messages.text("PlanText.undecided", name) : name,
                        row.changes(),
                        row.operations());
            }
            part.handlers().forEach(one -> out.step("handler " + one.handler(), List.of(), List.of(one.operation())));
        }
        return out.end(problems, plan.leftovers(), remarks);
    }

    /**
     * The text of a golden file. It hides secrets, but no unencrypted value: a test has only made-up data, and must
     * notice each change of it.
     */
    public static String golden(NodeWork plan) {
        PlanText out = new PlanText();
        for (ModuleWork module : plan.modules()) {
            for (PlannedResource step : module.resources()) {
                out.step(
                        step.id().toString(),
                        step.changes().stream().map(PlanText::unmasked).toList(),
                        step.operations().stream().map(Operation::summary).toList());
            }
            for (PlannedHandler one : module.handlers()) {
                out.step(
                        "handler " + one.handler(),
                        List.of(),
                        List.of(one.operation().summary()));
            }
        }
        return out.end(plan.problems(), plan.leftovers(), plan.notes());
    }

    private static ChangeRow unmasked(StepChange change) {
        String what = change.what().toString();
        ContentChange content = change.content();
        return change.secret()
                ? ChangeRow.secret(what)
                : ChangeRow.of(
                        what,
                        Objects.toString(change.from(), null),
                        Objects.toString(change.to(), null),
                        content == null
                                ? null
                                : PrivateDiff.of(ContentDiff.whole(content.view()), change.disclosure()));
    }

    private void step(String name, List<ChangeRow> changes, List<String> operations) {
        text.append(name).append('\n');
        for (ChangeRow change : changes) {
            String preview = change.preview();
            String lines =
                    change.diff() == null && preview != null && preview.startsWith("@@") ? preview : change.diff();
            if (change.secret()) {
                detail(Messages.text("PlanText.secretDiffers", change.what()));
            } else if (change.diff() != null) {
                detail(change.what() + ":");
            } else {
                detail(change.what() + ": " + side(change.from()) + " -> " + side(change.to()));
            }
            if (lines != null) {
                ContentDiff.cut(lines)
                        .lines()
                        .forEach(line ->
                                text.append(("    " + line).stripTrailing()).append('\n'));
            }
        }
        operations.forEach(summary -> detail("> " + summary));
    }

    private void detail(String line) {
        text.append("    ").append(line).append('\n');
    }

    private String end(List<Problem> problems, List<PlannedLeftover> leftovers, Collection<String> remarks) {
        problems.forEach(problem -> text.append(problem.place() == null ? "" : problem.place() + ": ")
                .append(problem.message())
                .append('\n'));
        if (text.isEmpty()) {
            text.append(Messages.text("PlanText.nothingToDo")).append('\n');
        }
        Stream.concat(leftovers.stream(), remarks.stream())
                .forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }

    private static String side(@Nullable String value) {
        return value == null ? "nothing" : value.isEmpty() ? "''" : value;
    }
}
