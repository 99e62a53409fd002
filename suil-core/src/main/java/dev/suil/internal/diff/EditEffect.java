package dev.suil.internal.diff;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepSummary.Certainty;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.contract.Replaced;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the planner does with the new declarations of an object, on a host that has the old ones. What they no longer
 * declare is not included.
 *
 * @param certainty null if they do nothing
 * @param acting the ids of those that have work, or may have
 * @param replaced the folder that has other content afterwards; null for none
 */
record EditEffect(
        @Nullable Certainty certainty,
        Set<ResourceId> acting,
        boolean runs,
        List<AccessChange> access,
        List<Message> risks,
        @Nullable Replaced replaced) {

    private static final EditEffect NOTHING = new EditEffect(null, Set.of(), false, List.of(), List.of(), null);

    /** @param related old declarations of other objects, which have made some of its parts */
    static EditEffect of(List<Resource> old, List<Resource> now, List<Resource> related, AssumedHost host) {
        related.forEach(host::apply);
        old.forEach(host::apply);
        // The planner can judge only what the assumed host shows of the old declarations.
        boolean shown = old.stream()
                .allMatch(
                        one -> host.plan(one, Map.of()).filter(Work::isNothing).isPresent());
        Set<Object> decided = new HashSet<>();
        Stream.concat(related.stream(), old.stream()).forEach(one -> decided.addAll(Forecastable.decisionsOf(one)));
        EditEffect all = NOTHING;
        for (Resource one : now) {
            if (!old.contains(one) && !all.acting.contains(one.id())) {
                all = all.and(of(old, one, host, shown, decided.containsAll(Forecastable.decisionsOf(one))));
                host.apply(one);
            }
        }
        return all;
    }

    /** @param decided false if the real host can have work where the assumed one has none, such as a line to remove */
    private static EditEffect of(List<Resource> old, Resource now, AssumedHost host, boolean shown, boolean decided) {
        Map<Fact<?, ?>, Object> ifDue = host.assuming(old, now, true);
        Map<Fact<?, ?>, Object> ifNotDue = host.assuming(old, now, false);
        Work work = host.plan(now, ifDue).orElse(null);
        if (work == null) {
            Certainty certainty = old.isEmpty() ? Certainty.CERTAIN : Certainty.UNDECIDED;
            return new EditEffect(
                    certainty, Set.of(now.id()), false, PredictedAccess.stated(old, now), List.of(), null);
        }
        // The assumed host has no answer to a new question, although it may have the state.
        boolean idle = work.isNothing()
                || !old.isEmpty()
                        && old.stream().noneMatch(one -> one.reads().containsAll(now.reads()))
                        && host.hasGoalOf(now);
        if (shown && decided && idle) {
            return NOTHING;
        }
        boolean certain = shown
                && !idle
                && (decided || old.isEmpty() || host.hasTraceOf(old))
                && (ifDue.equals(ifNotDue)
                        || host.plan(now, ifNotDue)
                                .filter(other -> !other.isNothing())
                                .isPresent());
        return new EditEffect(
                certain ? Certainty.CERTAIN : Certainty.UNDECIDED,
                Set.of(now.id()),
                work.changes(StepChange.Aspect.RUN),
                PredictedAccess.of(now, host.before(now), work),
                work.risks(),
                Replaced.by(now, work.changes()).orElse(null));
    }

    private EditEffect and(EditEffect next) {
        return new EditEffect(
                certainty == Certainty.CERTAIN || next.certainty == null ? certainty : next.certainty,
                Stream.concat(acting.stream(), next.acting.stream()).collect(Collectors.toSet()),
                runs || next.runs,
                Stream.concat(access.stream(), next.access.stream()).distinct().toList(),
                Stream.concat(risks.stream(), next.risks.stream()).distinct().toList(),
                replaced == null ? next.replaced : replaced);
    }
}
