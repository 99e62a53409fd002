package dev.suil.internal.types.contract;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.StepChange;
import dev.suil.resource.Fact;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** A resource that helps to forecast its steps without a host, as a diff does. */
public interface Forecastable extends BuiltInResource {

    /** The access that it ends or changes on a host that has what it looks for. A diff asks this, because it has no host. */
    default List<AccessChange> accessIfFound() {
        return List.of();
    }

    /** All that it decides about. A diff takes anything else for left to the host. */
    default Set<Object> decisions() {
        return usualDecisions(this);
    }

    private static Set<Object> usualDecisions(Resource own) {
        Set<Object> all = new HashSet<>(own.reads());
        all.addAll(BuiltInResource.clears(own) ? Warns.risksOf(own) : List.of());
        own.footprint().claims().stream()
                .filter(claim -> claim.removal().equals(Removal.CLEARED))
                .forEach(claim -> all.add(claim.toString()));
        for (PathAttributes set : PathAttributes.of(own)) {
            Stream.of(
                            set.attributes().owner(),
                            set.attributes().group(),
                            set.attributes().mode())
                    .filter(Objects::nonNull)
                    .forEach(value -> all.add(List.of(set.path(), value, set.deep())));
        }
        return all;
    }

    /** Returns a copy that plans the same changes without checking them. The script of a check can be long. */
    default Resource unvalidated() {
        return this;
    }

    /** A declaration for each of its objects, if it has a list of them. */
    default List<DeclaredResource> singles(DeclaredResource declared) {
        return List.of(declared);
    }

    static Set<Object> decisionsOf(Resource resource) {
        Resource inner = BuiltInResource.innermost(resource);
        if (inner instanceof Forecastable own) {
            return own.decisions();
        }
        return inner instanceof BuiltInResource ? usualDecisions(inner) : Set.of();
    }

    /** The objects that it needs and does not make, as a diff assumes them. */
    default Map<Fact<?, ?>, Object> presupposed() {
        return Map.of();
    }

    /** The questions that decide whether it has anything to do, each with the answer that says so. */
    default Map<Fact<?, ?>, Boolean> conditions() {
        return Map.of();
    }

    static Map<Fact<?, ?>, Boolean> conditionsOf(Resource resource) {
        return resource instanceof Forecastable own ? own.conditions() : Map.of();
    }

    /** Whether these changes may come only from a newer state of its source, for which no field asks. */
    default boolean followsItsSource(List<StepChange> changes) {
        return false;
    }

    /** Whether its risks hold at every run, so that an edit of another field adds no risk. */
    default boolean hasStandingRisks() {
        return false;
    }
}
