package dev.suil.internal.template;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.data.Secret;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Generated templates give the same text in suil and in Jinja2, or suil refuses them and names the place. */
@Needs(programs = "/usr/lib/python3/dist-packages/jinja2")
@Tag(Tier.VERIFY)
class SameAsJinjaTest {

    private static final String PYTHON = "/usr/bin/python3";

    private final RandomTemplates templates = new RandomTemplates(Map.of());

    @Test
    void resultIsEqualOrRefusedWithItsPlace() throws IOException, InterruptedException {
        List<String> sources = new ArrayList<>();
        for (int i = 0; i < 1200; i++) {
            sources.add(templates.next());
        }
        JsonNode expected = jinja(sources);

        List<String> different = new ArrayList<>();
        List<String> refused = new ArrayList<>();
        int equal = 0;
        for (int i = 0; i < sources.size(); i++) {
            String source = sources.get(i);
            JsonNode wanted = expected.get(i);
            try {
                String text = suil(source);
                if (text.equals(wanted.textValue())) {
                    equal++;
                } else if (!wanted.isBoolean()) {
                    different.add(source + " gives <" + text + ">, not " + wanted);
                }
            } catch (TemplateException e) {
                assertThat(String.valueOf(e.problem().place())).as(source).matches("templates/t:[1-9]\\d*:\\d+");
                if (wanted.isTextual()) {
                    refused.add(source + ": " + e.getMessage());
                }
            }
        }
        assertThat(different).isEmpty();
        assertThat(refused).hasSizeLessThan(sources.size() / 100);
        assertThat(equal).isGreaterThan(sources.size() / 2);
    }

    @Test
    void twoShapesThatJinjaRefusesKeepWorking() throws IOException {
        List<String> sources = List.of(
                "{% if z if t else n %}yes{% else %}no{% endif %}",
                "{% macro p() %}{{ w }}{% endmacro %}{{ p() }}, {% set w = 'new' %}{{ p() }}");

        assertThat(jinja(sources)).allMatch(JsonNode::isNull);
        assertThat(sources).map(SameAsJinjaTest::suil).containsExactly("no", "Word up, new");
    }

    private static String suil(String source) {
        Map<String, @Nullable Object> data = new HashMap<>();
        ((Map<?, ?>) Objects.requireNonNull(JsonTrees.parse(RandomTemplates.DATA)))
                .forEach((key, value) -> data.put(key.toString(), value));
        return new Templates("templates", file -> Optional.of(source))
                .file("t")
                .render(Variables.of(new VariableNames(Map.of()).with(data.keySet()), reveal -> data, Secret::digest));
    }

    private static JsonNode jinja(List<String> sources) throws IOException {
        ObjectMapper json = new ObjectMapper();
        Process python = new ProcessBuilder(PYTHON, "src/test/resources/dev/suil/internal/template/render.py")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (OutputStream in = python.getOutputStream()) {
            json.writeValue(in, Map.of("data", json.readTree(RandomTemplates.DATA), "templates", sources));
        }
        return json.readTree(python.getInputStream());
    }
}
