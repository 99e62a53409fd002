package dev.suil.resource;

import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A prerequisite for a resource's operations, such as an existing user or folder. If it is not met, the operations
 * would fail, so a dry run reports it and an apply changes nothing.
 *
 * @param reads the facts that {@code isMet} needs
 * @param isMet whether the operations can succeed; gets the facts as earlier operations will leave them
 * @param missing the message if the requirement is not met, such as {@code the user 'web' does not exist}
 * @param mayBring whether a changed fact means that the requirement may be met after all. For example, a new file under
 *     {@code /etc/systemd} may add a unit
 * @param found describes the host's actual state, which is appended to the message, such as
 *     {@code , but it expires on 2026-01-05}
 */
public record Need(
        Set<Fact<?, ?>> reads,
        Predicate<Facts> isMet,
        String missing,
        Predicate<Fact<?, ?>> mayBring,
        Function<Facts, String> found) {

    public Need {
        reads = Set.copyOf(reads);
    }

    /** A requirement whose message is always the same. */
    public Need(Set<Fact<?, ?>> reads, Predicate<Facts> isMet, String missing, Predicate<Fact<?, ?>> mayBring) {
        this(reads, isMet, missing, mayBring, facts -> "");
    }

    /**
     * A requirement that depends on a single fact.
     *
     * @param holds must be true for the value of the fact
     */
    public static <V> Need of(Fact<?, V> fact, Predicate<V> holds, String missing) {
        return new Need(
                Set.of(fact),
                facts -> !fact.source().isKnown(facts.get(fact)) || holds.test(facts.get(fact)),
                missing,
                changed -> false);
    }

    /**
     * Returns a copy of this requirement that earlier operations may also satisfy.
     *
     * @param changed whether a changed fact means that the requirement may be met
     */
    public Need orBroughtBy(Predicate<Fact<?, ?>> changed) {
        return new Need(reads, isMet, missing, mayBring.or(changed), found);
    }

    /** The message if the requirement is not met. */
    public String message(Facts facts) {
        return missing + found.apply(facts);
    }

    /**
     * Whether the operations can succeed. Facts that were not read, or are not known yet, do not count as a failure.
     *
     * @param changed the facts that earlier operations change
     */
    public boolean isMet(Facts facts, Set<Fact<?, ?>> changed) {
        return !reads.stream().allMatch(facts::has)
                || isMet.test(facts)
                || changed.stream().anyMatch(mayBring);
    }
}
