package dev.suil.internal.types;

import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.ReflectionSupport;

/** The test cases of a resource type. The shared tests find every class below this package that implements it. */
public interface TypeCases {

    List<TypeCases> ALL = ReflectionSupport.streamAllClassesInPackage(
                    TypeCases.class.getPackageName(),
                    type -> TypeCases.class.isAssignableFrom(type) && !type.isInterface(),
                    name -> true)
            .sorted(Comparator.comparing(Class::getName))
            .map(type -> (TypeCases) ReflectionSupport.newInstance(type))
            .toList();

    /** Items that are accepted, for {@code DeclareTest}. */
    default List<Good> good() {
        return List.of();
    }

    /** Items that are refused, for {@code DeclareTest}. */
    default List<Bad> bad() {
        return List.of();
    }

    /** Expected plans, for {@code PlanCasesTest}. */
    default List<Case> plans() {
        return List.of();
    }

    /** Outputs of the type's own fact sources, for {@code SourcesTest}. */
    default List<Sample<?, ?>> samples() {
        return List.of();
    }

    /** Resources with a need that the node does not meet, for {@code NeedsTest}. */
    default List<Mistake> mistakes() {
        return List.of();
    }

    /** What the node of {@code NeedsTest} answers; null for the facts of other types. */
    default @Nullable Object answer(Fact<?, ?> fact) {
        return null;
    }

    /** Resources that {@code PlanLawsTest} plans on a node in any state. */
    default List<Resource> resources() {
        return List.of();
    }

    /** Like {@link #resources}, for a type with too many combinations to list. */
    default List<Arbitrary<States.Case>> generated() {
        return List.of();
    }

    /** Any answer that a node could give, for {@code PlanLawsTest}; null for the facts of other types. */
    default @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        return null;
    }

    /** Whether a forced plan may be empty; false for the resources of other types. */
    default boolean hasNothingToForce(Resource resource, Facts facts) {
        return false;
    }

    /** One kind of cases, of all types. */
    static <T> List<T> collect(Function<TypeCases, List<T>> kind) {
        return ALL.stream().flatMap(type -> kind.apply(type).stream()).toList();
    }

    /** The {@link #answer} of the type that knows {@code fact}. */
    static Object answerTo(Fact<?, ?> fact) {
        for (TypeCases type : ALL) {
            Object answer = type.answer(fact);
            if (answer != null) {
                return answer;
            }
        }
        throw new AssertionError(
                "no TypeCases has an answer for " + fact.source().name());
    }

    /** The {@link #states} of the type that knows {@code fact}. */
    static Arbitrary<?> statesOf(Fact<?, ?> fact) {
        for (TypeCases type : ALL) {
            Arbitrary<?> states = type.states(fact);
            if (states != null) {
                return states;
            }
        }
        throw new AssertionError("no TypeCases has states for " + fact.source().name());
    }

    /** An item, and the resources that it declares. */
    record Good(String type, List<String> names, Map<String, Object> fields, List<Resource> declared) {}

    /** An item that is refused on an OS family, with parts of the message. */
    record Bad(String type, String name, Map<String, Object> fields, String family, List<String> message) {
        public Bad(String type, String name, Map<String, Object> fields, String message) {
            this(type, name, fields, "debian", List.of(message));
        }
    }

    /** A resource and facts, with the changes as text and the summaries of the operations. */
    record Case(
            String name,
            Resource resource,
            Map<Fact<?, ?>, Object> facts,
            List<String> changes,
            List<String> operations) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** @param earlier the earlier declaration that fixes the mistake; null if only the node can provide it */
    record Mistake(Resource resource, String why, @Nullable Resource earlier) {
        @Override
        public String toString() {
            return resource.id() + ": " + why;
        }
    }

    /** A source, a query, the output of its script, and the expected result. */
    record Sample<K, V>(FactSource<K, V> source, List<K> keys, String output, Map<K, V> meaning) {
        @Override
        public String toString() {
            return source.name();
        }

        public Map<K, V> parse(byte[] bytes) {
            return source.parse(bytes, keys);
        }
    }
}
