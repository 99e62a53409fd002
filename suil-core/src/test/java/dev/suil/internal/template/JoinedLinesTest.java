package dev.suil.internal.template;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Origin;
import dev.suil.problem.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JoinedLinesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a\n{%- for x in xs %}\n{{ x }}\n{%- endfor %}\n",
                "a\r\n{%- if x %}\r\nb\r\n{% endif %}",
                "a\nb {% if x %}yes{% else %}no{% endif %}\nc\n",
                "a\nb {# why #}\nc\n"
            })
    void tagThatJoinsTwoLinesIsReported(String text) {
        assertThat(JoinedLines.find("t", text, false).map(Problem::place).map(Origin::line))
                .contains(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a\n{% for x in xs %}\n{{ x }}\n{% endfor %}\nb\n",
                "a\n{%- if x -%}\nb\n{%- endif -%}\nc\n",
                "a {% if x %}b{% endif %}\n\nc\n",
                "{%- set x = 1 %}\na\n",
                "{# two\nlines #}\na\n",
                "{% for x in xs %}\n{{ x }}{% if not loop.last %},{% endif %}\n{% endfor %}\n",
                "{% verbatim %}\na\n{%- if x %}\nb\n{% endverbatim %}\n"
            })
    void todaysFormsAreNotReported(String text) {
        assertThat(JoinedLines.find("t", text, false)).isEmpty();
    }

    @Test
    void onlyLiteralBlocksOfYamlHaveLines() {
        String line = "    a {% if x %}b{% endif %}\n";

        assertThat(JoinedLines.find("t", "- content: |\n" + line + line, true)).isPresent();
        assertThat(JoinedLines.find("t", "- content: >\n" + line + line, true)).isEmpty();
        assertThat(JoinedLines.find("t", "- content: |\n" + line + "  mode: 644\n", true))
                .isEmpty();
    }

    @Test
    void jinjaIsReportedUnlessItAsksForTheResult() {
        String joined = "a {% if x %}b{% endif %}\nc\n";

        assertThat(JoinedLines.find("t", joined, false, true).orElseThrow().message())
                .contains("as in Ansible");
        assertThat(List.of(
                        "#jinja2: trim_blocks: False\n" + joined,
                        "{% raw %}\n" + joined + "{% endraw %}",
                        joined.replace("endif %", "endif +%"),
                        "a\n{%- if x %}\nb\n{% endif %}"))
                .allSatisfy(text ->
                        assertThat(JoinedLines.find("t", text, false, true)).isEmpty());
    }
}
