package dev.suil.internal.plan;

import dev.suil.internal.step.Disclosure;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedChange;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.Step;
import dev.suil.internal.step.Titles;
import dev.suil.internal.step.WholeContent;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Change;
import dev.suil.resource.Operation;
import org.jspecify.annotations.Nullable;

/** Formats a plan for the user and for golden files. */
public final class PlanText {

    private PlanText() {}

    /** @param marked whether to show titles, and which resources are undecided. The golden files of module tests do not */
    public static String of(NodeWork plan, boolean marked) {
        StringBuilder text = new StringBuilder();
        for (ModuleWork module : plan.modules()) {
            for (PlannedResource resource : module.resources()) {
                String name = Titles.beside(
                        resource.id(), marked ? resource.declared().title() : null);
                text.append(marked && resource.undecided() ? Messages.text("PlanText.undecided", name) : name)
                        .append('\n');
                Step.of(resource)
                        .changes()
                        .forEach(change ->
                                add(text, new PlannedChange(change.view(), change.secret()), change.disclosure()));
                resource.operations().forEach(operation -> add(text, operation));
            }
            for (PlannedHandler handler : module.handlers()) {
                text.append("handler ").append(handler.handler()).append('\n');
                add(text, handler.operation());
            }
        }
        plan.problems()
                .forEach(problem -> text.append(problem.place() == null ? "" : problem.place() + ": ")
                        .append(problem.message())
                        .append('\n'));
        if (text.isEmpty()) {
            text.append(Messages.text("PlanText.nothingToDo")).append('\n');
        }
        plan.leftovers()
                .forEach(one -> text.append(Messages.text(
                                "PlanText.leftover",
                                one.name(),
                                one.fate(),
                                one.reason() == null ? "" : ": " + one.reason()))
                        .append('\n'));
        plan.notes().forEach(note -> text.append(note).append('\n'));
        return text.toString();
    }

    private static void add(StringBuilder text, Operation operation) {
        text.append("    > ").append(operation.summary()).append('\n');
    }

    private static void add(StringBuilder text, PlannedChange planned, Disclosure disclosure) {
        if (planned.secret()) {
            text.append("    ").append(planned).append('\n');
        } else if (planned.change() instanceof WholeContent content) {
            text.append("    ").append(content.what()).append(":\n");
            ContentDiff.cut(PrivateDiff.of(ContentDiff.whole(content), disclosure))
                    .lines()
                    .forEach(
                            line -> text.append(("    " + line).stripTrailing()).append('\n'));
        } else if (planned.change() instanceof Change.Attribute attribute) {
            text.append("    ")
                    .append(attribute.what())
                    .append(": ")
                    .append(side(attribute.from()))
                    .append(" -> ")
                    .append(side(attribute.to()))
                    .append('\n');
        }
    }

    private static String side(@Nullable String value) {
        return value == null ? "nothing" : value.isEmpty() ? "''" : value;
    }
}
