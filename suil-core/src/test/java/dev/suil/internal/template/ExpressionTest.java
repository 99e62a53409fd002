package dev.suil.internal.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.template.eval.RenderRules;
import dev.suil.internal.template.reads.VariableNames;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpressionTest {

    private static final Origin PLACE = new Origin("module.yaml", 3, 9);

    private static final String DATA = """
            port: 8080
            ring: canary
            tags: [web, 443]
            name: x
            tls: {on: no, min-version: 1.2}
            release: the release
            ubuntu: another one
            engine: 1.10
            huge: 1e999999999
            package: 1:9.2p1-2+deb12u3
            yes_word: yes
            empty: []
            nothing:
            """;

    private static final VariableNames KNOWN =
            new VariableNames(Map.of()).with("os", Set.of("family", "release")).with(List.of("absent"));

    private final Templates templates = new Templates("templates", file -> Optional.empty());

    private static Variables variables() {
        Mapping data =
                (Mapping) Objects.requireNonNull(YamlReader.readLayer(DATA.getBytes(StandardCharsets.UTF_8), "data")
                        .root());
        return Variables.of(KNOWN.with(data.entries().keys()), reveal -> values(data, reveal), Secret::digest);
    }

    /** {@code release} and {@code ubuntu} stand for {@code os.release}. */
    private static Map<String, @Nullable Object> values(Mapping data, Function<Secret, String> reveal) {
        Map<String, @Nullable Object> values = new HashMap<>(new TemplateValues(reveal, false).of(data));
        values.put("release", new MarkedText.Release("12"));
        values.put("ubuntu", new MarkedText.Release("22.04"));
        return values;
    }

    private boolean isTrue(String expression) {
        return templates.expression(expression, PLACE).isTrue(variables());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "port > 1000 and port != 8081",
                "port != '8080' and port == '8080' | int",
                "port in [80, 8080]",
                "443 in tags",
                "'443' not in tags",
                "tags contains 'web'",
                "'db' not in tags",
                "ring in ['canary', 'early']",
                "'min-version' in tls",
                "name contains 'x'",
                "not tls.on",
                "not tls.on and port",
                "not ring == 'late'",
                "not ring is empty",
                "tls.min-version",
                "tls.on == false",
                "yes_word == true",
                "(tags | without('web') | join) == '443'",
                "(tags | without([443, 'db']) | join) == 'web'",
                "(tags | without(nothing) | length) == 2",
                "(tls | without('on') | keys | join) == 'min-version'",
                "tags[1] == 443",
                "tags | length == 2",
                "(tags | first) == 'web'",
                "ring ? port > 1 : false",
                "nothing is null and empty is empty",
                "tags is list and tls is mapping",
                "true",
                "yes",
                "port - 80 * 100 == 80",
                "7 / 2 == 3.5 and 7 // 2 == 3",
                "'no' != '' and not 'no' | bool",
                "engine == 1.1 and engine | string == '1.10'"
            })
    void evaluatesToTrue(String expression) {
        assertThat(isTrue(expression)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "false", "0", "''", "port < 1000", "tls.on", "nothing", "empty", "'off' | bool"})
    void evaluatesToFalse(String expression) {
        assertThat(isTrue(expression)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "release >= '9'",
                "release >= 9",
                "release >= 12",
                "release < '12.1'",
                "release >= '12.0'",
                "ubuntu >= 22.04",
                "ubuntu < 22.10",
                "release == 12 and release in [11, 12] and ubuntu == 22.04 and ubuntu != 22.10",
                "engine is version('1.9', '>')",
                "release is version('9', '>')"
            })
    void versionsCompareAsVersions(String expression) {
        assertThat(isTrue(expression)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "not tls.gone",
                "not tls.gone.deeper",
                "tls.gone is null",
                "tls.gone is empty",
                "not (tls.gone == 'x')",
                "tls.gone != 'x'",
                "not (tls.gone > 3)",
                "not ('x' in tls.gone)",
                "tls.gone | length == 0",
                "not absent",
                "absent is empty"
            })
    void missingValueIsEmptyInAPhaseAndAnErrorElsewhere(String expression) {
        Variables ofPhase = variables().with(RenderRules.of(RenderRules.Author.PHASE));

        assertThat(templates.expression(expression, PLACE).isTrue(ofPhase)).isTrue();
        assertThat(catchThrowableOfType(TemplateException.class, () -> isTrue(expression)))
                .hasMessageMatching(".*'(gone|absent)'.*");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "prot > 80; unknown variable 'prot'; did you mean 'port'?",
                "port > 1 or prot; unknown variable 'prot'; did you mean 'port'?",
                "prot; unknown variable 'prot'; did you mean 'port'?",
                "item.name; unknown variable 'item';",
                "os.familly == 'debian'; 'os' has no 'familly'; did you mean 'family'?",
                "os.familly; 'os' has no 'familly'; did you mean 'family'?",
                "tags | join(seperator); unknown variable 'seperator';"
            })
    void unknownNameIsReportedWithASuggestion(String expression, String message, String hint) {
        List<Problem> problems =
                templates.expression(expression, PLACE).check(variables().names());

        assertThat(problems).singleElement().satisfies(problem -> {
            assertThat(problem.message()).isEqualTo(message);
            assertThat(problem.place()).isEqualTo(PLACE);
            if (hint != null) {
                assertThat(problem.hint()).isEqualTo(hint);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"gone is defined", "gone | default(1)", "gone is defined and gone > 3", "gone.a.b | default('x')"
            })
    void defaultAndIsDefinedAcceptUnknownNames(String expression) {
        assertThat(templates.expression(expression, PLACE).check(variables().names()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "tls > 3; cannot compare a mapping with a number",
                "port < tags; cannot compare a number with a list",
                "port > ring; cannot compare a number with a string",
                "ring - 1; '-' cannot be used with a string and a number",
                "port / 0; cannot divide by zero",
                "'x' in port; needs a list, not a number",
                "port | join(','); 'join': needs a list, not a number"
            })
    void invalidOperandIsReportedWithItsType(String expression, String message) {
        Expression compiled = templates.expression(expression, PLACE);

        TemplateException refused = catchThrowableOfType(TemplateException.class, () -> compiled.isTrue(variables()));

        assertThat(refused.problem().message()).isEqualTo(message);
        assertThat(refused.problem().place()).isEqualTo(PLACE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "{{ port }}; write 'port'",
                "port.upcase(); ",
                "port | uper; did you mean 'upper'?",
                "port >; ",
                "port }} {{ ring;"
            })
    void invalidExpressionIsReportedWithAHint(String expression, String hint) {
        TemplateException refused =
                catchThrowableOfType(TemplateException.class, () -> templates.expression(expression, PLACE));

        assertThat(refused.problem().place()).isEqualTo(PLACE);
        if (hint != null) {
            assertThat(refused.problem().hint()).isEqualTo(hint);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            port == '8080'                  ; port == 8080
            tags == 'web'                   ; 'web' in tags
            '10' > '9'                      ; '10' is version('9', '>')
            7 / 2 == 3                      ; 7 // 2 == 3
            'off'                           ; not 'off' | bool
            '' | default('x')               ; '' | default('x', true)
            nothing is defined              ; nothing is none
            3 in range(1, 3)                ; 3 in 1..3
            name | hash                     ; name | hash('sha256')
            ansible_memtotal_mb > 100       ; port > 100
            ansible_facts.memtotal_mb > 100 ; port > 100
            """)
    void phaseRefusesWhatHasTwoMeaningsOrNeedsAHost(String doubtful, String clear) {
        Variables ofPhase = variables().with(RenderRules.of(RenderRules.Author.PHASE));

        assertThat(catchThrowableOfType(
                                TemplateException.class,
                                () -> templates.expression(doubtful, PLACE).isTrue(ofPhase))
                        .problem()
                        .place())
                .isEqualTo(PLACE);
        assertThat(templates.expression(clear, PLACE).isTrue(ofPhase)).isTrue();
    }

    @Test
    void infiniteLoopsAreReported() {
        Text loop = templates.text("{% for a in 1..99999 %}{% for b in 1..99999 %}{% endfor %}{% endfor %}", PLACE);
        Text growth = templates.text(
                "{% set n = namespace(s='x') %}{% for a in 1..99 %}{% set n.s = n.s ~ n.s %}{% endfor %}", PLACE);
        Text range = templates.text("{% for a in 1..999999999 %}{% endfor %}", PLACE);

        assertThat(List.of(loop, growth, range))
                .extracting(text -> catchThrowableOfType(TemplateException.class, () -> text.render(variables()))
                        .problem()
                        .message())
                .containsExactly(
                        "the loop does not end", "the result is too large", "a range has at most 100000 numbers");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{% for a in range(-9000000000000000000, 9000000000000000000) %}{% endfor %}",
                "{% set n = namespace(l=[1]) %}{% for a in 1..99 %}{% set n.l = n.l + n.l %}{% endfor %}",
                "{% set n = namespace(l=[1]) %}{% for a in 1..99 %}{% set n.l = n.l | merge(n.l) %}{% endfor %}",
                "{% set n = namespace(s='\"') %}{% for a in 1..99 %}{% set n.s = n.s | json %}{% endfor %}",
                "{{ 'x' * 999999999999 }}"
            })
    void unboundedValuesAreReported(String template) {
        assertStopped(template);
    }

    /** These templates would run for years. */
    @ParameterizedTest
    @Tag(Tier.VERIFY)
    @ValueSource(
            strings = {
                "{% macro f(n) %}{% if n > 0 %}{{ f(n - 1) }}{{ f(n - 1) }}{% endif %}{% endmacro %}{{ f(60) }}",
                "{% for a in 1..99999 %}{% for b in 1..30 %}{% if 'x' in 1..99999 %}{% endif %}{% endfor %}{% endfor %}"
            })
    @Tag(Tier.CI)
    @Tag(Subject.SECURITY)
    void slowTemplatesTimeOut(String template) {
        assertStopped(template);
    }

    @Test
    void mappingKeepsTheOrderOfItsKeys() {
        String mapping = "{'job_name': 1, 'static_configs': true ? 2 : 3, 'z': {'y': [4], 'x': (5)}, 'a': {}}";

        assertThat(templates.text("{{ " + mapping + " | json }}", PLACE).render(variables()))
                .isEqualTo("{\"job_name\":1,\"static_configs\":2,\"z\":{\"y\":[4],\"x\":5},\"a\":{}}");
        assertThat(templates.text("{{ " + mapping + "['z'].x }}", PLACE).render(variables()))
                .isEqualTo("5");
    }

    @Test
    void documentsAreReadIntoValues() {
        String template = "{{ ('{\"a\": [1, 2]}' | from_json).a | sum }} {{ ('a: 010' | from_yaml).a + 1 }}";

        assertThat(templates.text(template, PLACE).render(variables())).isEqualTo("3 9");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'[1,\\nhunter2' | from_json",
                "'1\\n2' | from_json",
                "'a: 1\\na: hunter2' | from_yaml",
                "'a: 1\\n--- *hunter2' | from_yaml_all"
            })
    void invalidDocumentIsReportedWithItsLineButNotItsText(String expression) {
        TemplateException refused =
                catchThrowableOfType(TemplateException.class, () -> TestTemplate.render("{{ " + expression + " }}"));

        assertThat(refused.problem().message()).contains("at its line 2").doesNotContain("hunter2");
    }

    @Test
    void rangeCanEndAtLongMaxValue() {
        assertThat(templates
                        .text("{{ (9223372036854775806..9223372036854775807) | join(' ') }}", PLACE)
                        .render(variables()))
                .isEqualTo("9223372036854775806 9223372036854775807");
    }

    private void assertStopped(String template) {
        TemplateException stopped = catchThrowableOfType(
                TemplateException.class, () -> templates.text(template, PLACE).render(variables()));

        assertThat(stopped.problem().place()).isEqualTo(PLACE);
        assertThat(stopped.problem().message()).matches(".*(does not end|too large|at most|takes longer).*");
    }
}
