package dev.suil.ssh.internal.engine.consent;

import dev.suil.internal.plan.Remarks;
import dev.suil.internal.plan.Remarks.Verdict;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.plan.warn.AffectedModules;
import dev.suil.internal.state.memory.AssertionMarks;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.Titles;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeSession;
import dev.suil.ssh.internal.engine.inspect.Inspection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what an assertion that does not hold means for a node. An obstacle that an apply caused fails the node, in
 * this run and in later ones. Any other is a warning.
 */
public final class Assertions {
    /** How often an assertion is asked after an apply, with a second in between. */
    public static final int TRIES = 10;

    private final NodeSession session;

    /** What the host remembers of earlier applies. */
    private final Map<String, Set<String>> known;

    /** The verdicts before the apply. */
    private final List<Verdict> before;

    /** The modules that the plan changes, and those that require them. */
    private final Set<String> planned;

    /** The modules whose changes wait for handlers that this run defers. */
    private final Set<String> waiting;

    /** The verdicts that were judged last. */
    private List<Verdict> last = List.of();

    /**
     * @param remembered what the host is to store
     * @param failure null unless an apply has caused an obstacle
     */
    public record Judgement(
            Map<String, Set<String>> remembered, @Nullable NodeFailure failure) {}

    Assertions(NodeSession session, Inspection found, NodePlanner.Result result) {
        this.session = session;
        this.before = Remarks.verdicts(result.desired(), result.facts());
        this.known = AssertionMarks.adopted(
                found.probe().memory().asserts(),
                before.stream().map(Verdict::key).toList());
        this.planned = AffectedModules.of(found.node(), result.due());
        this.waiting = !session.context().settings().handlersLater()
                ? Set.of()
                : AffectedModules.of(
                        found.node(),
                        result.due().modules().stream()
                                .filter(module -> !module.handlers().isEmpty())
                                .map(ModuleWork::module)
                                .toList());
    }

    /** Judges a node on which nothing is applied. What the plan may still change is not judged. */
    Judgement withoutApply() {
        touched(before)
                .filter(verdict -> planned.contains(verdict.module()) && known.containsKey(verdict.key()))
                .forEach(this::warn);
        return judge(
                before,
                touched(before)
                        .filter(verdict -> !planned.contains(verdict.module()))
                        .toList(),
                known,
                Set.of());
    }

    /** Notes which assertions the apply concerns, so that a later run judges them if this one ends early. */
    Judgement beforeApply() {
        Map<String, Set<String>> remembered = new HashMap<>(known);
        touched(before).filter(verdict -> planned.contains(verdict.module())).forEach(verdict -> {
            Set<String> caused = caused(verdict, Set.of());
            Set<String> entry = new HashSet<>(Set.of(AssertionMarks.UNJUDGED));
            verdict.obstacles().stream()
                    .map(this::digest)
                    .filter(digest -> !caused.contains(digest))
                    .forEach(digest -> entry.add(AssertionMarks.BEFORE + digest));
            remembered.put(verdict.key(), entry);
        });
        return new Judgement(remembered, null);
    }

    /** @param affected the modules that the apply has changed, and those that require them */
    public Judgement afterApply(List<Verdict> now, Set<String> affected) {
        return judge(now, touched(now).toList(), beforeApply().remembered(), affected);
    }

    /** The assertions of this apply that would fail the node now. */
    public List<Verdict> failing(List<Verdict> now, Set<String> affected) {
        return touched(now)
                .filter(verdict -> isChanged(verdict, affected) && fails(verdict, affected))
                .toList();
    }

    /** The faults of access that the last judgement has found. */
    public List<String> aboutAccess() {
        return last.stream()
                .filter(verdict -> !verdict.ofAccess().isEmpty() && !waiting.contains(verdict.module()))
                .map(verdict -> text(verdict, verdict.ofAccess()))
                .toList();
    }

    /** What was in the way of the assertion before the apply. */
    public List<String> obstaclesBefore(Verdict verdict) {
        return before.stream()
                .filter(old -> old.key().equals(verdict.key()))
                .flatMap(old -> old.obstacles().stream())
                .toList();
    }

    /** The keys of the required assertions of {@code module} that held before the apply. */
    public Set<String> heldBefore(String module) {
        return before.stream()
                .filter(old -> old.module().equals(module)
                        && old.obstacles().isEmpty()
                        && !old.declared().optional())
                .map(Verdict::key)
                .collect(Collectors.toSet());
    }

    private Stream<Verdict> touched(List<Verdict> all) {
        return all.stream().filter(verdict -> session.context().declarer().isTouched(verdict.module()));
    }

    private Judgement judge(
            List<Verdict> all, List<Verdict> judged, Map<String, Set<String>> stored, Set<String> affected) {
        last = judged;
        Map<String, Set<String>> remembered = new HashMap<>(stored);
        remembered.keySet().retainAll(all.stream().map(Verdict::key).collect(Collectors.toSet()));
        judged.stream()
                .filter(verdict -> !waiting.contains(verdict.module()))
                .forEach(verdict -> remembered.put(verdict.key(), caused(verdict, affected)));
        judged.stream().filter(verdict -> !fails(verdict, affected)).forEach(this::warn);
        String failed = judged.stream()
                .filter(verdict -> fails(verdict, affected))
                .map(Assertions::text)
                .collect(Collectors.joining("\n"));
        return new Judgement(
                remembered,
                failed.isEmpty()
                        ? null
                        : new NodeFailure(FailureCode.CHECK_FAILED, failed, Messages.text("Assertions.hint")));
    }

    private boolean fails(Verdict verdict, Set<String> affected) {
        return !waiting.contains(verdict.module()) && !caused(verdict, affected).isEmpty();
    }

    private boolean isChanged(Verdict verdict, Set<String> affected) {
        return planned.contains(verdict.module()) || affected.contains(verdict.module());
    }

    /** The digests of the obstacles that this apply or an earlier one caused. */
    private Set<String> caused(Verdict verdict, Set<String> affected) {
        if (verdict.declared().optional()) {
            return Set.of();
        }
        boolean isNew = !known.containsKey(verdict.key());
        Set<String> marks = known.getOrDefault(verdict.key(), Set.of());
        Set<String> caused = new HashSet<>();
        for (String obstacle : verdict.obstacles()) {
            String digest = digest(obstacle);
            if (marks.contains(digest)
                    || marks.contains(AssertionMarks.UNJUDGED) && !marks.contains(AssertionMarks.BEFORE + digest)
                    || isChanged(verdict, affected)
                            && (isNew || !obstaclesBefore(verdict).contains(obstacle))) {
                caused.add(digest);
            }
        }
        return caused;
    }

    private String digest(String obstacle) {
        return Bytes.of(session.safe().of(obstacle)).sha256();
    }

    private void warn(Verdict verdict) {
        if (verdict.obstacles().isEmpty()) {
            return;
        }
        if (waiting.contains(verdict.module())) {
            session.notice(
                    NoticeCode.PENDING,
                    Messages.text(
                            "Assertions.pending", verdict.declared().resource().id()));
        } else {
            session.notice(
                    NoticeCode.NOT_IN_FORCE,
                    verdict.declared().optional() || fails(verdict, Set.of())
                            ? text(verdict)
                            : Messages.text("Assertions.onlyWarning", text(verdict)));
        }
    }

    public static String text(Verdict verdict) {
        return text(verdict, verdict.obstacles());
    }

    private static String text(Verdict verdict, List<String> obstacles) {
        return Messages.text(
                "Assertions.notInForce",
                verdict.module(),
                Titles.beside(
                                "'" + verdict.declared().resource().id().name() + "'",
                                verdict.declared().title())
                        + (verdict.declared().place() == null
                                ? ""
                                : " (" + verdict.declared().place() + ")"),
                String.join("\n  ", obstacles));
    }
}
