package dev.suil.internal.step;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The items that come into a list, and those that go. */
public record ListChange(List<String> added, List<String> removed) {

    public static ListChange between(Collection<String> before, Collection<String> after) {
        return new ListChange(without(after, before), without(before, after));
    }

    private static List<String> without(Collection<String> all, Collection<String> others) {
        Set<String> rest = new LinkedHashSet<>(all);
        others.forEach(rest::remove);
        return List.copyOf(rest);
    }

    public int size() {
        return added.size() + removed.size();
    }

    /** Such as {@code +ann -bob}. */
    @Override
    public String toString() {
        return Stream.concat(added.stream().map("+"::concat), removed.stream().map("-"::concat))
                .collect(Collectors.joining(" "));
    }
}
