package dev.suil.internal.types.contract;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.AccessChange.Effect;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Access;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The access of a step is the difference between what the facts give before it and after it. */
public final class PredictedAccess {

    private PredictedAccess() {}

    public static List<AccessChange> of(Resource resource, Facts facts, Work work) {
        return BuiltInResource.innermost(resource) instanceof Source own ? own.access(facts, work) : of(facts, work);
    }

    public static List<AccessChange> of(Facts facts, Work work) {
        List<AccessChange> all = new ArrayList<>();
        work.predicted().forEach((fact, then) -> all.addAll(of(fact, facts, then)));
        Set<String> closed = accounts(all, Effect.ENDS);
        return all.stream()
                .filter(one -> one.way() == Way.ACCOUNT || !closed.contains(one.who()))
                .distinct()
                .sorted(Comparator.comparing(AccessChange::way).thenComparing(AccessChange::who))
                .toList();
    }

    @SuppressWarnings("unchecked") // a prediction has the type of its fact
    private static <K, V> List<AccessChange> of(Fact<K, V> fact, Facts facts, Object then) {
        return fact.source() instanceof BuiltInSource<K, V> source && facts.has(fact)
                ? source.access(fact.key(), facts.get(fact), (V) then)
                : List.of();
    }

    private static Set<String> accounts(List<AccessChange> all, Effect effect) {
        return all.stream()
                .filter(one -> one.way() == Way.ACCOUNT && one.effect() == effect)
                .map(AccessChange::who)
                .collect(Collectors.toSet());
    }

    /** How the access that a custom type states differs from that of its {@code old} declarations. */
    public static List<AccessChange> stated(List<Resource> old, Resource now) {
        List<Access> before = old.stream().flatMap(one -> stated(one).stream()).toList();
        List<Access> after = stated(now);
        return Stream.concat(
                        after.stream()
                                .filter(one -> !before.contains(one))
                                .map(one -> AccessChange.of(Effect.BEGINS, one)),
                        before.stream()
                                .filter(one -> !after.contains(one))
                                .map(one -> AccessChange.of(Effect.ENDS, one)))
                .toList();
    }

    /** What a custom type states, also through the removals of its claims. Empty for a built-in type. */
    public static List<Access> stated(Resource resource) {
        Resource own = BuiltInResource.innermost(resource);
        if (own instanceof BuiltInResource) {
            return List.of();
        }
        List<Access> access = OwnCode.call(own::id, null, false, own::access);
        return !access.isEmpty()
                ? access
                : own.footprint().claims().stream()
                        .filter(claim -> claim.removal().access())
                        .map(claim -> Access.right("", claim.toString()))
                        .toList();
    }

    /** A resource that knows more about its access than its predictions show. */
    public interface Source extends BuiltInResource {

        /** The access that {@code work} gives and ends on a host with these facts. */
        List<AccessChange> access(Facts facts, Work work);
    }
}
