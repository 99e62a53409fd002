package dev.suil.internal.template.syntax;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@code for} and {@code set} assign to: a name, or several that each get one item of the value.
 *
 * @param name null if there are several
 */
public record AssignedNames(@Nullable String name, List<AssignedNames> parts) {

    static AssignedNames of(String name) {
        return new AssignedNames(name, List.of());
    }

    public List<String> names() {
        return name != null
                ? List.of(name)
                : parts.stream().flatMap(part -> part.names().stream()).toList();
    }
}
