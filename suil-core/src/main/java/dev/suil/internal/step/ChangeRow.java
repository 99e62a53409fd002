package dev.suil.internal.step;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One change of a step as a report shows it: its values, and what they mean.
 *
 * @param diff a unified diff; null for a change of a single value
 * @param secret whether its values are hidden
 * @param preview the declared lines in place of a diff, or a note; null for none
 * @param withOldLines the diff with the old lines of a private file, for {@code --diff full}; null if it hides none
 * @param aspect known only for the change of a running plan
 */
public record ChangeRow(
        String what,
        @Nullable String from,
        @Nullable String to,
        @Nullable String diff,
        boolean secret,
        @Nullable String preview,
        @Nullable String withOldLines,
        StepChange.Aspect aspect,
        ChangeSummary summary) {

    public static ChangeRow of(
            String what, @Nullable String from, @Nullable String to, @Nullable String diff, ChangeSummary summary) {
        return new ChangeRow(what, from, to, diff, false, null, null, StepChange.Aspect.OTHER, summary);
    }

    public boolean is(ChangeSummary.Trait trait) {
        return summary.is(trait);
    }

    public @Nullable ListChange items() {
        return summary.items();
    }

    public ChangeRow withValues(@Nullable String old, @Nullable String fresh) {
        return new ChangeRow(what, old, fresh, diff, secret, preview, withOldLines, aspect, summary);
    }

    public ChangeRow withPreview(@Nullable String other) {
        return new ChangeRow(what, from, to, diff, secret, other, withOldLines, aspect, summary);
    }

    /** Returns a copy with {@code change} applied to each of its diffs. */
    public ChangeRow withLines(UnaryOperator<String> change) {
        return new ChangeRow(
                what,
                from,
                to,
                diff == null ? null : change.apply(diff),
                secret,
                preview == null ? null : change.apply(preview),
                withOldLines == null ? null : change.apply(withOldLines),
                aspect,
                summary);
    }

    /** Returns a copy whose diff has the old lines of a private file. */
    public ChangeRow unfolded() {
        return withOldLines == null
                ? this
                : new ChangeRow(what, from, to, withOldLines, secret, preview, null, aspect, summary);
    }

    /** Returns a copy with {@code mask} over its values, items and lines. */
    public ChangeRow masked(UnaryOperator<String> mask) {
        return new ChangeRow(what, from, to, diff, secret, preview, withOldLines, aspect, summary.masked(mask))
                .withValues(from == null ? null : mask.apply(from), to == null ? null : mask.apply(to))
                .withLines(mask);
    }

    /** Omits the values, because a program may log the events of a run. */
    @Override
    public String toString() {
        return what;
    }
}
