package dev.suil.internal.template;

import dev.suil.data.Secret;
import dev.suil.internal.template.reads.VariableNames;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders a text as the file {@code templates/t}, beside the files {@code base} and {@code macros}. */
public final class TestTemplate {

    private TestTemplate() {}

    public static Variables variables(Map<String, ?> data) {
        Map<String, @Nullable Object> values = new HashMap<>(data);
        return Variables.of(new VariableNames(Map.of()).with(values.keySet()), reveal -> values, Secret::digest);
    }

    public static String render(String source) {
        return render(source, variables(Map.of()));
    }

    public static String render(String source, Variables variables) {
        Map<String, String> files = Map.of(
                "templates/t", source,
                "templates/base", "listen {% block port %}80{% endblock %};",
                "templates/macros", "{% macro listen(port) %}listen {{ port }};{% endmacro %}");
        return new Templates("templates", file -> Optional.ofNullable(files.get(file)))
                .file("t")
                .render(variables);
    }
}
