package dev.suil.internal.diff;

import dev.suil.SuilException;
import dev.suil.internal.moduletest.StubFacts;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.EditedFields;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A host that has only what some declarations of the old revision have made. The planner's rules run against it. */
final class AssumedHost {

    private final Map<Fact<?, ?>, Object> made = new HashMap<>();
    private Facts facts;

    AssumedHost(Facts facts) {
        this.facts = facts;
    }

    /** Returns all facts. Those that nothing has changed so far are the answers of an empty host. */
    Facts facts(Collection<Fact<?, ?>> asked) {
        Map<Fact<?, ?>, Object> missing = new HashMap<>();
        asked.stream().filter(fact -> !facts.has(fact)).forEach(fact -> missing.put(fact, StubFacts.nothing(fact)));
        facts = facts.with(missing);
        return facts;
    }

    /** Like {@link #facts}, with the objects that {@code resource} needs and does not make. */
    Facts before(Resource resource) {
        Map<Fact<?, ?>, Object> needed = new HashMap<>(
                BuiltInResource.innermost(resource) instanceof Forecastable own ? own.presupposed() : Map.of());
        needed.keySet().removeIf(facts::has);
        facts = facts.with(needed);
        return facts(resource.reads());
    }

    /** Empty if the type is not suil's own, or cannot plan without the real host. */
    Optional<Work> plan(Resource resource, Map<Fact<?, ?>, ?> assuming) {
        if (!(BuiltInResource.innermost(resource) instanceof BuiltInResource own) || own instanceof PreparedResource) {
            return Optional.empty();
        }
        try {
            return Optional.of(BuiltInResource.workOf(
                    resource instanceof Forecastable outer ? outer.unvalidated() : resource,
                    before(resource).with(assuming),
                    false));
        } catch (PlanException | FactException | SuilException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** A command counts as due. Returns the access that begins. */
    List<AccessChange> apply(Resource resource) {
        Work work = plan(resource, Forecastable.conditionsOf(resource)).orElse(null);
        if (work == null) {
            return PredictedAccess.stated(List.of(), resource);
        }
        List<AccessChange> access = PredictedAccess.of(resource, facts, work);
        Map<Fact<?, ?>, Object> known = new HashMap<>(work.predicted());
        known.values().removeIf(FileState.UNKNOWN::equals);
        made.putAll(known);
        facts = facts.with(known);
        return access;
    }

    /** False if they have found nothing to do here, as a search in an empty file does. A removal leaves no other trace. */
    boolean hasTraceOf(List<Resource> applied) {
        return !made.isEmpty() || applied.stream().anyMatch(BuiltInResource::clears);
    }

    /** Whether {@code resource} leads to the state that this host has, and only asks for it in another way. */
    boolean hasGoalOf(Resource resource) {
        AssumedHost empty = new AssumedHost(Facts.none());
        empty.apply(resource);
        return !empty.made.isEmpty() && new HashSet<>(made.values()).containsAll(empty.made.values());
    }

    /** The answers that only the real host has, and what its ledger says of the fields that leave no trace. */
    Map<Fact<?, ?>, Object> assuming(List<Resource> old, Resource now, boolean due) {
        Map<Fact<?, ?>, Object> answers = new HashMap<>();
        boolean sameId = old.stream().anyMatch(one -> one.id().equals(now.id()));
        Forecastable.conditionsOf(now).forEach((fact, answer) -> {
            // What a new command creates is taken for missing, like any new object.
            if (!made.containsKey(fact) && (sameId || !(fact.key() instanceof CommandCheck.Exists))) {
                answers.put(fact, answer == due);
            }
        });
        UnreadableFields.of(now)
                .filter(any -> !old.isEmpty())
                .ifPresent(fields -> answers.put(
                        EditedFields.of(BuiltInResource.innermost(now).id()), fields.enforcedSince(old)));
        return answers;
    }
}
