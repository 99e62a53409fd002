package dev.suil.internal.template.eval;

import dev.suil.internal.files.Placeholder;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.value.KnownKeys;
import dev.suil.internal.template.value.Namespace;
import dev.suil.internal.template.value.Unknown;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The unknown conditions and loops around what one rendering evaluates. Each branch is rendered once. What it prints,
 * sets or changes is {@link Unknown}. Not thread-safe.
 */
final class Guards {

    /** A macro that calls itself until an unknown says so would never end. */
    private static final int DEEPEST = 12;

    /** The guard of a loop over one of the {@link OpenLists}. Only the number of its rounds is in doubt. */
    static final String EACH = "for each";

    private final RecordedReads reads;
    private final List<String> active = new ArrayList<>();

    /** The lists and mappings whose content is no longer known. */
    private final IdentityHashMap<Object, Unknown> lost = new IdentityHashMap<>(2);

    private final StringBuilder changes = new StringBuilder();
    private int loops;

    Guards(RecordedReads reads) {
        this.reads = reads;
    }

    boolean isActive() {
        return !active.isEmpty();
    }

    /** Whether a new variable ends with the round that sets it, and is certain there. */
    boolean isInRound() {
        return isActive() && active.get(active.size() - 1).equals(EACH);
    }

    /** Evaluates what a host may never evaluate. Only a name that does not exist is an error. */
    @Nullable
    Object under(String guard, Supplier<@Nullable Object> step) {
        if (active.size() >= DEEPEST) {
            reads.giveUp();
            return Unknown.of("...");
        }
        active.add(guard);
        try {
            return step.get();
        } catch (MistakeException e) {
            if (guard.equals(EACH)
                    || (e instanceof MissingValueException missing && missing.isVariable())
                    || Placeholder.isMessage(e.getMessage())) {
                throw e;
            }
            reads.giveUp();
            return Unknown.of("error");
        } finally {
            active.remove(active.size() - 1);
        }
    }

    /** The text of {@code body}, after its tag. */
    String branch(String tag, String guard, Supplier<@Nullable Object> body) {
        String text = String.valueOf(under(guard, body));
        return tag + ">" + (text.endsWith("\n") ? "\n" : "") + text + "<";
    }

    /** Renders a {@link #branch} that can run many times. */
    String repeating(Supplier<String> branch) {
        loops++;
        try {
            return branch.get();
        } finally {
            loops--;
        }
    }

    /** A name for the item of a loop that differs from those of the loops around it. */
    Unknown round(String name) {
        return Unknown.of(loops <= 1 ? name : name + loops);
    }

    static Unknown end(String branches) {
        return Unknown.block(branches + "end");
    }

    /** The value of a variable after an assignment that may not happen. */
    @Nullable
    Object assigned(@Nullable Object old, @Nullable Object value) {
        if (!isActive()) {
            return value;
        }
        // Later rounds can take other branches with it, and a macro has no expression.
        if ((loops > 0 && old != null) || value instanceof Builtin) {
            reads.giveUp();
        }
        return value instanceof Builtin || value instanceof Namespace
                ? value
                : Unknown.of(UnknownTerms.operand(value) + " if " + String.join(" and ", active) + " else "
                        + UnknownTerms.operand(old));
    }

    /** Notes a change of a list or mapping that may not happen, or whose result is unknown. */
    void changed(@Nullable Object container, Unknown how) {
        changes.append(active).append(how);
        if (loops > 0) {
            reads.giveUp();
        }
        if (container instanceof Map || container instanceof Collection) {
            lost.put(
                    container,
                    Unknown.of(UnknownTerms.written(how) + (isActive() ? " if " + String.join(" and ", active) : "")));
        }
    }

    /** Returns {@code value}, or an unknown if it may have been changed. */
    @Nullable
    Object current(@Nullable Object value) {
        Object now = !changes.isEmpty() && lost.containsKey(value) ? lost.get(value) : value;
        return now instanceof Unknown unknown ? current(unknown) : now;
    }

    /** Any unknown can be a changed list under another name. */
    Unknown current(Unknown value) {
        if (changes.isEmpty()) {
            return value;
        }
        String suffix = " #" + Unknown.digest(changes.toString());
        return value.toString().contains(suffix) ? value : Unknown.of(UnknownTerms.written(value) + suffix);
    }

    /** Whether there is an unknown in {@code value}, at any depth. */
    boolean holdsUnknown(@Nullable Object value) {
        if (value == null || value instanceof String || value instanceof Number) {
            return false;
        }
        Collection<?> items = value instanceof Map<?, ?> map
                ? KnownKeys.all(map).values()
                : value instanceof Collection<?> list ? list : List.of();
        for (Object item : items) {
            if (holdsUnknown(item)) {
                return true;
            }
        }
        return value instanceof Unknown || lost.containsKey(value);
    }
}
