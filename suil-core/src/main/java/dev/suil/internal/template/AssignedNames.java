package dev.suil.internal.template;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.python.Python;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What {@code for} and {@code set} assign to: a name, or several that each get one item of the value.
 *
 * @param name null if there are several
 */
record AssignedNames(@Nullable String name, List<AssignedNames> parts) {

    static AssignedNames read(ExpressionReader reader) {
        List<AssignedNames> parts = new ArrayList<>();
        do {
            if (reader.take("(")) {
                parts.add(read(reader));
                reader.expect(")");
            } else {
                parts.add(new AssignedNames(reader.parseNewVariableName(), List.of()));
            }
        } while (reader.take(","));
        return parts.size() == 1 ? parts.get(0) : new AssignedNames(null, parts);
    }

    List<String> names() {
        return name != null
                ? List.of(name)
                : parts.stream().flatMap(part -> part.names().stream()).toList();
    }

    void assign(@Nullable Object value, BiConsumer<String, @Nullable Object> variables) {
        if (name != null) {
            variables.accept(name, value);
            return;
        } else if (Rendering.guards() != null && (Unknown.is(value) || OpenLists.is(value))) {
            for (int i = 0; i < parts.size(); i++) {
                parts.get(i).assign(Unknown.child(value, i), variables);
            }
            return;
        } else if (Rendering.isUnknown(value)) {
            parts.forEach(part -> part.assign(value, variables));
            return;
        }
        List<?> items = value instanceof Map.Entry<?, ?> entry
                ? Arrays.asList(entry.getKey(), entry.getValue())
                : Python.list(value);
        if (items.size() != parts.size()) {
            throw new IllegalArgumentException(Messages.text("AssignedNames.count", parts.size()));
        }
        for (int i = 0; i < items.size(); i++) {
            parts.get(i).assign(items.get(i), variables);
        }
    }
}
