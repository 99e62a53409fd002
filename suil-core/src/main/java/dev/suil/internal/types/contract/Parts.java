package dev.suil.internal.types.contract;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Plans a resource that consists of several others, one after the other. Use an instance only once. */
public final class Parts {

    private final List<StepChange> changes = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final Map<Fact<?, ?>, Object> predicted = new HashMap<>();
    private final List<Message> risks = new ArrayList<>();
    private final boolean force;
    private Facts facts;

    public Parts(Facts facts, boolean force) {
        this.facts = facts;
        this.force = force;
    }

    public static Set<Fact<?, ?>> reads(List<? extends Resource> parts) {
        Set<Fact<?, ?>> reads = new HashSet<>();
        parts.forEach(part -> reads.addAll(part.reads()));
        return reads;
    }

    /** Plans {@code part}. The names of its changes start with {@code label}. */
    public Parts add(String label, Resource part) {
        return add(label, BuiltInResource.workOf(part, facts, force));
    }

    public Parts add(String label, Work plan) {
        for (StepChange change : plan.changes()) {
            changes.add(label.isEmpty() ? change : change.named(Message.join(label, " ", change.what())));
        }
        operations.addAll(plan.operations());
        risks.addAll(plan.risks());
        predicted.putAll(plan.predicted());
        facts = facts.with(plan.predicted());
        return this;
    }

    /**
     * Adds an operation if there is a difference or the run is forced. Adds {@code change} only if there is a
     * difference.
     */
    public Parts step(boolean differs, StepChange change, Operation operation, Map<? extends Fact<?, ?>, ?> then) {
        if (differs) {
            changes.add(change);
        }
        if (differs || force) {
            operations.add(operation);
            predicted.putAll(then);
        }
        return this;
    }

    public Work plan() {
        return operations.isEmpty() ? Work.nothing() : new Work(changes, operations, predicted, false, risks);
    }
}
