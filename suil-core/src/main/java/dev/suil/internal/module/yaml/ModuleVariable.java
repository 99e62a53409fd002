package dev.suil.internal.module.yaml;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.TemplateValues;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.Text;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A variable under {@code vars} in a {@code module.yaml}.
 *
 * @param value the value, whose strings are rendered with {@code texts}
 * @param texts the compiled templates, keyed by source location
 */
record ModuleVariable(String name, Value value, Map<Origin, Text> texts) {

    /**
     * Reads a variable.
     *
     * @throws TemplateException if a string in it cannot be compiled
     */
    static ModuleVariable of(String name, Value value, Templates templates) {
        Map<Origin, Text> texts = new LinkedHashMap<>();
        compile(value, templates, texts);
        return new ModuleVariable(name, value, texts);
    }

    private static void compile(Value value, Templates templates, Map<Origin, Text> texts) {
        if (value instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                compile(mapping.entries().value(i), templates, texts);
            }
        } else if (value instanceof Sequence sequence) {
            sequence.items().forEach(item -> compile(item, templates, texts));
        } else if (value instanceof Scalar scalar && scalar.type() == Scalar.Type.TEXT && !scalar.word()) {
            texts.put(scalar.origin(), templates.text(scalar.text(), scalar.origin()));
        }
    }

    KeyPath path() {
        return KeyPath.of("vars", name);
    }

    List<Problem> check(VariableNames known) {
        return texts.values().stream()
                .flatMap(text -> text.check(known).stream())
                .toList();
    }

    /** Whether the variable uses one of {@code names}. */
    boolean uses(List<String> names) {
        return texts.values().stream().anyMatch(text -> text.names().stream().anyMatch(names::contains));
    }

    /**
     * Renders the value.
     *
     * @throws TemplateException if a string in it cannot be rendered
     */
    Variables.Found render(Variables variables, ModuleScope scope) {
        @Nullable Object revealed = render(value, variables, scope);
        return variables.confidential()
                ? new Variables.Found(render(value, variables.publicly(), scope), revealed)
                : Variables.Found.of(revealed);
    }

    private @Nullable Object render(Value value, Variables variables, ModuleScope scope) {
        if (value instanceof Mapping mapping) {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            for (int i = 0; i < mapping.entries().size(); i++) {
                map.put(mapping.entries().key(i), render(mapping.entries().value(i), variables, scope));
            }
            return map;
        } else if (value instanceof Sequence sequence) {
            List<@Nullable Object> list = new ArrayList<>();
            sequence.items().forEach(item -> list.add(render(item, variables, scope)));
            return list;
        }
        @Nullable Text text = texts.get(value.origin());
        return text != null
                ? text.value(variables)
                : scope.meant(new TemplateValues(variables::reveal, false).of(value));
    }
}
