package dev.suil.internal.support.problem;

import dev.suil.data.KeyPath;
import dev.suil.problem.Problem;
import java.util.List;
import java.util.function.Predicate;

/**
 * Input that suil can read, but that probably does not do what its author meant.
 *
 * @param refused whether there is evidence for it. Then it is an error for {@code validate}, {@code diff} and runs, and
 *     a warning for the commands that only show data. Without evidence, it is always a warning
 * @param names the names with which the comment {@code # not a typo: NAME} can accept it. Hints show the first one
 * @param changes tests whether it may change the data of its nodes at a path. A module's name stands for all that the
 *     module declares
 */
public record Mistake(Problem problem, boolean refused, List<String> names, Predicate<KeyPath> changes) {

    /** A warning that no comment accepts. */
    public static Mistake warning(Problem problem) {
        return of(problem, false);
    }

    public static Mistake of(Problem problem, boolean refused, String... names) {
        return new Mistake(problem, refused, List.of(names), path -> false);
    }

    public Mistake changing(Predicate<KeyPath> paths) {
        return new Mistake(problem, refused, names, paths);
    }

    /** Returns a copy that may change the value at {@code changed}, all below it, and so all above it. */
    public Mistake changing(KeyPath changed) {
        return changing(path -> path.isPrefixOf(changed) || changed.isPrefixOf(path));
    }

    public Mistake with(Problem other) {
        return new Mistake(other, refused, names, changes);
    }

    public Mistake withNode(String node) {
        return with(problem.withNode(node));
    }
}
