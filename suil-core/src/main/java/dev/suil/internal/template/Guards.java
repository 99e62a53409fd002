package dev.suil.internal.template;

import dev.suil.internal.files.Placeholder;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Builtins;
import dev.suil.internal.template.python.TimeLimit;
import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.template.ScopeChain;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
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
    private final IdentityHashMap<Object, String> lost = new IdentityHashMap<>(2);

    private final StringBuilder changes = new StringBuilder();
    private int loops;
    private int entered;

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
    Object under(String guard, EvaluationContextImpl context, Supplier<@Nullable Object> step) {
        if (active.size() >= DEEPEST) {
            reads.giveUp();
            return Unknown.of("...");
        }
        ScopeChain scopes = context.getScopeChain();
        String scope = "scope of guard " + entered++;
        scopes.put(scope, true);
        active.add(guard);
        try {
            return step.get();
        } catch (PebbleException e) {
            if (guard.equals(EACH)
                    || e instanceof DataAttributes.UnknownVariable
                    || Placeholder.isMessage(e.getPebbleMessage())) {
                throw e;
            }
            while (!scopes.currentScopeContainsVariable(scope)) {
                scopes.popScope();
            }
            reads.giveUp();
            return Unknown.of("error");
        } finally {
            active.remove(active.size() - 1);
        }
    }

    /** The text of {@code body}, after its tag. */
    String branch(
            String tag, String guard, Statement.Action body, PebbleTemplateImpl self, EvaluationContextImpl context) {
        String text = String.valueOf(under(guard, context, () -> {
            StringWriter writer = new StringWriter();
            try {
                body.run(self, writer, context);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return writer.toString();
        }));
        return tag + ">" + (text.endsWith("\n") ? "\n" : "") + text + "<";
    }

    /** Like {@link #branch}, for a body that can run many times. */
    String rounds(String tag, Statement.Action body, PebbleTemplateImpl self, EvaluationContextImpl context) {
        loops++;
        try {
            return branch(tag, tag, body, self, context);
        } finally {
            loops--;
        }
    }

    /** A name for the item of a loop that differs from those of the loops around it. */
    String round(String name) {
        return Unknown.of(loops <= 1 ? name : name + loops);
    }

    static String end(String branches) {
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
        return value instanceof Builtin || value instanceof Builtins.Namespace
                ? value
                : Unknown.of(Unknown.operand(value) + " if " + String.join(" and ", active) + " else "
                        + Unknown.operand(old));
    }

    /** Notes a change of a list or mapping that may not happen, or whose result is unknown. */
    void changed(@Nullable Object container, String how) {
        changes.append(active).append(how);
        if (loops > 0) {
            reads.giveUp();
        }
        if (container instanceof Map || container instanceof Collection) {
            lost.put(
                    container,
                    Unknown.of(Unknown.written(how) + (isActive() ? " if " + String.join(" and ", active) : "")));
        }
    }

    /** Returns {@code value}, or an unknown if it may have been changed. */
    @Nullable
    Object current(@Nullable Object value) {
        if (changes.isEmpty()) {
            return value;
        }
        // Any unknown can be the changed list under another name.
        Object now = lost.containsKey(value) ? lost.get(value) : value;
        String suffix = " #" + Unknown.digest(changes.toString());
        return Unknown.is(now) && !String.valueOf(now).contains(suffix)
                ? Unknown.of(Unknown.written(now) + suffix)
                : now;
    }

    /** Whether there is an unknown in {@code value}, at any depth. */
    boolean holdsUnknown(@Nullable Object value) {
        if (value == null || value instanceof String || value instanceof Number) {
            return Unknown.is(value);
        }
        TimeLimit.check();
        Collection<?> items = value instanceof Map<?, ?> map
                ? KnownKeys.all(map).values()
                : value instanceof Collection<?> list ? list : List.of();
        for (Object item : items) {
            if (holdsUnknown(item)) {
                return true;
            }
        }
        return Unknown.is(value) || lost.containsKey(value);
    }
}
