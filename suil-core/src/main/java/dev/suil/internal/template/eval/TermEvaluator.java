package dev.suil.internal.template.eval;

import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.filters.BuiltinNames;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Builtins;
import dev.suil.internal.template.python.Methods;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.reads.TemplateReads;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.Term;
import dev.suil.internal.template.syntax.VariableUse;
import dev.suil.internal.template.value.KnownKeys;
import dev.suil.internal.template.value.Sizes;
import dev.suil.internal.template.value.Tuple;
import dev.suil.internal.template.value.Undefined;
import dev.suil.internal.template.value.Unknown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Computes the terms of one rendering. Each value passes the trails of secrets, unknown values and printed facts. */
final class TermEvaluator {

    /** What passes its operands on, and never looks into them. */
    private static final Set<String> PASSING =
            Set.of("default", "d", "defined", "undefined", "mandatory", "ternary", "append");

    /** What looks only at the surface of its input, so that its time does not depend on what the items hold. */
    private static final Set<String> SHALLOW = Set.of(
            "get", "items", "keys", "values", "length", "count", "first", "last", "list", "mapping", "empty", "update",
            "");

    private final Rendering rendering;

    TermEvaluator(Rendering rendering) {
        this.rendering = rendering;
    }

    @Nullable
    Object evaluate(Term term, TemplateScope scope) {
        PrintedFacts printed = rendering.rules.printed();
        if (printed != null) {
            return printed.evaluate(term, () -> tracked(term, scope));
        }
        return term.kind() == Term.Kind.LITERAL ? term.constant() : tracked(term, scope);
    }

    private @Nullable Object tracked(Term term, TemplateScope scope) {
        SecretTrail secrets = rendering.secrets;
        long prints = secrets.prints();
        Object value;
        try {
            value = switch (term.kind()) {
                case LITERAL -> term.constant();
                case VARIABLE -> variable(term, scope);
                case BRACKETS -> evaluate(term.parts().get(0), scope);
                case LOGIC -> logic(term, scope);
                case CHOICE -> choice(term, scope);
                case MACRO -> MacroValue.of(term, scope, rendering);
                case CAPTURE -> rendering.statements.captured(term.body(), scope.inner());
                default -> ofOperands(term, scope);
            };
        } catch (IllegalArgumentException e) {
            throw mistake(e, term, scope);
        }
        if (!secrets.isEmpty()) {
            secrets.finished(term, value, prints);
        }
        return rendering.unknowns == null ? value : rendering.unknowns.finished(value);
    }

    private static MistakeException mistake(IllegalArgumentException e, Term term, TemplateScope scope) {
        boolean call =
                term.kind() == Term.Kind.FILTER || term.kind() == Term.Kind.TEST || term.kind() == Term.Kind.METHOD;
        return MistakeException.of(e, call ? "'" + term.name() + "': " : "", scope.file(), term.line());
    }

    private @Nullable Object variable(Term term, TemplateScope scope) {
        if (rendering.unknowns != null) {
            rendering.unknowns.record(term);
        }
        VariableUse.Role role = term.use().role();
        Object own = role == VariableUse.Role.DATA || role == VariableUse.Role.BUILT_IN
                ? TemplateScope.ABSENT
                : scope.get(term.name());
        return TemplateScope.isSet(own) ? own : rendering.given().value(term, scope);
    }

    private @Nullable Object logic(Term term, TemplateScope scope) {
        Object first = tested(term.parts().get(0), scope);
        if (first instanceof Unknown) {
            String start = UnknownTerms.operand(first) + " " + term.name() + " ";
            return Unknown.of(start + under(start, () -> tested(term.parts().get(1), scope)));
        }
        return isTrue(first) == term.name().equals("or")
                ? first
                : tested(term.parts().get(1), scope);
    }

    private @Nullable Object tested(Term term, TemplateScope scope) {
        Object value = evaluate(term, scope);
        return rendering.unknowns == null ? value : OpenLists.tested(value);
    }

    private boolean isTrue(@Nullable Object value) {
        if (value instanceof String text && rendering.rules.author() != RenderRules.Author.READY_MODULE) {
            rendering.secrets.checkTested(text);
            if (rendering.rules.author() == RenderRules.Author.PHASE) {
                PhaseDoubts.checkTested(text);
            } else if (rendering.condition
                    && rendering.rules.author() == RenderRules.Author.MODULE
                    && Boolean.FALSE.equals(Truth.ofWord(text))) {
                throw new IllegalArgumentException(Messages.text("TermEvaluator.trueWord", text));
            }
        }
        return Python.isTrue(value);
    }

    private @Nullable Object choice(Term term, TemplateScope scope) {
        Object condition = evaluate(term.parts().get(0), scope);
        Term then = term.parts().get(1);
        Term otherwise = term.parts().get(2);
        if (!(condition instanceof Unknown)) {
            return evaluate(Boolean.TRUE.equals(condition) ? then : otherwise, scope);
        }
        String guard = UnknownTerms.operand(condition);
        return Unknown.of(under(guard, () -> evaluate(then, scope)) + " if " + guard + " else "
                + under("not " + guard, () -> evaluate(otherwise, scope)));
    }

    /** A value that a host may never compute, as a part of an expression. */
    private String under(String guard, Supplier<@Nullable Object> value) {
        return UnknownTerms.operand(Objects.requireNonNull(rendering.guards()).under(guard, value));
    }

    private @Nullable Object ofOperands(Term term, TemplateScope scope) {
        List<Term> parts = term.parts();
        List<@Nullable Object> operands = new ArrayList<>(parts.size());
        for (int i = 0; i < parts.size(); i++) {
            operands.add(evaluate(parts.get(i), scope));
        }
        checkSizes(term, operands);
        UnknownTrail unknowns = rendering.unknowns;
        return unknowns == null || !unknowns.isActive()
                ? followingSecrets(term, operands, scope)
                : unknowns.apply(term, operands, () -> followingSecrets(term, operands, scope));
    }

    private void checkSizes(Term term, List<@Nullable Object> operands) {
        if (!term.computes() || term.kind() == Term.Kind.SLICE || PASSING.contains(term.name())) {
            return;
        } else if (term.kind() != Term.Kind.ATTRIBUTE) {
            rendering.checkTime();
        }
        for (int i = 0; i < operands.size(); i++) {
            Object operand = operands.get(i);
            boolean shallow = i == 0
                    ? SHALLOW.contains(term.name())
                            && !(term.kind() == Term.Kind.METHOD && term.name().equals("count"))
                    : operand instanceof Map
                            && term.kind() == Term.Kind.COMPARISON
                            && term.name().endsWith("in");
            if (!shallow && !(term.kind() == Term.Kind.METHOD && MacroValue.isCalled(term, operands))) {
                Sizes.checkContent(operand);
            }
        }
    }

    private @Nullable Object followingSecrets(Term term, List<@Nullable Object> operands, TemplateScope scope) {
        return rendering.secrets.isEmpty()
                ? apply(term, operands, scope)
                : rendering.secrets.apply(term, operands, () -> apply(term, operands, scope));
    }

    private @Nullable Object apply(Term term, List<@Nullable Object> operands, TemplateScope scope) {
        try {
            Object result = switch (term.kind()) {
                case ATTRIBUTE -> attribute(term, operands.get(0), operands.get(1), scope);
                case CONDITION -> isTrue(operands.get(0)) == term.name().isEmpty();
                case FILTER, TEST -> builtin(term, operands, scope);
                case METHOD -> method(term, operands, scope);
                case FUNCTION -> function(term, operands, scope);
                case OPERATOR, COMPARISON -> JinjaOperators.apply(term.name(), operands);
                case SLICE ->
                    Python.slice(
                            operands.get(0),
                            operands.get(1),
                            operands.get(2),
                            operands.size() > 3 ? operands.get(3) : null);
                case LIST -> new ArrayList<>(operands);
                case TUPLE -> new Tuple(operands);
                case MAPPING -> mapping(operands);
                default -> block(term, operands, scope);
            };
            if (term.computes() && term.kind() != Term.Kind.ATTRIBUTE) {
                Sizes.checkLength(result);
                doubt(term, term.name(), operands, scope);
            } else if (term.kind() == Term.Kind.FUNCTION) {
                doubt(term, term.name(), operands, scope);
            }
            return result;
        } catch (IllegalArgumentException e) {
            MistakeException mistake = mistake(e, term, scope);
            throw mixesTextAndNumber(term, operands)
                    ? new MistakeException(
                            mistake.getMessage(), Messages.text("TermEvaluator.mixed"), scope.file(), term.line())
                    : mistake;
        }
    }

    private static boolean mixesTextAndNumber(Term term, List<@Nullable Object> operands) {
        return term.name().matches("[-+/]|[<>]=?")
                && operands.stream().anyMatch(String.class::isInstance)
                && operands.stream().anyMatch(Number.class::isInstance);
    }

    /** Reports a result that the author of {@code term} hardly expects. */
    private void doubt(Term term, String name, List<@Nullable Object> operands, TemplateScope scope) {
        if (rendering.rules.author() == RenderRules.Author.PHASE) {
            PhaseDoubts.check(name, operands);
        } else if (rendering.rules.warnings() != null) {
            new YamlDifferences(
                            rendering.rules.numberKeys(), (message, hint) -> rendering.warn(scope, term, message, hint))
                    .check(name, term.kind() == Term.Kind.TEST, operands);
        }
    }

    private @Nullable Object attribute(Term term, @Nullable Object owner, @Nullable Object key, TemplateScope scope) {
        Object value = owner instanceof Unknown ? UnknownTerms.route(owner) : owner;
        if (value instanceof Undefined) {
            return value;
        }
        Object found = Python.item(value, key, TemplateScope.ABSENT);
        if (found != null && TemplateScope.isSet(found)) {
            return found;
        } else if (term.parts()
                .get(0)
                .has(part -> part.kind() == Term.Kind.VARIABLE && part.name().equals("facts"))) {
            // A fact is null if the host lacks its subject, or has not been asked yet.
            boolean isAnswer = found != null
                    && value != null
                    && !term.parts().get(0).keys().equals(List.of("facts"));
            return isAnswer ? new Undefined(() -> missingKey(term, value, key, scope), true) : Undefined.EMPTY;
        }
        return found == null ? null : rendering.missing(() -> missingKey(term, value, key, scope));
    }

    private static MistakeException missingKey(
            Term term, @Nullable Object owner, @Nullable Object key, TemplateScope scope) {
        if (Undefined.isEmpty(key)) {
            return new MistakeException(Messages.text("TermEvaluator.noKey"), null, scope.file(), term.line());
        }
        Term of = term.parts().get(0);
        String name = owner == null && of.kind() == Term.Kind.VARIABLE ? of.name() : String.valueOf(key);
        return new MissingValueException(name, owner == null ? null : keys(owner), scope.file(), term.line());
    }

    /** The keys of a mapping, or the positions of a list. */
    static Set<String> keys(@Nullable Object value) {
        Set<String> keys = new TreeSet<>();
        if (value instanceof List<?> list) {
            IntStream.range(0, list.size()).forEach(position -> keys.add(Integer.toString(position)));
        } else if (value instanceof Map<?, ?> map) {
            KnownKeys.all(map).keySet().forEach(key -> keys.add(String.valueOf(key)));
        }
        return keys;
    }

    private static Object mapping(List<@Nullable Object> operands) {
        Map<@Nullable Object, @Nullable Object> mapping = new LinkedHashMap<>();
        for (int i = 0; i < operands.size(); i += 2) {
            Sizes.checkContent(operands.get(i));
            mapping.put(Python.asKey(operands.get(i)), operands.get(i + 1));
        }
        return mapping;
    }

    private CharSequence block(Term term, List<@Nullable Object> operands, TemplateScope scope) {
        OtherFiles files = rendering.statements.files();
        return operands.isEmpty()
                ? files.parentBlock(scope, term.line())
                : files.block(Python.plain(operands.get(0)), 0, scope, term.line());
    }

    private @Nullable Object builtin(Term term, List<@Nullable Object> operands, TemplateScope scope) {
        if (term.name().equals("ternary")) {
            var unused = isTrue(operands.get(0));
        }
        Builtin builtin =
                term.kind() == Term.Kind.FILTER ? BuiltinNames.filter(term.name()) : BuiltinNames.test(term.name());
        return call(Objects.requireNonNull(builtin), term, 1, operands, scope);
    }

    private @Nullable Object method(Term term, List<@Nullable Object> operands, TemplateScope scope) {
        Object value = operands.get(0);
        if (rendering.secrets.isUnknown(value)) {
            return new ArrayList<>(operands.subList(1, operands.size())); // the result becomes a digest of them
        } else if (Undefined.isEmpty(value)) {
            return value;
        }
        Builtin method = Python.item(Undefined.used(value), term.name(), null) instanceof Builtin macro
                ? macro
                : Methods.find(value, term.name());
        if (method == null) {
            throw new IllegalArgumentException(Messages.text("Calls.noMethod", Python.kind(value)));
        }
        try {
            return call(method, term, 1, operands, scope);
        } catch (UnsupportedOperationException e) {
            throw new IllegalArgumentException(Messages.text("Methods.readOnly"), e);
        }
    }

    private @Nullable Object function(Term term, List<@Nullable Object> operands, TemplateScope scope) {
        if (scope.get(term.name()) instanceof Builtin macro) {
            return call(macro, term, 0, operands, scope);
        } else if (!BuiltinNames.FUNCTIONS.contains(term.name())) {
            throw TemplateReads.unknownFunction(term, scope.file());
        }
        rendering.checkTime();
        return call(Objects.requireNonNull(Builtins.FUNCTIONS.get(term.name())), term, 0, operands, scope);
    }

    /** @param first the position of the first argument among the operands; the input is before it */
    private @Nullable Object call(
            Builtin builtin, Term term, int first, List<@Nullable Object> operands, TemplateScope scope) {
        List<String> names = term.named();
        int positional = operands.size() - names.size();
        Map<String, @Nullable Object> named = names.isEmpty() ? Map.of() : new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            named.put(names.get(i), operands.get(positional + i));
        }
        return builtin.call(
                first == 0 ? null : operands.get(0),
                operands.subList(first, positional),
                named,
                new Callee(term, scope));
    }

    /** What the builtin of one term can ask. */
    private final class Callee implements Builtin.Library {

        private final Term term;
        private final TemplateScope scope;

        Callee(Term term, TemplateScope scope) {
            this.term = term;
            this.scope = scope;
        }

        @Override
        public Builtin filter(String name) {
            return forItems(BuiltinNames.shortName(name), BuiltinNames::filter);
        }

        @Override
        public Builtin test(String name) {
            return forItems(BuiltinNames.shortName(name), BuiltinNames::test);
        }

        /** The name is a value, which messages must not show. */
        private Builtin forItems(String name, Function<String, @Nullable Builtin> find) {
            Builtin builtin = find.apply(name);
            if (builtin == null) {
                throw new IllegalArgumentException(Messages.text("Calls.unknownByName"));
            }
            return new Builtin(List.of("*"), (input, args) -> {
                rendering.checkTime();
                List<@Nullable Object> given = new ArrayList<>(args.positional());
                given.add(0, input);
                given.addAll(args.named().values());
                Object result = rendering.secrets.call(
                        name, given, () -> builtin.call(input, args.positional(), args.named(), this));
                doubt(term, name, given, scope);
                return rendering.unknowns == null ? result : rendering.unknowns.called(name, given, result);
            });
        }

        @Override
        public boolean isSecret(@Nullable Object value) {
            return rendering.secrets.isSecret(value);
        }

        @Override
        public boolean isDigest(@Nullable Object value) {
            return rendering.secrets.isDigest(value);
        }
    }
}
