package dev.suil.internal.types.removal;

import dev.suil.internal.step.Work;
import org.jspecify.annotations.Nullable;

/**
 * What pruning does with a leftover.
 *
 * @param stays why the object, or a part of it, is still there after the plan; null if it is then no longer a leftover
 * @param unproven whether it stays only because the facts do not show what suil has done to it
 */
public record Verdict(Work plan, @Nullable String stays, boolean unproven) {

    /** Nothing of suil's is left. */
    public static final Verdict DONE = remove(Work.nothing());

    public Verdict(Work plan, @Nullable String stays) {
        this(plan, stays, false);
    }

    public static Verdict remove(Work plan) {
        return new Verdict(plan, null);
    }

    /** @param why such as {@code it holds data} */
    public static Verdict keep(String why) {
        return new Verdict(Work.nothing(), why);
    }

    /** Like {@link #keep}, for an object that cannot be read, has no original, or is not as suil left it. */
    public static Verdict unproven(String why) {
        return new Verdict(Work.nothing(), why, true);
    }

    public boolean changes() {
        return !plan.operations().isEmpty();
    }
}
