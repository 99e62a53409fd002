package dev.suil.internal.template.eval;

import dev.suil.internal.template.syntax.Term;
import dev.suil.internal.template.value.Unknown;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists of unknown length, from a lookup of facts that are not saved. Such a list has {@link Unknown#isGap gaps}, which
 * stand for any number of values. Its other items stay known, but no position does.
 */
public final class OpenLists {

    /** The filters that only drop or move items. */
    private static final Set<String> KEEPING_ITEMS = Set.of("unique", "sort", "reverse", "without", "difference");

    /** What needs neither the number nor the positions of the items. */
    private static final Set<String> ANY_LENGTH =
            Set.of("list", "merge", "+", "extend", "append", "defined", "undefined", "mandatory");

    private OpenLists() {}

    public static boolean is(@Nullable Object value) {
        return value instanceof List<?> list && list.stream().anyMatch(Unknown::isGap);
    }

    /** {@code value} for a condition: an unknown if it has only gaps, and so may be empty. */
    static @Nullable Object tested(@Nullable Object value) {
        return value instanceof List<?> list && !list.isEmpty() && list.stream().allMatch(Unknown::isGap)
                ? Unknown.of(UnknownTerms.written(value))
                : value;
    }

    /** Whether the result of {@code term} depends on the length of its input, and that is unknown. */
    static boolean decides(Term term, List<@Nullable Object> operands) {
        if (term.name().equals("default") || term.name().equals("d")) {
            // Only its second argument makes the filter replace an empty list.
            return operands.size() > 2
                    && tested(operands.get(0)) instanceof Unknown
                    && !List.of().equals(operands.get(1));
        }
        return is(operands.get(0)) && !ANY_LENGTH.contains(term.name());
    }

    static boolean keepsItems(Term term, List<@Nullable Object> operands) {
        return term.kind() == Term.Kind.FILTER && KEEPING_ITEMS.contains(term.name()) && is(operands.get(0));
    }

    /** Returns {@code items} with {@code filter} noted in each gap, because it is yet to be applied to these values. */
    static List<@Nullable Object> filtered(List<?> items, String filter) {
        List<@Nullable Object> noted = new ArrayList<>(items);
        noted.replaceAll(
                item -> item instanceof Unknown gap && Unknown.isGap(gap) ? gap.extended(" | " + filter) : item);
        return noted;
    }

    /** The text of a loop's round. That of a gap names it, so that loops over different gaps never read the same. */
    static CharSequence round(@Nullable Object item, CharSequence text) {
        String shown = text.toString();
        return !Unknown.isGap(item)
                        || shown.contains(String.valueOf(item))
                        || shown.contains(UnknownTerms.written(item))
                ? text
                : Unknown.join("", List.of(Unknown.block("for " + UnknownTerms.written(item)), text));
    }
}
