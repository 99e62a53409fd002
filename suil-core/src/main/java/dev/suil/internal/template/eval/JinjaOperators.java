package dev.suil.internal.template.eval;

import dev.suil.internal.template.python.Builtins;
import dev.suil.internal.template.python.Numbers;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.value.Undefined;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operators whose result depends only on their operands. */
final class JinjaOperators {

    private JinjaOperators() {}

    static Object apply(String symbol, List<@Nullable Object> operands) {
        Object a = operands.get(0);
        if (operands.size() == 1) {
            return symbol.equals("-") ? Numbers.negated(a) : Numbers.negated(Numbers.negated(a));
        }
        Object b = operands.get(1);
        return switch (symbol) {
            case "==", "equals" -> Python.equal(a, b);
            case "!=" -> !Python.equal(a, b);
            case "<" -> haveOrder(a, b) && Python.compare(a, b) < 0;
            case "<=" -> haveOrder(a, b) && Python.compare(a, b) <= 0;
            case ">" -> haveOrder(a, b) && Python.compare(a, b) > 0;
            case ">=" -> haveOrder(a, b) && Python.compare(a, b) >= 0;
            case "in" -> Python.contains(b, a);
            case "not in" -> !Python.contains(b, a);
            case "contains" -> Python.contains(a, b);
            case "~" -> Python.joined(operands, "");
            case ".." -> Builtins.range(a, Numbers.calculate("+", b, 1L), 1L);
            default -> Numbers.calculate(symbol, a, b);
        };
    }

    /** A value that may be missing, and is, is neither smaller nor larger than any other. */
    private static boolean haveOrder(@Nullable Object a, @Nullable Object b) {
        return !Undefined.isEmpty(a) && !Undefined.isEmpty(b);
    }
}
