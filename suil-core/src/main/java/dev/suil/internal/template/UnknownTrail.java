package dev.suil.internal.template;

import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.python.Undefined;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.MacroAttributeProvider;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Follows the {@link Unknown} values through one rendering, and records its {@link RecordedReads}. Not thread-safe. */
final class UnknownTrail {
    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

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
            Term.SLICE);

    private final RecordedReads reads;
    private final @Nullable SecretTrail secrets;
    private final Guards guards;
    private @Nullable Frame frame;
    private final Set<Term> recorded = Collections.newSetFromMap(new IdentityHashMap<>(4));

    /** A term that is being evaluated, with the values of its finished parts. */
    private static final class Frame {
        final Term term;
        final @Nullable Frame outer;

        /** Its last finished part, and the part that had finished before this one. Most terms never need them. */
        @Nullable
        Frame last;

        @Nullable
        Frame previous;

        @Nullable
        Object result;

        @Nullable
        RuntimeException ofPart;

        Frame(Term term, @Nullable Frame outer) {
            this.term = term;
            this.outer = outer;
        }

        List<@Nullable Object> operands() {
            List<@Nullable Object> operands =
                    Arrays.asList(new Object[term.parts().size()]);
            for (Frame part = last; part != null; part = part.previous) {
                int position = position(part.term);
                if (position >= 0) {
                    operands.set(position, part.result);
                }
            }
            return operands;
        }

        @SuppressWarnings("ReferenceEquality") // equal terms can stand side by side
        int position(Term part) {
            for (int i = 0; i < term.parts().size(); i++) {
                if (term.parts().get(i) == part) {
                    return i;
                }
            }
            return -1;
        }
    }

    /** @param secrets null if the digests of secrets count as their values */
    UnknownTrail(RecordedReads reads, @Nullable SecretTrail secrets) {
        this.reads = reads;
        this.secrets = secrets;
        this.guards = new Guards(reads);
    }

    RecordedReads reads() {
        return reads;
    }

    Guards guards() {
        return guards;
    }

    /** @param rule calculates the term; null if nothing else watches it */
    @Nullable
    Object evaluate(
            Term term,
            @Nullable Supplier<@Nullable Object> rule,
            PebbleTemplateImpl self,
            EvaluationContextImpl context) {
        Frame outer = frame;
        Frame own = new Frame(term, outer);
        if (term.kind() == Term.Kind.LITERAL) {
            return finished(own, term.constant());
        }
        if (term.kind() == Term.Kind.VARIABLE && recorded.add(term)) {
            record(own);
        }
        Object result;
        frame = own;
        try {
            result = rule == null ? term.calculate(self, context) : rule.get();
            if (secrets != null || reads.mayHoldUnknown()) {
                result = guards.current(computed(term, own.operands(), result));
            }
        } catch (RuntimeException e) {
            if (e.equals(own.ofPart)
                    || !(isUnknown(term, own.operands())
                            || usesSecret(term, own.operands())
                            || (term.kind() == Term.Kind.FUNCTION
                                    && Calls.FUNCTIONS.contains(term.name())
                                    && guards.holdsUnknown(own.operands())))) {
                if (outer != null) {
                    outer.ofPart = e;
                }
                throw e;
            }
            noteChange(term, own.operands(), true);
            result = expression(term, own.operands());
        } finally {
            frame = outer;
        }
        return finished(own, result);
    }

    private @Nullable Object finished(Frame own, @Nullable Object result) {
        Frame outer = own.outer;
        own.last = null;
        // The terms in the body of a macro are no operands of its call.
        if (outer != null
                && ((outer.term.kind() != Term.Kind.FUNCTION && outer.term.kind() != Term.Kind.METHOD)
                        || outer.position(own.term) >= 0)) {
            own.result = result;
            own.previous = outer.last;
            outer.last = own;
        }
        if (secrets != null || reads.mayHoldUnknown()) {
            reads.isUnknown(result);
        }
        return result;
    }

    /** Records a variable with the fixed keys after it. Any other use reads all of it. */
    private void record(Frame variable) {
        List<String> keys = new ArrayList<>(List.of(variable.term.name()));
        Frame at = variable;
        while (at.outer != null && at.outer.term.kind() == Term.Kind.ATTRIBUTE && at.outer.position(at.term) == 0) {
            at = at.outer;
            String key = Term.text(at.term.parts().get(1));
            if (key == null) {
                break;
            }
            keys.add(key);
        }
        reads.variable(keys);
        if (keys.get(0).indexOf('_') > 0) {
            AnsibleVariables.sources(keys).forEach(reads::add);
        }
    }

    private @Nullable Object computed(Term term, List<@Nullable Object> operands, @Nullable Object result) {
        if (result instanceof List<?> items
                && OpenLists.keepsItems(term, operands)
                && !guards.holdsUnknown(operands.subList(1, operands.size()))
                && ((List<?>) Objects.requireNonNull(operands.get(0)))
                        .stream().allMatch(item -> OpenLists.isGap(item) || !guards.holdsUnknown(item))) {
            return OpenLists.filtered(items, call(term, operands));
        }
        boolean unknown = isUnknown(term, operands);
        noteChange(term, operands, unknown);
        if (unknown) {
            return expression(term, operands);
        }
        if (!usesSecret(term, operands)) {
            return result;
        }
        if (operands.get(0) instanceof String input
                && !DIGEST.matcher(input).matches()
                && result instanceof String text
                && DIGEST.matcher(text).find()) {
            // The text around a secret stays readable, as after 'indent'.
            return DIGEST.matcher(text).replaceAll(digest -> {
                List<@Nullable Object> alone = new ArrayList<>(operands);
                alone.set(0, digest.group());
                return Matcher.quoteReplacement(expression(term, alone));
            });
        }
        return expression(term, operands);
    }

    private void noteChange(Term term, List<@Nullable Object> operands, boolean unknown) {
        if (TemplateReads.changes(term) && (unknown || guards.isActive())) {
            guards.changed(operands.get(0), expression(term, operands));
        }
    }

    /** The result of a filter that another one, such as {@code map}, applies to an item. */
    @Nullable
    Object called(String name, List<@Nullable Object> given, @Nullable Object result) {
        return result instanceof String && !CHOOSING.contains(name) && isSecret(given.get(0))
                ? Unknown.of(name + "(" + Unknown.listed(given) + ")")
                : result;
    }

    private boolean isUnknown(Term term, List<@Nullable Object> operands) {
        if (operands.isEmpty()) {
            return false;
        }
        String name = term.name();
        if (term.kind() == Term.Kind.ATTRIBUTE) {
            return Unknown.is(operands.get(1))
                    || OpenLists.is(operands.get(0))
                    || (Unknown.is(operands.get(0)) && Unknown.route(operands.get(0)) == null);
        } else if (term.kind() == Term.Kind.CONDITION) {
            return Unknown.is(OpenLists.tested(operands.get(0)));
        } else if (name.equals("{")) {
            return IntStream.range(0, operands.size() / 2).anyMatch(i -> Unknown.is(operands.get(2 * i)));
        } else if (!looksAt(term, operands)
                || (term.kind() == Term.Kind.COMPARISON
                        && (name.equals("contains")
                                ? Unknown.surelyHas(operands.get(0), operands.get(1))
                                : name.equals("in") && Unknown.surelyHas(operands.get(1), operands.get(0))))) {
            return false;
        } else if (OpenLists.decides(term, operands)) {
            return true;
        } else if (CHOOSING.contains(name)) {
            return Unknown.is(operands.get(0));
        }
        boolean joins = name.equals("join")
                && term.kind() == Term.Kind.FILTER
                && operands.size() <= 2
                && term.constant() == null;
        return joins || REARRANGING.contains(name)
                ? operands.stream().anyMatch(Unknown::is)
                : guards.holdsUnknown(operands);
    }

    /** Macros and joined strings only pass their operands on. */
    private static boolean looksAt(Term term, List<@Nullable Object> operands) {
        if (term.kind() == Term.Kind.METHOD) {
            return !(operands.get(0) instanceof MacroAttributeProvider
                    || Python.item(operands.get(0), term.name(), null) instanceof Builtin);
        }
        return term.kind() == Term.Kind.FUNCTION
                ? term.name().equals("range")
                : term.computes() && !term.name().equals("~") && !term.name().equals(Term.JOINED);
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
                && DataAttributes.unwrapped(value) instanceof String text
                && secrets.isSecret(text)
                && DIGEST.matcher(text).find();
    }

    private static String expression(Term term, List<@Nullable Object> operands) {
        if (term.kind() == Term.Kind.OPERATOR || term.kind() == Term.Kind.COMPARISON) {
            operands.forEach(Undefined::used); // a missing name is a mistake beside any value
        }
        Object input = operands.get(0);
        String first = Unknown.operand(input);
        String name = term.name();
        String call = call(term, operands);
        return switch (term.kind()) {
            case ATTRIBUTE -> Unknown.child(input, operands.get(1));
            // A reviewer must see which items come and go, however long the list is.
            case FILTER ->
                name.equals("join") && OpenLists.is(input)
                        ? Unknown.block(first + " | " + call)
                        : Unknown.of(first + " | " + call);
            case TEST -> Unknown.of(first + " is " + call);
            case METHOD -> Unknown.of(first + "." + call + (operands.size() == 1 ? "()" : ""));
            case CONDITION -> Unknown.of(name.isEmpty() ? Unknown.written(input) : "not " + first);
            case OPERATOR, COMPARISON ->
                Unknown.of(
                        operands.size() == 1
                                ? name + first
                                : first + " " + name + " " + Unknown.operand(operands.get(1)));
            default -> Unknown.of(name + "(" + Unknown.listed(operands) + ")");
        };
    }

    /** The name of a filter, test or method, with its arguments. */
    private static String call(Term term, List<@Nullable Object> operands) {
        List<?> named = term.constant() instanceof List<?> names ? names : List.of();
        int positional = operands.size() - named.size();
        String rest = IntStream.range(1, operands.size())
                .mapToObj(
                        i -> (i < positional ? "" : named.get(i - positional) + "=") + Unknown.written(operands.get(i)))
                .collect(Collectors.joining(", "));
        return rest.isEmpty() ? term.name() : term.name() + "(" + rest + ")";
    }
}
