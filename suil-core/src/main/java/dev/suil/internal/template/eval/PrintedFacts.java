package dev.suil.internal.template.eval;

import dev.suil.internal.template.syntax.Statement;
import dev.suil.internal.template.syntax.Term;
import dev.suil.internal.template.value.Undefined;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which of some facts go into the text of an item, directly or through variables. A fact that only decides a
 * condition is not printed. For one declaration on one thread.
 */
public final class PrintedFacts {

    private static final Set<String> EXPECTING_NULL = Set.of("default", "d", "ternary", "or");

    /** @param expectsNull whether the template has an answer for null, such as a {@code default} */
    public record Use(String fact, boolean expectsNull) {}

    private final Set<String> followed;
    private final List<Use> uses = new ArrayList<>();
    private final Map<String, List<Use>> variables = new HashMap<>();
    private @Nullable Term outer;

    public PrintedFacts(Set<String> followed) {
        this.followed = followed;
    }

    /** Runs {@code step}, and returns what it has printed. That does not count for the text around it. */
    public List<Use> during(Runnable step) {
        Map<String, List<Use>> before = new HashMap<>(variables);
        int first = uses.size();
        step.run();
        variables.clear();
        variables.putAll(before);
        return take(first);
    }

    /** What the enclosing steps have printed so far, such as the fields of a group. */
    public List<Use> around() {
        return List.copyOf(uses);
    }

    /** Computes the value of variables. Its facts are printed wherever one of them is. */
    public <T extends @Nullable Object> T assigning(List<String> names, Supplier<T> value) {
        int first = uses.size();
        try {
            return value.get();
        } finally {
            List<Use> own = take(first);
            names.forEach(name -> variables.put(name, own));
        }
    }

    /** Computes the list of a loop, which may be null. */
    @Nullable
    Object looping(Supplier<@Nullable Object> list) {
        int first = uses.size();
        Object value = list.get();
        expectNull(first);
        return value;
    }

    public void read(String variable) {
        uses.addAll(variables.getOrDefault(variable, List.of()));
    }

    @Nullable
    Object evaluate(Term term, Supplier<@Nullable Object> rule) {
        Term around = outer;
        int first = uses.size();
        if (term.kind() == Term.Kind.VARIABLE) {
            read(term.name());
        }
        Object value;
        outer = term;
        try {
            value = rule.get();
        } finally {
            outer = around;
        }
        if (uses.size() > first) {
            if (isCondition(term)) {
                take(first);
            } else if (term.kind() == Term.Kind.ATTRIBUTE
                    ? hasValue(value)
                    : term.kind() != Term.Kind.VARIABLE && EXPECTING_NULL.contains(term.name())) {
                expectNull(first);
            }
        }
        if (around != null
                && asksFacts(around)
                && around.parts().get(1).equals(term)
                && value instanceof String name
                && followed.contains(name)) {
            uses.add(new Use(name, false));
        }
        return value;
    }

    /** {@code facts.name}, {@code facts[name]} or {@code facts.get(name)} */
    private static boolean asksFacts(Term term) {
        return term.parts().size() > 1
                && (term.kind() == Term.Kind.ATTRIBUTE || term.name().equals("get"))
                && term.parts().get(0).keys().equals(List.of("facts"));
    }

    /** Notes the facts that {@code body} would print if they passed its {@code condition}. */
    void guarded(Term condition, Statement body) {
        for (String fact : followed) {
            Predicate<Term> reads = term -> term.keys().equals(List.of("facts", fact));
            if (condition.has(reads) && body.has(reads)) {
                uses.add(new Use(fact, true));
            }
        }
    }

    /** Another key of the same variable may hold the fact. */
    private static boolean hasValue(@Nullable Object value) {
        return value != null && !(value instanceof Undefined) && !"".equals(value);
    }

    private static boolean isCondition(Term term) {
        return switch (term.kind()) {
            case CONDITION, TEST, COMPARISON -> true;
            default -> term.kind() == Term.Kind.LOGIC && term.name().equals("and");
        };
    }

    private void expectNull(int first) {
        uses.subList(first, uses.size()).replaceAll(use -> new Use(use.fact(), true));
    }

    private List<Use> take(int first) {
        List<Use> own = uses.subList(first, uses.size());
        List<Use> taken = own.stream().distinct().toList();
        own.clear();
        return taken;
    }
}
