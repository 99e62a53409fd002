package dev.suil.internal.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lists of unknown length, from a lookup of facts that are not saved. Such a list has gaps: {@link Unknown} items that stand for
 * any number of values. Its other items stay known, but no position does.
 */
public final class OpenLists {
    /** A noncharacter at both ends of a gap. */
    static final String MARK = Character.toString(0xFDD2);

    private static final Pattern GAP = Pattern.compile(MARK + "[^" + MARK + "]*" + MARK);
    /** The filters that only drop or move items. */
    private static final Set<String> KEEPING_ITEMS = Set.of("unique", "sort", "reverse", "without", "difference");
    /** What needs neither the number nor the positions of the items. */
    private static final Set<String> ANY_LENGTH =
            Set.of("list", "merge", "+", "extend", "append", "defined", "undefined", "mandatory");

    private OpenLists() {}

    static String gap(String unknown) {
        return MARK + unknown + MARK;
    }

    public static boolean isGap(@Nullable Object item) {
        return item instanceof String text && text.startsWith(MARK);
    }

    /** One of the values of a gap; any other item as it is. */
    public static @Nullable Object single(@Nullable Object item) {
        return isGap(item) ? String.valueOf(item).replace(MARK, "") : item;
    }

    /** The gaps in a text that has the items of a list. */
    public static List<String> gaps(String text) {
        return GAP.matcher(text).results().map(MatchResult::group).toList();
    }

    public static boolean is(@Nullable Object value) {
        return value instanceof List<?> list && list.stream().anyMatch(OpenLists::isGap);
    }

    /** {@code value} for a condition: an unknown if it has only gaps, and so may be empty. */
    static @Nullable Object tested(@Nullable Object value) {
        return value instanceof List<?> list && !list.isEmpty() && list.stream().allMatch(OpenLists::isGap)
                ? Unknown.of(Unknown.written(value))
                : value;
    }

    /** Whether the result of {@code term} depends on the length of its input, and that is unknown. */
    static boolean decides(Term term, List<@Nullable Object> operands) {
        if (term.name().equals("default") || term.name().equals("d")) {
            return Unknown.is(tested(operands.get(0)))
                    && !(operands.size() > 1 && List.of().equals(operands.get(1)) && is(operands.get(0)));
        }
        return is(operands.get(0)) && !ANY_LENGTH.contains(term.name());
    }

    static boolean keepsItems(Term term, List<@Nullable Object> operands) {
        return term.kind() == Term.Kind.FILTER && KEEPING_ITEMS.contains(term.name()) && is(operands.get(0));
    }

    /** Returns {@code items} with {@code filter} noted in each gap, because it is yet to be applied to these values. */
    static List<@Nullable Object> filtered(List<?> items, String filter) {
        List<@Nullable Object> noted = new ArrayList<>(items);
        noted.replaceAll(item -> isGap(item) ? Unknown.extended(String.valueOf(item), " | " + filter) : item);
        return noted;
    }

    /** The text of a loop's round. That of a gap names it, so that loops over different gaps never read the same. */
    static String round(@Nullable Object item, String text) {
        if (!isGap(item)) {
            return text;
        }
        String shown = Unknown.shown(text);
        return shown.contains(Unknown.shown(String.valueOf(item))) || shown.contains(Unknown.written(item))
                ? text
                : Unknown.block("for " + Unknown.written(item)) + text;
    }
}
