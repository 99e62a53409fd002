package dev.suil.internal.template.eval;

import dev.suil.internal.template.filters.BuiltinNames;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.reads.AnsibleVariables;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.Term;
import dev.suil.internal.template.value.Sizes;
import dev.suil.internal.template.value.Unknown;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Follows the {@link Unknown} values through one rendering, and records its {@link RecordedReads}. Not thread-safe. */
final class UnknownTrail {

    /** What looks only at the surface of its input, and passes its arguments on. */
    private static final Set<String> CHOOSING =
            Set.of("default", "d", "mandatory", "ternary", "defined", "undefined", "append");

    /** What does not look into the items of a list or mapping. */
    private static final Set<String> REARRANGING = Set.of(
            "get",
            "items",
            "keys",
            "values",
            "dict2items",
            "list",
            "first",
            "last",
            "length",
            "merge",
            "+",
            "extend",
            "update",
            "[:]",
            "mapping",
            "empty");

    private final RecordedReads reads;
    private final @Nullable SecretTrail secrets;
    private final Guards guards;
    private final Set<Term> recorded = Collections.newSetFromMap(new IdentityHashMap<>(4));

    /** @param secrets null if the digests of secrets count as their values */
    UnknownTrail(RecordedReads reads, @Nullable SecretTrail secrets) {
        this.reads = reads;
        this.secrets = secrets;
        this.guards = new Guards(reads);
    }

    Guards guards() {
        return guards;
    }

    /** Whether any value can be unknown by now. */
    boolean isActive() {
        return secrets != null || reads.mayHoldUnknown();
    }

    void record(Term variable) {
        if (recorded.add(variable)) {
            List<String> keys = variable.use().keys();
            reads.variable(keys);
            if (keys.get(0).indexOf('_') > 0) {
                AnsibleVariables.sources(keys).forEach(reads::add);
            }
        }
    }

    /** The value of a term that has been computed. */
    @Nullable
    Object finished(@Nullable Object result) {
        Object value = guards.current(result);
        reads.isUnknown(value);
        return value;
    }

    /** The value of {@code term}: what {@code rule} computes from the operands, or else its expression. */
    @Nullable
    Object apply(Term term, List<@Nullable Object> operands, Supplier<@Nullable Object> rule) {
        if (term.kind() == Term.Kind.COMPARISON && surelyContains(term.name(), operands)) {
            return true;
        }
        boolean filtersGaps = filtersGaps(term, operands);
        if (!filtersGaps && isUnknown(term, operands)) {
            return unknown(term, operands);
        }
        Object result;
        try {
            result = rule.get();
        } catch (MistakeException e) {
            boolean builds = term.kind() == Term.Kind.FUNCTION && BuiltinNames.FUNCTIONS.contains(term.name());
            if (filtersGaps
                    || usesSecret(term, operands)
                    || (builds && operands.stream().anyMatch(this::holdsUnknown))) {
                return unknown(term, operands);
            }
            throw e;
        }
        if (filtersGaps && result instanceof List<?> items) {
            return OpenLists.filtered(items, UnknownTerms.call(term, operands));
        } else if (term.changesInput() && guards.isActive()) {
            guards.changed(operands.get(0), UnknownTerms.of(term, operands));
        }
        return usesSecret(term, operands) ? ofSecret(term, operands, result) : result;
    }

    private Unknown unknown(Term term, List<@Nullable Object> operands) {
        Unknown value = UnknownTerms.of(term, operands);
        if (term.changesInput()) {
            guards.changed(operands.get(0), value);
        }
        return value;
    }

    private CharSequence ofSecret(Term term, List<@Nullable Object> operands, @Nullable Object result) {
        if (operands.get(0) instanceof String input
                && !SecretTrail.DIGEST.matcher(input).matches()
                && result instanceof String text
                && SecretTrail.DIGEST.matcher(text).find()) {
            // The text around a secret stays readable, as after 'indent'.
            return Unknown.replacing(text, SecretTrail.DIGEST, digest -> {
                List<@Nullable Object> alone = new ArrayList<>(operands);
                alone.set(0, digest.group());
                return UnknownTerms.of(term, alone);
            });
        }
        return UnknownTerms.of(term, operands);
    }

    /** The result of a filter that another one, such as {@code map}, applies to an item. */
    @Nullable
    Object called(String name, List<@Nullable Object> given, @Nullable Object result) {
        return result instanceof String && !CHOOSING.contains(name) && isSecret(given.get(0))
                ? Unknown.of(name + "(" + UnknownTerms.listed(given) + ")")
                : result;
    }

    /** Whether the text that is looked for comes before the first unknown part. */
    private static boolean surelyContains(String operator, List<@Nullable Object> operands) {
        int text = operator.equals("in") ? 1 : 0;
        return (operator.equals("in") || operator.equals("contains"))
                && operands.get(text) instanceof Unknown unknown
                && operands.get(1 - text) instanceof String word
                && unknown.knownStart().contains(word);
    }

    /** Whether it only drops or moves the items of a list whose gaps are all that is unknown. */
    private boolean filtersGaps(Term term, List<@Nullable Object> operands) {
        return OpenLists.keepsItems(term, operands)
                && !guards.holdsUnknown(operands.subList(1, operands.size()))
                && Python.list(operands.get(0)).stream()
                        .allMatch(item -> Unknown.isGap(item) || !guards.holdsUnknown(item));
    }

    private boolean isUnknown(Term term, List<@Nullable Object> operands) {
        if (operands.isEmpty()) {
            return false;
        }
        String name = term.name();
        Object input = operands.get(0);
        if (term.kind() == Term.Kind.ATTRIBUTE) {
            return operands.get(1) instanceof Unknown
                    || OpenLists.is(input)
                    || (input instanceof Unknown && UnknownTerms.route(input) == null);
        } else if (term.kind() == Term.Kind.CONDITION) {
            return OpenLists.tested(input) instanceof Unknown;
        } else if (term.kind() == Term.Kind.MAPPING) {
            return IntStream.range(0, operands.size() / 2).anyMatch(i -> operands.get(2 * i) instanceof Unknown);
        } else if (name.equals("~")) {
            return operands.stream().anyMatch(this::hidesUnknown);
        } else if (!looksAt(term, operands)) {
            return false;
        } else if (OpenLists.decides(term, operands)) {
            return true;
        } else if (CHOOSING.contains(name)) {
            return input instanceof Unknown;
        }
        boolean anyUnknown = operands.stream().anyMatch(Unknown.class::isInstance);
        if (name.equals("join")
                && term.kind() == Term.Kind.FILTER
                && operands.size() <= 2
                && term.named().isEmpty()) {
            return anyUnknown
                    || (input instanceof List<?> items && items.stream().anyMatch(this::hidesUnknown));
        }
        boolean looksUp = term.kind() == Term.Kind.COMPARISON && name.endsWith("in") && operands.get(1) instanceof Map;
        return looksUp
                ? guards.holdsUnknown(input)
                : REARRANGING.contains(name) ? anyUnknown : guards.holdsUnknown(operands);
    }

    private boolean holdsUnknown(@Nullable Object value) {
        Sizes.checkContent(value);
        return guards.holdsUnknown(value);
    }

    /** Whether it is a list or a mapping with an unknown, which its text would not show as one. */
    private boolean hidesUnknown(@Nullable Object value) {
        return !(value instanceof Unknown) && guards.holdsUnknown(value);
    }

    /** Macros and joined strings only pass their operands on. */
    private static boolean looksAt(Term term, List<@Nullable Object> operands) {
        if (term.kind() == Term.Kind.METHOD) {
            return !MacroValue.isCalled(term, operands);
        }
        return term.kind() == Term.Kind.FUNCTION
                ? term.name().equals("range")
                : term.computes() && !term.name().equals("~");
    }

    private boolean usesSecret(Term term, List<@Nullable Object> operands) {
        return secrets != null
                && operands.stream().anyMatch(this::isSecret)
                && looksAt(term, operands)
                && !CHOOSING.contains(term.name())
                && !term.name().equals("+")
                && !term.name().equals("get");
    }

    private boolean isSecret(@Nullable Object value) {
        return secrets != null
                && value instanceof String text
                && secrets.isSecret(text)
                && SecretTrail.DIGEST.matcher(text).find();
    }
}
