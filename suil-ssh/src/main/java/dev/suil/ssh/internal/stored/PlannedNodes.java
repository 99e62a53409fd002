package dev.suil.ssh.internal.stored;

import dev.suil.internal.step.PlanSummary;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.SavedPlan;
import java.util.AbstractList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The nodes of a saved plan, with the stored form of their steps. */
public final class PlannedNodes extends AbstractList<PlannedNode> {

    /** The key of the steps in a plan's file. */
    public static final String KEY = "steps";

    private final List<PlannedNode> nodes;
    private final Map<String, PlanSummary> steps;

    public PlannedNodes(List<PlannedNode> nodes, Map<String, PlanSummary> steps) {
        this.nodes = List.copyOf(nodes);
        this.steps = Collections.unmodifiableMap(new LinkedHashMap<>(steps));
    }

    /** By node. Empty for a plan that a program has put together. */
    public static Map<String, PlanSummary> steps(SavedPlan plan) {
        return plan.nodes() instanceof PlannedNodes own ? own.steps : Map.of();
    }

    @Override
    public PlannedNode get(int index) {
        return nodes.get(index);
    }

    @Override
    public int size() {
        return nodes.size();
    }
}
