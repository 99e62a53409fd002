package dev.suil.internal.template;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.template.eval.JoinedLine;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JoinedLinesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a\nb {% if x %}yes{% else %}no{% endif %}\nc\n",
                "a\r\nb {% if not x %}yes{% endif %}\r\nc\r\n",
                "a\nb {# why #}\nc\n",
                "a\nb {% for x in xs %}{{ x }} {% endfor %}\nc\n",
                "a\ncolor #fff {% if x %}b{% endif %}\nc\n",
                "a\n# b {% if x %}b{% endif %}\n# c\n"
            })
    void tagThatJoinsTwoLinesIsFound(String text) {
        assertThat(joined(text)).singleElement().satisfies(line -> {
            assertThat(line.place().line()).isEqualTo(2);
            assertThat(line.isCommentedOut()).isFalse();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"# port", "  ; port", "// port", "-- port", "port 80 # web"})
    void lineThatJoinsACommentIsCommentedOut(String first) {
        assertThat(joined(first + " {% if x %}b{% endif %}\nlisten 80\n"))
                .singleElement()
                .matches(JoinedLine::isCommentedOut);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a\n{% for x in xs %}\n{{ x }}\n{% endfor %}\nb\n",
                "a\n{%- if x -%}\nb\n{%- endif -%}\nc\n",
                "a {% if x %}b{% endif %}\n\nc\n",
                "a {% if x %}b{% endif %}\n",
                "a {% if x %}b{% endif +%}\nc\n",
                "a {% if x %}b{% endif -%}\nc\n",
                "{%- set x = 1 %}\na\n",
                "{# two\nlines #}\na\n",
                "  {% if x %}\na\n  {% endif %}\nb\n",
                "{% if not x %}\na {% if x %}b{% endif %}\nc\n{% endif %}\n",
                "#jinja2: trim_blocks: False\na {% if x %}b{% endif %}\nc\n",
                "{% raw %}\na {% if x %}b{% endif %}\nc\n{% endraw %}\n"
            })
    void linesThatStayApartOrAreJoinedOnPurposeAreNotFound(String text) {
        assertThat(joined(text)).isEmpty();
    }

    private static List<JoinedLine> joined(String text) {
        Variables variables = TestTemplate.variables(Map.of("x", true, "xs", List.of("p", "q")));
        assertThat(TestTemplate.render(text, variables)).isNotNull();
        return variables.joinedLines();
    }
}
