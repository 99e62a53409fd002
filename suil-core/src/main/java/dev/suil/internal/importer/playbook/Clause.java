package dev.suil.internal.importer.playbook;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A condition or a loop around an item.
 *
 * @param value an expression, or the list of a loop
 * @param entry the variable of a loop; null for a condition
 */
record Clause(
        Object value, List<DraftVariable> reads, @Nullable DraftVariable entry) {

    /** Stands for a condition or loop that is a gap. */
    static final Clause NEVER = new Clause("false", List.of(), null);

    boolean isLoop() {
        return entry != null;
    }

    /** Its value as a template. */
    Object template() {
        return value instanceof String expression ? Expressions.printed(expression) : value;
    }

    static List<DraftVariable> reads(List<Clause> clauses) {
        return clauses.stream()
                .flatMap(clause -> clause.reads.stream())
                .distinct()
                .toList();
    }

    /** One expression for conditions, for use between braces. */
    static String all(List<Clause> conditions) {
        return Expressions.moved(Expressions.all(
                conditions.stream().map(one -> one.value.toString()).toList()));
    }
}
