package dev.suil.internal.types.base;

import dev.suil.resource.Change;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Plans a resource that consists of several others, one after the other. Use an instance only once. */
public final class Parts {

    private final List<Change> changes = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final Map<Fact<?, ?>, Object> predicted = new HashMap<>();
    private final List<String> risks = new ArrayList<>();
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
        return add(label, part.plan(facts, force));
    }

    public Parts add(String label, Plan plan) {
        for (Change change : plan.changes()) {
            String what = label.isEmpty() ? change.what() : label + " " + change.what();
            changes.add(
                    change instanceof Change.Content content
                            ? new Change.Content(what, content.from(), content.to())
                            : new Change.Attribute(
                                    what, ((Change.Attribute) change).from(), ((Change.Attribute) change).to()));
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
    public Parts step(boolean differs, Change change, Operation operation, Map<? extends Fact<?, ?>, ?> then) {
        if (differs) {
            changes.add(change);
        }
        if (differs || force) {
            operations.add(operation);
            predicted.putAll(then);
        }
        return this;
    }

    public Plan plan() {
        return operations.isEmpty() ? Plan.nothing() : new Plan(changes, operations, predicted, false, risks);
    }
}
