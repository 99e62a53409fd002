package dev.suil.internal.module.declared;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import org.jspecify.annotations.Nullable;

/** Creates the problems in the items, handlers and definitions of a module. */
public final class ItemProblem {

    private ItemProblem() {}

    public static Problem at(@Nullable Origin place, String message) {
        return Problem.of(ProblemCode.MODULE_RESOURCE, place, message);
    }

    public static Problem at(@Nullable Origin place, @Nullable KeyPath path, String message) {
        return at(place, message).withPath(path);
    }
}
