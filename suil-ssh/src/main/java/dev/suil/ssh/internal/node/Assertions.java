package dev.suil.ssh.internal.node;

import dev.suil.internal.plan.Remarks;
import dev.suil.internal.plan.Remarks.Verdict;
import dev.suil.internal.text.Messages;
import dev.suil.plan.NodePlan;
import dev.suil.resource.Bytes;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.internal.remote.Probe;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides what an assertion that does not hold means for a node. An obstacle that an apply caused fails the node, in
 * this run and in later ones. Any other is a warning.
 */
final class Assertions {

    /** In the host's state: a change was started, and its result has not been judged. */
    private static final String UNJUDGED = "?";

    /** Beside {@link #UNJUDGED}, before the digest of an obstacle that is older than that change. */
    private static final String OLDER = "~";

    private final RunContext context;
    private final NodeState state;
    private final SafeText safe;

    /** What the host remembers of earlier applies. */
    private final Map<String, Set<String>> known;

    /** The obstacles before the apply, by assertion. */
    private final Map<String, List<String>> before = new HashMap<>();

    /** The modules that the plan changes, and those that require them. */
    private final Set<String> affected;

    /** The modules whose changes wait for handlers that this run defers. */
    private final Set<String> waiting = new HashSet<>();

    /** @param plan with its handlers, even if the run defers them */
    Assertions(RunContext context, NodeState state, SafeText safe, Probe probe, NodePlan plan) {
        this.context = context;
        this.state = state;
        this.safe = safe;
        this.known = probe.memory().asserts();
        this.affected = NodeApply.affected(state.node, plan, Set.of());
        verdicts().forEach(verdict -> before.put(verdict.key(), verdict.obstacles()));
        if (context.settings().handlersLater()) {
            plan.modules().stream()
                    .filter(module -> !module.handlers().isEmpty())
                    .forEach(module -> waiting.add(module.module()));
            waiting.addAll(NodeApply.requiring(state.node, waiting));
        }
    }

    /**
     * Judges a node on which nothing is applied. What the plan may still change is not judged.
     *
     * @throws NodeFailure if an obstacle that an earlier apply caused is still there
     */
    void withoutApply() throws NodeFailure {
        List<Verdict> verdicts = verdicts();
        verdicts.stream()
                .filter(verdict -> affected.contains(verdict.module()) && known.containsKey(verdict.key()))
                .forEach(this::warn);
        judge(verdicts.stream()
                .filter(verdict -> !affected.contains(verdict.module()))
                .toList());
    }

    /** Notes which assertions the apply concerns, so that a later run judges them if this one ends early. */
    void beforeApply() {
        Map<String, Set<String>> remembered = new HashMap<>(known);
        for (Verdict verdict : verdicts()) {
            if (affected.contains(verdict.module())) {
                Set<String> caused = caused(verdict);
                Set<String> entry = new HashSet<>(Set.of(UNJUDGED));
                verdict.obstacles().stream()
                        .map(this::digest)
                        .filter(digest -> !caused.contains(digest))
                        .forEach(digest -> entry.add(OLDER + digest));
                remembered.put(verdict.key(), entry);
            }
        }
        state.asserts = remembered;
    }

    /**
     * Judges the node after its apply.
     *
     * @throws NodeFailure if this apply or an earlier one caused an obstacle
     */
    void afterApply() throws NodeFailure {
        judge(verdicts());
    }

    /** The modules of this apply whose assertions would fail the node now. */
    Set<String> failing() {
        return verdicts().stream()
                .filter(verdict -> affected.contains(verdict.module()) && fails(verdict))
                .map(Verdict::module)
                .collect(Collectors.toSet());
    }

    private List<Verdict> verdicts() {
        return all().stream()
                .filter(verdict -> context.declarer().isTouched(verdict.module()))
                .toList();
    }

    private List<Verdict> all() {
        return Remarks.verdicts(state.desired, Objects.requireNonNull(state.facts));
    }

    private void judge(List<Verdict> verdicts) throws NodeFailure {
        Map<String, Set<String>> remembered = new HashMap<>();
        all().stream()
                .map(Verdict::key)
                .filter(state.asserts::containsKey)
                .forEach(key -> remembered.put(key, state.asserts.getOrDefault(key, Set.of())));
        verdicts.stream()
                .filter(verdict -> !waiting.contains(verdict.module()))
                .forEach(verdict -> remembered.put(verdict.key(), caused(verdict)));
        state.asserts = remembered;
        verdicts.stream().filter(verdict -> !fails(verdict)).forEach(this::warn);
        String failed =
                verdicts.stream().filter(this::fails).map(Assertions::text).collect(Collectors.joining("\n"));
        if (!failed.isEmpty()) {
            throw new NodeFailure(failed, Messages.text("Assertions.hint"));
        }
    }

    private boolean fails(Verdict verdict) {
        return !waiting.contains(verdict.module()) && !caused(verdict).isEmpty();
    }

    /** The digests of the obstacles that this apply or an earlier one caused. */
    private Set<String> caused(Verdict verdict) {
        if (verdict.declared().optional()) {
            return Set.of();
        }
        String key = verdict.key();
        boolean changed = affected.contains(verdict.module());
        boolean isNew = !known.containsKey(key);
        Set<String> last = known.getOrDefault(key, Set.of());
        Set<String> caused = new HashSet<>();
        for (String obstacle : verdict.obstacles()) {
            String digest = digest(obstacle);
            if (last.contains(digest)
                    || last.contains(UNJUDGED) && !last.contains(OLDER + digest)
                    || changed && (isNew || !before.getOrDefault(key, List.of()).contains(obstacle))) {
                caused.add(digest);
            }
        }
        return caused;
    }

    private String digest(String obstacle) {
        return Bytes.of(safe.of(obstacle)).sha256();
    }

    private void warn(Verdict verdict) {
        if (!verdict.obstacles().isEmpty()) {
            String message = waiting.contains(verdict.module())
                    ? Messages.text(
                            "Assertions.pending", verdict.declared().resource().id())
                    : Messages.text("Assertions.warning", text(verdict));
            context.listener().on(new RunEvent.Notice(state.node.name(), message));
        }
    }

    private static String text(Verdict verdict) {
        return Messages.text(
                "Assertions.notInForce",
                verdict.module(),
                verdict.declared().resource().id().name(),
                String.join("\n  ", verdict.obstacles()));
    }
}
