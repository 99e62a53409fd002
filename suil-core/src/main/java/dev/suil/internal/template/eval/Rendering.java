package dev.suil.internal.template.eval;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.Term;
import dev.suil.internal.template.value.Sizes;
import dev.suil.internal.template.value.Undefined;
import dev.suil.internal.template.value.Unknown;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One evaluation of a string, a template or an expression, with all that it tracks. Not thread-safe. */
public final class Rendering {

    /** The limit for the rounds of loops, the calls of macros and the includes together. */
    private static final int MOST_STEPS = 4 * 1024 * 1024;

    final RenderRules rules;
    final SecretTrail secrets;

    /** Whether it decides the {@code when} of an item, a handler or a phase. */
    final boolean condition;

    /** Null if this rendering is for a host, so that nothing is unknown. */
    final @Nullable UnknownTrail unknowns;

    final TermEvaluator terms = new TermEvaluator(this);
    final StatementRenderer statements = new StatementRenderer(this);

    private final ParsedTemplate template;
    private final Map<String, @Nullable Object> values;
    private final Listener listener;
    private final TimeLimit time = new TimeLimit();
    private GivenVariables given;
    private int steps;

    /**
     * @param places returns the place of a line, given the name of its template
     * @param joined receives the lines that tags have joined
     */
    public record Listener(BiFunction<String, Integer, Origin> places, Consumer<JoinedLine> joined) {}

    /** @param condition whether it decides about items. It then takes the digest of a secret for its value */
    public Rendering(
            ParsedTemplate template,
            Map<String, @Nullable Object> values,
            RenderRules rules,
            SecretTrail secrets,
            boolean condition,
            Listener listener) {
        this.template = template;
        this.values = values;
        this.rules = rules;
        this.secrets = secrets;
        this.condition = condition;
        this.listener = listener;
        this.given = new GivenVariables(values, template.changesValues(), this);
        RecordedReads reads = rules.reads();
        boolean hidesSecrets = !condition && rules.author() != RenderRules.Author.READY_MODULE && !secrets.isEmpty();
        this.unknowns = reads == null
                ? null
                : new UnknownTrail(reads, hidesSecrets && reads.areSecretsUnknown() ? secrets : null);
    }

    /**
     * The text of the template.
     *
     * @throws MistakeException if it cannot be rendered
     */
    public CharSequence text() {
        return run(scope -> {
            RenderedText text = new RenderedText();
            try {
                statements.template(scope, text);
            } catch (OtherFiles.UnknownFileException e) {
                return Unknown.of("template");
            }
            text.keepFinalBreaks(template.finalBreaks());
            return text.finish(this);
        });
    }

    /**
     * The value of a term of the template, for use outside of templates: nothing in it is {@link Undefined}.
     *
     * @throws MistakeException if it has none
     */
    public @Nullable Object value(Term term) {
        return this.<@Nullable Object>run(scope -> {
            Object value = terms.evaluate(term, scope);
            try {
                Sizes.checkContent(value);
                return defined(value);
            } catch (IllegalArgumentException e) {
                throw MistakeException.of(e, "", scope.file(), term.line());
            }
        });
    }

    /** Runs {@code step}, and once more without looking at the digests of secrets if it fails. */
    private <T extends @Nullable Object> T run(Function<TemplateScope, T> step) {
        Supplier<T> attempt = () -> step.apply(new TemplateScope(null, TemplateScope.Frame.of(template, true, 0)));
        if (secrets.isEmpty()) {
            return attempt.get();
        }
        try {
            return secrets.around(attempt);
        } catch (MistakeException e) {
            given = new GivenVariables(values, template.changesValues(), this);
            steps = 0;
            return secrets.blindly(attempt);
        }
    }

    private static @Nullable Object defined(@Nullable Object value) {
        if (!hasUndefined(value)) {
            return value;
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> copy = new LinkedHashMap<>(map);
            copy.replaceAll((key, item) -> defined(item));
            return copy;
        }
        return value instanceof Collection<?> list
                ? list.stream().map(Rendering::defined).toList()
                : Undefined.used(value);
    }

    private static boolean hasUndefined(@Nullable Object value) {
        Collection<?> items =
                value instanceof Map<?, ?> map ? map.values() : value instanceof Collection<?> list ? list : List.of();
        for (Object item : items) {
            if (hasUndefined(item)) {
                return true;
            }
        }
        return value instanceof Undefined;
    }

    GivenVariables given() {
        return given;
    }

    /** The value of a name or a key that does not exist. */
    Undefined missing(Supplier<RuntimeException> error) {
        return rules.author() == RenderRules.Author.PHASE ? Undefined.EMPTY : new Undefined(error);
    }

    /** Null if nothing is unknown. */
    @Nullable
    Guards guards() {
        return unknowns == null ? null : unknowns.guards();
    }

    /** Counts a round of a loop, a call of a macro or an include, so that every rendering ends. */
    void count(String what, TemplateScope scope, int line) {
        if (++steps > MOST_STEPS) {
            throw new MistakeException(Messages.text("Rendering.endless", what), null, scope.file(), line);
        } else if (time.isOver()) {
            throw new MistakeException(TimeLimit.message(), null, scope.file(), line);
        }
    }

    void checkTime() {
        if (time.isOver()) {
            throw new IllegalArgumentException(TimeLimit.message());
        }
    }

    void warn(TemplateScope scope, Term term, String message, String hint) {
        Consumer<Problem> warnings = rules.warnings();
        if (warnings != null) {
            Origin place = listener.places().apply(scope.file(), term.line());
            warnings.accept(
                    Problem.of(ProblemCode.MODULE_TEMPLATE, place, message).withHint(hint));
        }
    }

    void joined(String file, int line, String first, String second) {
        listener.joined().accept(new JoinedLine(listener.places().apply(file, line), first, second));
    }
}
