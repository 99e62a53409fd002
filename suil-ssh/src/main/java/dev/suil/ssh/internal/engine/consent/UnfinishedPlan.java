package dev.suil.ssh.internal.engine.consent;

import dev.suil.internal.json.RecordJson;
import dev.suil.internal.plan.Remarks;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.review.StepDigest;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.text.Message;
import dev.suil.resource.Bytes;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeLink;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.records.LogLine;
import dev.suil.ssh.internal.shell.StateFiles;
import dev.suil.ssh.internal.stored.StoredNode;
import dev.suil.ssh.internal.stored.StoredPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A saved plan whose own failure was the last apply on a host. What is left of it needs no new review. */
public record UnfinishedPlan(LogLine attempt) {
    /** The types whose steps change only their own target. */
    private static final Pattern PLAIN = Pattern.compile("(file|link) .*", Pattern.DOTALL);

    /** What names the run's plan in the log of this host. Only a plan that binds its machine has such a name. */
    public static Optional<String> digest(NodeSession session) {
        return Optional.ofNullable(session.context().settings().plan())
                .flatMap(plan -> StoredPlan.of(plan).node(session.name()))
                .filter(node -> node.address() != null)
                .map(node -> "sha256:" + Bytes.of(RecordJson.line(node)).sha256());
    }

    /** @param afterPending whether the phase's {@code after} command is still to run. The log does not record its failure */
    static Optional<UnfinishedPlan> read(NodeSession session, boolean afterPending) throws TransportException {
        return lastAttempt(session)
                .filter(entry -> afterPending || !Set.of("changed", "unchanged").contains(entry.result()))
                .map(UnfinishedPlan::new);
    }

    /** The host's last apply, if that was one of the run's plan. */
    static Optional<LogLine> lastAttempt(NodeSession session) throws TransportException {
        Optional<String> digest = digest(session);
        if (digest.isEmpty()) {
            return Optional.empty();
        }
        NodeLink link = session.link();
        return StateFiles.lastApply(
                        link.connection(),
                        link.elevation(),
                        session.context().settings().timeout())
                .filter(entry -> digest.get().equals(entry.plan()));
    }

    /**
     * Returns the steps of {@code reviewed} that are still needed, to compare them with {@code now}. Each keeps its
     * digest, so it must lead to the reviewed state. It may start from another state only if the plan can have caused that.
     * The same goes for a new risk, such as the loss of the default site that a package has brought.
     *
     * @param plan the plan that {@code now} shows
     * @param expressions the digests that its steps had if they waited for a fact. Only these bind such a step
     */
    StoredNode rest(StoredNode reviewed, StoredNode now, NodePlanner.Result plan, Map<String, String> expressions) {
        Set<@Nullable String> saved = new HashSet<>();
        reviewed.resources().forEach(step -> saved.add(step.digest()));
        reviewed.handlers().forEach(handler -> saved.add(handler.digest()));
        Predicate<String> wasLate = step -> saved.contains(expressions.getOrDefault(step, ""));
        Map<String, StoredNode.Resource> needed = new HashMap<>();
        now.resources().stream()
                .filter(step -> !wasLate.test(step.resource()))
                .forEach(step -> needed.put(step.resource(), step));
        List<StoredNode.Resource> steps = new ArrayList<>();
        Set<String> affected = new HashSet<>();
        boolean sideEffects = false;
        for (StoredNode.Resource step : reviewed.resources()) {
            StoredNode.@Nullable Resource current = needed.get(step.resource());
            boolean plain = PLAIN.matcher(step.resource()).matches();
            if (current == null) {
                sideEffects |= !plain;
                continue;
            }
            if (sideEffects && !wasDone(step) && (plain || step.undecided())) {
                affected.add(step.resource());
            }
            StoredNode.Resource shown =
                    !plain || affected.contains(step.resource()) || StepDigest.isOfExpression(step.digest())
                            ? current
                            : step;
            steps.add(new StoredNode.Resource(
                    step.module(),
                    step.resource(),
                    step.place(),
                    shown.changes(),
                    step.operations(),
                    current.undecided(),
                    step.digest(),
                    null));
        }
        for (int i = 0; i < now.resources().size(); i++) {
            StoredNode.Resource step = now.resources().get(i);
            if (wasLate.test(step.resource())) {
                steps.add(Math.min(i, steps.size()), step);
            }
        }
        return StoredNode.compared(
                reviewed.commands().stream()
                        .filter(command -> command.when().equals("after")
                                || !now.resources().isEmpty()
                                || !now.handlers().isEmpty())
                        .toList(),
                steps,
                now.handlers().stream()
                        .flatMap(handler ->
                                wasLate.test("handler " + new HandlerRef(handler.module(), handler.handler()))
                                        ? Stream.of(handler)
                                        : reviewed.handlers().stream()
                                                .filter(old -> old.module().equals(handler.module())
                                                        && old.handler().equals(handler.handler()))
                                                .limit(1))
                        .toList(),
                Stream.concat(reviewed.risks().stream(), risks(plan, affected).map(Message::toString))
                        .toList());
    }

    /** The risks of these steps, and those that their modules declare. */
    private static Stream<Message> risks(NodePlanner.Result plan, Set<String> steps) {
        return plan.plan().modules().stream()
                .flatMap(module -> module.resources().stream()
                        .filter(step -> steps.contains(step.id().toString()))
                        .flatMap(step -> Stream.concat(
                                step.risks().stream(),
                                plan.desired().stream()
                                        .filter(desired -> desired.module().equals(module.module()))
                                        .flatMap(desired -> Remarks.risks(desired, plan.facts()).stream())))
                        .map(risk -> Message.join(module.module(), ": ", risk)));
    }

    /** An apply that was cut off lists what it had planned. */
    private boolean wasDone(StoredNode.Resource step) {
        return !attempt.result().equals("unknown")
                && attempt.changed().contains(step.module() + ": " + step.resource());
    }

    /** When the failed apply started. */
    String time() {
        return attempt.time();
    }
}
