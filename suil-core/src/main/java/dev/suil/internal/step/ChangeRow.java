package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One change of a step as its readers see it: its values, and what they mean. Files store only the values.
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
        @JsonIgnore @Nullable String withOldLines,
        @JsonIgnore StepChange.Aspect aspect,
        @JsonIgnore ChangeSummary summary) {

    public ChangeRow {
        aspect = Objects.requireNonNullElse(aspect, StepChange.Aspect.OTHER); // no file has these two
        summary = Objects.requireNonNullElse(summary, ChangeSummary.PLAIN);
    }

    public static ChangeRow of(String what, @Nullable String from, @Nullable String to, @Nullable String diff) {
        return new ChangeRow(what, from, to, diff, false, null, null, StepChange.Aspect.OTHER, ChangeSummary.PLAIN);
    }

    /** A change whose values are hidden. */
    public static ChangeRow secret(String what) {
        return new ChangeRow(what, null, null, null, true, null, null, StepChange.Aspect.OTHER, ChangeSummary.PLAIN);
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

    public ChangeRow with(ChangeSummary other) {
        return new ChangeRow(what, from, to, diff, secret, preview, withOldLines, aspect, other);
    }

    /** Only its name and values, with another diff. */
    public ChangeRow withOnly(@Nullable String otherDiff) {
        return secret ? secret(what) : of(what, from, to, otherDiff);
    }

    /** Only the parts that a saved plan has. */
    public ChangeRow stored() {
        return withOnly(diff).withPreview(preview);
    }

    /** As in the event {@code resource_planned}. */
    public Map<String, @Nullable Object> toJava() {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("what", what);
        json.put("from", from);
        json.put("to", to);
        json.put("diff", diff);
        json.put("secret", secret);
        if (preview != null && diff == null) {
            json.put("preview", preview);
        }
        return json;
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
