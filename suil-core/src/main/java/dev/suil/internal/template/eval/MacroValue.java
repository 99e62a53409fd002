package dev.suil.internal.template.eval;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.syntax.MistakeException;
import dev.suil.internal.template.syntax.Term;
import dev.suil.internal.template.value.Tuple;
import dev.suil.internal.template.value.Undefined;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes a macro a value that can be called. It sees the variables around its definition. */
final class MacroValue {

    private static final String WHAT = Messages.text("Rendering.macro");

    private MacroValue() {}

    static Builtin of(Term definition, TemplateScope around, Rendering rendering) {
        Term.Macro macro = definition.macro();
        List<String> accepted = new ArrayList<>(macro.parameters());
        accepted.add(macro.open() ? "*" : Term.Macro.CALLER);
        return new Builtin(accepted, (input, args) -> {
            rendering.count(WHAT, around, definition.line());
            TemplateScope scope = around.inner();
            for (String name : macro.parameters()) {
                Term otherwise = macro.defaults().get(name);
                scope.put(
                        name,
                        args.given(name)
                                ? args.raw(name)
                                : otherwise != null
                                        ? rendering.terms.evaluate(otherwise, scope)
                                        : new Undefined(() -> new MistakeException(
                                                Messages.text("Macros.missingArgument", name),
                                                null,
                                                around.file(),
                                                definition.line())));
            }
            if (args.named().containsKey(Term.Macro.CALLER)) {
                scope.put(Term.Macro.CALLER, args.named().get(Term.Macro.CALLER));
            }
            if (macro.open()) {
                Map<String, @Nullable Object> named = new LinkedHashMap<>(args.named());
                named.keySet()
                        .removeIf(name -> name.equals(Term.Macro.CALLER)
                                || macro.parameters().contains(name));
                scope.put("kwargs", named);
                scope.put("varargs", new Tuple(args.from(macro.parameters().size())));
            }
            return rendering.statements.captured(macro.body(), scope);
        });
    }

    /** Whether the method {@code call} is a macro of an imported file. */
    static boolean isCalled(Term call, List<@Nullable Object> operands) {
        return operands.get(0) instanceof Map<?, ?> file && file.get(call.name()) instanceof Builtin;
    }
}
