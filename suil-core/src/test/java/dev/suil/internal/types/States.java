package dev.suil.internal.types;

import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Arbitrary node states: for each fact that a resource reads, any answer that its source could give. */
public final class States {

    private States() {}

    /** A resource, and a node in any state. */
    public record Case(Resource resource, Facts facts) {}

    /** {@code resource} on a node in any state. */
    public static Arbitrary<Case> of(Resource resource) {
        Arbitrary<Map<Fact<?, ?>, Object>> answers = Arbitraries.just(Map.of());
        for (Fact<?, ?> fact : resource.reads()) {
            answers = Combinators.combine(answers, TypeCases.statesOf(fact)).as((known, answer) -> {
                Map<Fact<?, ?>, Object> more = new HashMap<>(known);
                more.put(fact, answer);
                return more;
            });
        }
        return answers.map(known -> new Case(resource, Facts.of(known)));
    }

    /** All resources in {@code all}, each on a node in any state. */
    public static Arbitrary<Case> ofEach(Arbitrary<? extends Resource> all) {
        return all.flatMap(States::of);
    }

    public static <T> Arbitrary<T> maybe(List<T> values) {
        return Arbitraries.of(values).injectNull(0.4);
    }
}
