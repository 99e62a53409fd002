package dev.suil.internal.step;

import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.support.text.Message;
import dev.suil.resource.Fact;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceId;
import java.util.AbstractList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a node's plan does to one resource. {@link PlannedResource} is its public view, and describes its parts. A plan
 * holds the views, and {@link #of} leads back from each.
 *
 * @param recheckedAfter if the resource is right now, the step after which it is read again; otherwise null
 */
public record Step(
        DeclaredResource declared,
        List<StepChange> changes,
        List<Operation> operations,
        @Nullable ResourceId with,
        List<HandlerRef> notifies,
        boolean undecided,
        Set<Fact<?, ?>> unsettles,
        List<Message> risks,
        List<AccessChange> access,
        @Nullable ResourceId recheckedAfter) {
    /** The type of the resources that prune. */
    public static final String LEFTOVER = "leftover";

    /** The changes of a view. They hold the step, because the public record does not. */
    public static final class Changes extends AbstractList<PlannedChange> {
        private final Step step;
        private final Lazy<List<PlannedChange>> views;

        private Changes(Step step) {
            this.step = step;
            this.views = new Lazy<>(() -> step.changes.stream()
                    .map(change -> new PlannedChange(change.view(), change.secret()))
                    .toList());
        }

        @Override
        public PlannedChange get(int index) {
            return views.get().get(index);
        }

        @Override
        public int size() {
            return step.changes.size();
        }
    }

    /** The step behind a view; for one that a program has made, a step with its text. */
    public static Step of(PlannedResource view) {
        return view.changes() instanceof Changes own
                ? own.step
                : new Step(
                        view.declared(),
                        view.changes().stream()
                                .map(one -> StepChange.of(one.change()).withSecret(one.secret()))
                                .toList(),
                        view.operations(),
                        view.with(),
                        view.notifies(),
                        view.undecided(),
                        view.unsettles(),
                        view.risks().stream().map(Message::from).toList(),
                        List.of(),
                        null);
    }

    public PlannedResource view() {
        return new PlannedResource(
                declared,
                new Changes(this),
                operations,
                with,
                notifies,
                undecided,
                unsettles,
                risks.stream().map(Message::toString).toList());
    }

    public ResourceId id() {
        return declared.resource().id();
    }

    public boolean changes(StepChange.Aspect aspect) {
        return changes.stream().anyMatch(change -> change.aspect() == aspect);
    }

    /** @param first the earlier resource whose last operation does the work of this one; null for none */
    public Step withOperations(List<Operation> others, @Nullable ResourceId first) {
        return new Step(
                declared, changes, others, first, notifies, undecided, unsettles, risks, access, recheckedAfter);
    }

    public Step withChanges(List<StepChange> others) {
        return new Step(
                declared, others, operations, with, notifies, undecided, unsettles, risks, access, recheckedAfter);
    }

    public Step withRisks(List<Message> more) {
        List<Message> all = Stream.concat(risks.stream(), more.stream()).toList();
        return new Step(
                declared, changes, operations, with, notifies, undecided, unsettles, all, access, recheckedAfter);
    }

    public Step asUndecided() {
        return new Step(declared, changes, operations, with, notifies, true, unsettles, risks, access, recheckedAfter);
    }
}
