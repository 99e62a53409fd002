package dev.suil.internal.template;

import dev.suil.data.Origin;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Meanings;
import dev.suil.internal.template.python.TimeLimit;
import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.template.ScopeChain;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One evaluation of a string, a template or an expression. It watches the terms for secrets and for warnings. */
final class Rendering {

    /** The rendering on this thread, if it has something to watch. */
    private static final ThreadLocal<@Nullable Rendering> WATCHING = new ThreadLocal<>();

    private final SecretTrail secrets;
    private final Variables.Rules rules;
    private final @Nullable UnknownTrail unknowns;
    private boolean unknownFile;
    private final BiFunction<String, Integer, Origin> places;

    /** The notes that wait for their place. */
    private final List<Meanings.Note> notes = new ArrayList<>();

    /** @param places returns the place of a line, given the name of its template */
    Rendering(Variables variables, boolean condition, BiFunction<String, Integer, Origin> places) {
        this.secrets = variables.secrets();
        this.rules = variables.rules();
        this.places = places;
        RecordedReads reads = rules.reads();
        this.unknowns = reads == null
                ? null
                : new UnknownTrail(
                        reads,
                        reads.areSecretsUnknown() && !condition && !rules.expectsDigests() && !secrets.isEmpty()
                                ? secrets
                                : null);
    }

    /** Runs {@code step}, and once more without looking at the digests of secrets if it fails. */
    <T extends @Nullable Object> T run(Supplier<T> step) {
        Meanings meanings = new Meanings(rules.wordsAreBooleans(), rules.numberKeys(), note -> {
            if (rules.warnings() != null) {
                notes.add(note);
            }
        });
        return TimeLimit.around(() -> meanings.around(
                () -> secrets.isEmpty() && rules.warnings() == null && unknowns == null && rules.printed() == null
                        ? step.get()
                        : watched(step)));
    }

    private <T extends @Nullable Object> T watched(Supplier<T> step) {
        WATCHING.set(this);
        try {
            return secrets.isEmpty() ? step.get() : secrets.around(step);
        } catch (PebbleException e) {
            if (secrets.isEmpty()) {
                throw e;
            }
            return secrets.blindly(step);
        } finally {
            WATCHING.remove();
        }
    }

    /** Evaluates a term of the template {@code self}. */
    static @Nullable Object evaluate(Term term, PebbleTemplateImpl self, EvaluationContextImpl context) {
        Rendering current = WATCHING.get();
        if (current == null) {
            return term.calculate(self, context);
        }
        PrintedFacts printed = current.rules.printed();
        if (current.unknowns != null
                && printed == null
                && current.rules.warnings() == null
                && current.secrets.isEmpty()) {
            return current.unknowns.evaluate(term, null, self, context);
        }
        return printed == null
                ? evaluate(current, term, self, context)
                : printed.evaluate(term, () -> evaluate(current, term, self, context));
    }

    /** Computes the value of a {@code set}. */
    static @Nullable Object assigning(List<String> names, Supplier<@Nullable Object> value) {
        PrintedFacts printed = printedFacts();
        return printed == null ? value.get() : printed.<@Nullable Object>assigning(names, value);
    }

    /** Computes the list of a {@code for}. */
    static @Nullable Object looping(Supplier<@Nullable Object> list) {
        PrintedFacts printed = printedFacts();
        return printed == null ? list.get() : printed.looping(list);
    }

    /** Null unless the rendering looks for them. */
    static @Nullable PrintedFacts printedFacts() {
        Rendering current = WATCHING.get();
        return current == null ? null : current.rules.printed();
    }

    private static @Nullable Object evaluate(
            Rendering current, Term term, PebbleTemplateImpl self, EvaluationContextImpl context) {
        int first = current.notes.size();
        Supplier<@Nullable Object> rule = () -> current.secrets.isEmpty()
                ? term.calculate(self, context)
                : current.secrets.evaluate(term, () -> term.calculate(self, context));
        Object value = current.unknowns == null ? rule.get() : current.unknowns.evaluate(term, rule, self, context);
        if (current.notes.size() == first) {
            return value;
        }
        List<Meanings.Note> own = current.notes.subList(first, current.notes.size());
        own.forEach(note -> current.rules.warn(current.places.apply(self.getName(), term.line()), note));
        own.clear();
        return value;
    }

    /** Calls a filter or test for one item of a list. */
    static @Nullable Object call(
            String name, @Nullable Object input, Builtin.Arguments arguments, Supplier<@Nullable Object> rule) {
        TimeLimit.check();
        Rendering current = WATCHING.get();
        if (current == null) {
            return rule.get();
        }
        List<@Nullable Object> given = new ArrayList<>(arguments.positional());
        given.add(0, input);
        given.addAll(arguments.named().values());
        Object result = current.secrets.call(name, given, rule);
        return current.unknowns == null ? result : current.unknowns.called(name, given, result);
    }

    /** Warns about the term that is being evaluated. */
    static void warn(Supplier<Meanings.Note> note) {
        Rendering current = WATCHING.get();
        if (current != null && current.rules.warnings() != null) {
            current.notes.add(note.get());
        }
    }

    static void prints(@Nullable Object value) {
        Rendering current = WATCHING.get();
        if (current != null && !current.secrets.isEmpty()) {
            current.secrets.prints(value);
        }
    }

    /** Whether {@code value} stands for a result that only the plain text of a secret can give. */
    static boolean isUnknown(@Nullable Object value) {
        Rendering current = WATCHING.get();
        return current != null && current.secrets.isUnknown(value);
    }

    static boolean isSecret(@Nullable Object value) {
        Rendering current = WATCHING.get();
        return current != null && current.secrets.isSecret(value);
    }

    /** Null if this rendering is for a host, so that nothing is unknown. */
    static @Nullable Guards guards() {
        Rendering current = WATCHING.get();
        return current == null || current.unknowns == null ? null : current.unknowns.guards();
    }

    /** Null unless {@code value} is {@link Unknown}. */
    static @Nullable Guards guardsFor(@Nullable Object value) {
        return Unknown.is(value) ? guards() : null;
    }

    /** The value that an assignment gives its variable. */
    static @Nullable Object assigned(ScopeChain scopes, String name, @Nullable Object value) {
        Guards guards = guards();
        return guards == null || (guards.isInRound() && !scopes.containsKey(name))
                ? value
                : guards.assigned(scopes.get(name), value);
    }

    /** The same for a key of a namespace. */
    static @Nullable Object assigned(Supplier<@Nullable Object> old, @Nullable Object value) {
        Guards guards = guards();
        return guards == null ? value : guards.assigned(old.get(), value);
    }

    /** Records that the template file {@code name} is looked for. */
    static void opens(String name) {
        Rendering current = WATCHING.get();
        if (current != null && current.unknowns != null) {
            current.unknowns.reads().file("templates/" + name);
            if (Unknown.is(name)) {
                current.unknownFile = true;
                current.unknowns.reads().giveUp();
            }
        }
    }

    /** Whether it has looked for a file whose name is unknown. */
    boolean lacksFile() {
        return unknownFile;
    }
}
