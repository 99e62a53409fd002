package dev.suil.internal.template.eval;

import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.filters.OwnFilters;
import dev.suil.internal.template.python.Numbers;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.python.Versions;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Undefined;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a condition of a phase whose result depends on a meaning that its author may not expect. A node in the wrong
 * phase shows in no plan: it is only changed too early or too late.
 */
final class PhaseDoubts {

    private PhaseDoubts() {}

    static void checkTested(String text) {
        refuseIf(!text.isEmpty() && !Truth.ofText(text), () -> Messages.text("PhaseDoubts.truth"));
    }

    /** @param name an operator, or the name of a filter, test, method or function */
    static void check(String name, List<@Nullable Object> operands) {
        Object a = operands.isEmpty() ? null : operands.get(0);
        Object b = operands.size() < 2 ? null : operands.get(1);
        switch (name) {
            case "==", "!=", "equals" -> checkEqual(a, b);
            case "in", "not in" -> checkItems(b, a);
            case "contains" -> checkItems(a, b);
            case "<", "<=", ">", ">=" -> checkOrder(a, b);
            case "/" ->
                refuseIf(
                        Numbers.isWhole(a) && Numbers.isWhole(b) && Python.isTrue(Numbers.calculate("%", a, b)),
                        () -> Messages.text("PhaseDoubts.division"));
            case "default", "d" ->
                refuseIf(
                        operands.size() == 2
                                && !(a instanceof Undefined)
                                && OwnFilters.isEmpty(a)
                                && !OwnFilters.isEmpty(b),
                        () -> Messages.text("PhaseDoubts.default"));
            case "defined", "undefined" -> refuseIf(a == null, () -> Messages.text("PhaseDoubts.defined"));
            case "hash" -> refuseIf(operands.size() == 1, () -> Messages.text("PhaseDoubts.hash"));
            case "range" -> refuseIf(operands.size() == 2, () -> Messages.text("PhaseDoubts.range"));
            default -> {}
        }
    }

    private static void checkItems(@Nullable Object list, @Nullable Object item) {
        if (list instanceof Collection<?> items && !Python.contains(list, item)) {
            items.forEach(one -> checkEqual(one, item));
        }
    }

    /** Two values that look alike must be equal, and two that do not must differ. */
    private static void checkEqual(@Nullable Object a, @Nullable Object b) {
        refuseIf(
                (a instanceof Collection && isSingle(b)) || (b instanceof Collection && isSingle(a)),
                () -> Messages.text("PhaseDoubts.list"));
        if (isSingle(a) && isSingle(b) && !(a instanceof Number && b instanceof Number)) {
            Boolean truth = Truth.ofWord(Python.plain(a));
            boolean alike = a instanceof Boolean || b instanceof Boolean
                    ? truth != null && truth.equals(Truth.ofWord(Python.plain(b)))
                    : Python.plain(a).equals(Python.plain(b));
            refuseIf(alike != Python.equal(a, b), () -> Messages.text("PhaseDoubts.equal"));
        }
    }

    private static void checkOrder(@Nullable Object a, @Nullable Object b) {
        if (isVersion(a) && isVersion(b) && !(a instanceof Number && b instanceof Number)) {
            int asVersions = Integer.signum(Versions.compare(Python.plain(a), Python.plain(b)));
            refuseIf(asVersions != Integer.signum(Python.compare(a, b)), () -> Messages.text("PhaseDoubts.order"));
        }
    }

    private static boolean isSingle(@Nullable Object value) {
        return MarkedText.unmarked(value) instanceof String || value instanceof Number || value instanceof Boolean;
    }

    private static boolean isVersion(@Nullable Object value) {
        return isSingle(value) && Python.plain(value).matches("(?s)\\d.*");
    }

    private static void refuseIf(boolean doubtful, Supplier<String> message) {
        if (doubtful) {
            throw new IllegalArgumentException(message.get());
        }
    }
}
