package dev.suil.ssh.internal.node;

import dev.suil.Node;
import dev.suil.internal.plan.Desired;
import dev.suil.internal.plan.Planner;
import dev.suil.internal.plan.Remarks;
import dev.suil.internal.text.Messages;
import dev.suil.plan.ModulePlan;
import dev.suil.plan.NodePlan;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import dev.suil.resource.Retries;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunEvent.Step;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.remote.ApplyRefusedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies one node's plan, checks the result, and repeats until the node reaches its desired state. Use each instance
 * only once.
 */
final class NodeApply {

    /**
     * How many times modules may redeclare their resources in one apply. Without a limit, a module that keeps changing
     * its own facts would loop forever.
     */
    private static final int DECLARATIONS = 5;

    /** How often an assertion is asked after an apply, with a second in between. */
    private static final int TRIES = 10;

    private final RunContext context;
    private final NodeState state;
    private final Timeline timeline;
    private final FactReader factReader;
    private final Applier applier;
    private final Assertions assertions;
    /** Resources that were changed or planned before. They must not differ again. */
    private final Set<ResourceId> seen = new HashSet<>();

    /** The module of each resource that was planned, in order. */
    private final Map<ResourceId, String> planned = new LinkedHashMap<>();

    private int kept;

    private int declarations;

    /** Returns the resources that the modules declare for the node's current state. */
    interface Declaring {
        List<Desired> now() throws NodeFailure, TransportException;
    }

    /** @param applier closed by the caller */
    NodeApply(
            RunContext context,
            NodeState state,
            Timeline timeline,
            FactReader factReader,
            Applier applier,
            Assertions assertions) {
        this.context = context;
        this.state = state;
        this.timeline = timeline;
        this.factReader = factReader;
        this.applier = applier;
        this.assertions = assertions;
    }

    /**
     * Applies {@code plan}, and then any follow-up work that its changes require, such as a command that depends on the
     * age of a file, a health check, or a setting for a user that a package has created. If a changed resource differs
     * again, the node fails.
     *
     * @param changedCode the modules whose code has changed since it was last applied
     */
    NodeResult apply(NodePlan plan, Set<String> changedCode, Declaring declaring)
            throws NodeFailure, TransportException {
        NodeSteps steps = context.once().of(state.node.name());
        try {
            NodeResult result =
                    rounds(plan, changedCode, () -> steps.settle(context, state.node, declaring.now(), factReader));
            if (result != NodeResult.INTERRUPTED) {
                steps.finished(applier.givenUp(), applier.channel());
            }
            return result;
        } finally {
            steps.abandon(applier.channel());
        }
    }

    private NodeResult rounds(NodePlan plan, Set<String> changedCode, Declaring declaring)
            throws NodeFailure, TransportException {
        List<Desired> desired = state.desired;
        NodePlan due = plan;
        while (!due.isEmpty()) {
            NodePlan now = due;
            List<Desired> wanted = desired;
            int before = applier.operations().size();
            timeline.step(Step.APPLY, () -> {
                carryOut(now, wanted);
                return now;
            });
            if (context.interruption().asked()) {
                return NodeResult.INTERRUPTED;
            } else if (applier.operations().size() == before) {
                break;
            }
            List<Desired> checked = timeline.step(Step.FACTS_AGAIN, () -> readAgain(now, changedCode, declaring));
            desired = checked;
            applier.readAgain();
            Facts again = Objects.requireNonNull(state.facts);
            NodePlan left = timeline.step(Step.CHECK, () -> check(checked, again));
            due = context.settings().handlersLater() ? left.withoutHandlers() : left;
        }
        awaitAssertions(declaring);
        return applier.operations().stream()
                        .anyMatch(operation -> operation.outcome().equals("done"))
                ? NodeResult.CHANGED
                : NodeResult.UNCHANGED;
    }

    /** Declares the modules again, and rereads the facts of those that {@code applied} affects. Returns what to check. */
    private List<Desired> readAgain(NodePlan applied, Set<String> changedCode, Declaring declaring)
            throws NodeFailure, TransportException {
        Set<String> affected = new HashSet<>(changedCode);
        state.facts = factReader.again(
                () -> {
                    affected.addAll(declareAgain(declaring));
                    return reads(toCheck(applied, affected));
                },
                reads(toCheck(applied, changedCode)));
        return toCheck(applied, affected);
    }

    /** A service may need a moment after its reload, so assertions that fail are asked again. */
    private void awaitAssertions(Declaring declaring) throws NodeFailure, TransportException {
        Set<String> failing = assertions.failing();
        for (int tries = 1; !failing.isEmpty() && awaitTry(tries); tries++) {
            Set<String> modules = failing;
            state.desired = declaring.now();
            List<Desired> asked = state.desired.stream()
                    .filter(module -> modules.contains(module.module()))
                    .toList();
            state.facts = factReader.again(reads(asked), applier.channel());
            failing = assertions.failing();
        }
        try {
            assertions.afterApply();
        } catch (NodeFailure e) {
            throw wentBack(applier.checksFailed(failing, e));
        }
    }

    /** Waits before an assertion is asked again; false if the usual tries and its retries are over. */
    private boolean awaitTry(int tries) throws TransportException {
        if (tries < TRIES) {
            return Confirmation.pause();
        }
        Retries retries = Remarks.verdicts(state.desired, Objects.requireNonNull(state.facts)).stream()
                .filter(verdict -> !verdict.obstacles().isEmpty())
                .map(verdict -> verdict.declared().retries())
                .max(Comparator.comparingInt(Retries::times))
                .orElse(Retries.NONE);
        return tries - TRIES < retries.times() && context.pause(retries.delay().toSeconds(), applier.channel());
    }

    /** Brings the record up to date with what going back has done. */
    private NodeFailure wentBack(NodeFailure failure) {
        keep(new NodePlan(List.of(), Set.of(), List.of(), List.of()));
        return failure;
    }

    /** Evaluates the modules again and returns those whose declarations changed. */
    private Set<String> declareAgain(Declaring declaring) throws NodeFailure, TransportException {
        Set<String> different = new HashSet<>();
        if (declarations++ < DECLARATIONS) {
            List<List<Desired.Item>> before =
                    state.desired.stream().map(Desired::resources).toList();
            state.desired = declaring.now();
            state.desired.stream()
                    .filter(module -> !before.contains(module.resources()))
                    .forEach(module -> different.add(module.module()));
        }
        return different;
    }

    private void carryOut(NodePlan plan, List<Desired> desired) throws NodeFailure, TransportException {
        try {
            applier.apply(plan, resources -> {
                Set<Fact<?, ?>> asked = new LinkedHashSet<>();
                resources.forEach(resource -> asked.addAll(resource.reads()));
                Facts facts = factReader.again(asked, applier.channel());
                return Planner.again(
                        desired,
                        facts,
                        resources.stream().map(PlannedResource::id).collect(Collectors.toSet()));
            });
        } catch (ApplyRefusedException e) {
            throw NodeFailure.of(e);
        } finally {
            keep(plan);
        }
    }

    /** Records the parts of {@code plan} that were carried out. */
    private void keep(NodePlan plan) {
        List<NodeRecord.Operation> all = applier.operations();
        state.operations = Stream.concat(state.operations.stream(), all.subList(kept, all.size()).stream())
                .toList();
        kept = all.size();
        state.changed = applier.done().size();
        plan.modules()
                .forEach(module ->
                        module.resources().forEach(resource -> planned.putIfAbsent(resource.id(), module.module())));
        state.changedResources.clear();
        planned.forEach((resource, module) -> {
            if (applier.done().contains(resource)) {
                state.changedResources.add(module + ": " + resource);
            }
        });
        state.handlers.clear();
        state.handlers.addAll(applier.handlers());
    }

    static Set<Fact<?, ?>> reads(List<Desired> desired) {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        desired.stream().filter(Desired::touched).forEach(module -> reads.addAll(module.reads()));
        return reads;
    }

    /** Returns the modules with changes, those in {@code others}, and all that require them directly or indirectly. */
    static Set<String> affected(Node node, NodePlan plan, Set<String> others) {
        Set<String> affected = new HashSet<>(others);
        plan.modules().stream().filter(module -> !module.isEmpty()).forEach(module -> affected.add(module.module()));
        return requiring(node, affected);
    }

    /** Returns {@code modules} and all that require them directly or indirectly. */
    static Set<String> requiring(Node node, Set<String> modules) {
        Set<String> affected = new HashSet<>(modules);
        // The modules are in run order, so each comes after those that it requires.
        for (Node.NodeModule module : node.modules()) {
            if (module.requires().stream().anyMatch(affected::contains)) {
                affected.add(module.name());
            }
        }
        return affected;
    }

    /** The modules to check after the apply. Those that are not affected are marked as not touched. */
    private List<Desired> toCheck(NodePlan plan, Set<String> others) {
        Set<String> affected = affected(state.node, plan, others);
        return state.desired.stream()
                .map(module -> module.with(module.touched() && affected.contains(module.module()), false))
                .toList();
    }

    /**
     * Plans the changes that have become necessary. Fails if a changed resource differs from its desired state again.
     */
    private NodePlan check(List<Desired> desired, Facts facts) throws NodeFailure {
        NodePlan plan = Planner.afterApply(desired, facts);
        seen.addAll(applier.done());
        seen.addAll(applier.givenUp());
        List<NodeRecord.Remaining> remaining = new ArrayList<>();
        Set<ResourceId> passed = new HashSet<>();
        boolean changedBack = false;
        for (ModulePlan module : plan.modules()) {
            for (PlannedResource resource : module.resources()) {
                if (resource.undecided()) {
                    continue;
                } else if (seen.contains(resource.id()) && resource.declared().optional()) {
                    passed.add(resource.id());
                    continue;
                }
                changedBack |= seen.contains(resource.id());
                remaining.add(new NodeRecord.Remaining(
                        module.module(),
                        resource.id().toString(),
                        resource.changes().stream()
                                .map(change -> change.change().what())
                                .toList()));
            }
        }
        List<String> texts = remaining.stream()
                .map(left -> left.resource() + " (" + String.join(", ", left.differs()) + ")")
                .toList();
        if (changedBack) {
            state.remaining = List.copyOf(remaining);
            NodeFailure failure = new NodeFailure(
                    Messages.text("NodeApply.stillDiffersAfterApply", String.join("; ", texts)),
                    Messages.text("NodeApply.stillDiffersHint"));
            for (ModulePlan module : plan.modules()) {
                for (PlannedResource resource : module.resources()) {
                    if (seen.contains(resource.id()) && !passed.contains(resource.id())) {
                        failure = applier.resourceFailed(module.module(), resource, failure);
                    }
                }
            }
            throw wentBack(failure);
        }
        passed.stream()
                .filter(resource -> !applier.givenUp().contains(resource))
                .forEach(resource -> notice(Messages.text("NodeApply.optionalStillDiffers", resource)));
        texts.forEach(text -> notice(Messages.text("NodeApply.newlyNeeded", text)));
        seen.addAll(plan.certain());
        return plan.without(passed);
    }

    private void notice(String message) {
        context.listener().on(new RunEvent.Notice(state.node.name(), message));
    }
}
