package dev.suil.internal.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.suil.data.Origin;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.support.text.Messages;
import dev.suil.testing.Sample;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged template renders, or ends with an error of suil's own that has its line. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class MalformedTemplatesTest {

    private static final List<String> PIECES = List.of("""
            {{·}}·{%·%}·{#·#}·{%-·-%}·+%}·{·}·(·)·[·]·'·"·\\·|·.·,·:·=·~·*·**·-·?·..·1e·0x·é·\uD83D\uDE00·\r· if · else · is · not · in
            ·{% if t %}·{% else %}·{% endif %}·{% for x in xs %}·{% endfor %}·{% raw %}·{% endraw %}·{% set v %}·{% endset %}
            ·{% macro m( %}·{% endmacro %}·{% call %}·{% block b %}·{% endblock %}·{% extends 't' %}·{% include 't' %}·{% from 'macros' %}
            ·{% filter %}·{% with = %}·{% %}·{{ }}·#jinja2: x""".split("·", -1));

    private final Map<String, Object> data = new HashMap<>();

    MalformedTemplatesTest() {
        ((Map<?, ?>) Objects.requireNonNull(JsonTrees.parse(RandomTemplates.DATA)))
                .forEach((key, value) -> data.put(key.toString(), value));
    }

    @Test
    void damagedTemplateEndsWithItsLine() {
        RandomTemplates templates = new RandomTemplates(Map.of());
        Random random = new Random(Sample.seed());
        int refused = 0;
        for (int i = 0; i < 10_000; i++) {
            StringBuilder source = new StringBuilder(templates.next() + "\n" + templates.next());
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                int start = random.nextInt(source.length() + 1);
                int end = Math.min(source.length(), start + random.nextInt(4) * random.nextInt(4));
                source.replace(start, end, random.nextInt(4) == 0 ? "" : PIECES.get(random.nextInt(PIECES.size())));
            }
            refused += isRefused(source.toString()) ? 1 : 0;
        }
        assertThat(refused).isBetween(5_000, 9_900);
    }

    @ParameterizedTest
    @ValueSource(strings = {"(", "[", "{'a': ", "not ", "-", "1 + ", "w | ", "t if ", "}}{% if t %}{{ 1 ", "m."})
    void deepOrLongExpressionEndsWithItsLine(String part) {
        assertThat(isRefused("a\n{{ " + part.repeat(50_000) + " }}")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            {% for x in xs %}{% if x %}{% endfor %}  ; add '{% endif %}'
            {% if t %}{% else if z %}{% endif %}     ; write 'elif'
            {% if {{ n }} > 1 %}{% endif %}          ; without '{{' and '}}'
            {{ '80' > 1 }}                           ; '| int'
            {{ 'port' + 80 }}                        ; '~'
            docker ps --format "{{.Names}}"          ; {% raw %}
            """)
    void usualMistakeHasAHint(String source, String hint) {
        assertThat(catchThrowableOfType(TemplateException.class, () -> TestTemplate.render(source))
                        .problem()
                        .hint())
                .contains(hint);
    }

    @Test
    void keyWithoutAValueIsNamedAsSuch() {
        assertThat(catchThrowableOfType(
                        TemplateException.class, () -> TestTemplate.render("{{ {'a': 1}['a' if false] }}")))
                .hasMessageContaining("the key between");
    }

    private boolean isRefused(String source) {
        try {
            assertThat(TestTemplate.render(source, TestTemplate.variables(data)))
                    .isNotNull();
            return false;
        } catch (TemplateException e) {
            Origin place = Objects.requireNonNull(e.problem().place());
            assertThat(place.file()).as(source).startsWith("templates/");
            assertThat(place.line())
                    .as(source)
                    .isBetween(1, (int) source.lines().count() + 1);
            assertThat(e.problem().message()).as(source).isNotEqualTo(Messages.text("TemplateErrors.cannotRender"));
            return true;
        }
    }
}
