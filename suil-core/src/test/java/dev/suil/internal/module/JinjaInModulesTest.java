package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.problem.Problem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JinjaInModulesTest {

    private static final String JINJA = "templates: jinja\n";
    private static final String DATA = "{w: word, o: 'off', xs: [a, b, c], m: {k: 1}, t: true, none_: []}";
    private static final String SCHEMA = """
            additionalProperties: false
            properties:
              port: {type: integer}
              open: {type: object}
              sites: {items: {$ref: "#/$defs/site"}}
            $defs:
              site: {additionalProperties: false, properties: {tls: {type: boolean}, port: {default: 80}}}
            """;

    @TempDir
    private Path folder;

    private Workspace workspace;

    @BeforeEach
    void create() {
        workspace = new Workspace(folder);
    }

    private Workspace module(String head, String template) {
        return workspace
                .file("modules/m/module.yaml", head + "resources:\n  - thing: a\n    template: t.j2\n")
                .file("modules/m/templates/t.j2", template);
    }

    private String render(String head, String template, String data) {
        return String.valueOf(
                module(head, template).things("m", data).get(0).fieldValues().get("template"));
    }

    private Workspace when(String head, String condition) {
        return workspace.file(
                "modules/m/module.yaml", head + "resources:\n  - thing: a\n    when: " + condition + "\n");
    }

    private static List<String> shown(List<Problem> problems) {
        return problems.stream()
                .map(problem -> problem.place() + " " + problem.message())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"w.startswith('wo')", "xs[-1] == 'c'", "w[0] == 'w'", "m.get('x', -1) < 0", "1 < 2 < 3"})
    void conditionIsEvaluatedInEveryModule(String condition) {
        assertThat(when("", condition).things("m", DATA)).hasSize(1);
        assertThat(when("", "not " + condition).things("m", DATA)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"w.beginswith('w')", "false and lookup('env', 'X')", "xs | select('nosuch')", "m.k.upper()"})
    void conditionThatCannotBeEvaluatedIsAnError(String condition) {
        assertThat(shown(when("", condition).problems("m", DATA)))
                .singleElement()
                .asString()
                .startsWith("modules/m/module.yaml:3:11");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "{{ gone | default(-1) }} {{ -1.5 }}; -1 -1.5",
                "{% if not t %}{% elif w %}{{ 1 if o | bool else 2 }}{% endif %}; 2",
                "{% for k, v in m.items() %}{{ k }}={{ v }}{% endfor %}{% for k in m %}{{ k }}{{ m[k] }}{% endfor %}; k=1k1",
                "{% for x in xs if x != 'a' %}{{ loop.index0 }}{{ x }}{% endfor %}; 0b1c",
                "{% set a, b = xs[1:] %}{% set c %}{{ b }}{% endset %}{{ '%s-%03d' % (c, 7) }}; c-007",
                "a{% raw %} {{ it's \\ }} {% endraw %}b; a {{ it's \\ }} b",
                "{{ m | combine({'z': t}) | to_json }} {{ o | bool | ternary(1, 2) }}; {\"k\": 1, \"z\": true} 2",
                "{{ xs | map('upper') | reject('eq', 'B') | sort(reverse=true) | join }}; CA",
                "{% block b %}{{ w }}{% endblock %}{{ self.b() }}; wordword",
                "{% set l = [] %}{% do l.append(w) %}{{ l | first | regex_replace('^w', 'c') }}; cord"
            })
    void jinjaSyntaxWorksInEveryModule(String template, String text) {
        assertThat(render("", template, DATA)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "{% for x in xs %}{{ loop.index }}{% endfor %}; 123",
                "{{ range(0, 2) | join }}; 01",
                "{{ 1 / 2 * 100 }}; 50.0",
                "{{ w or 'x' }}; word",
                "{{ none_ | default(xs) | length }}; 0",
                "{% if o %}on{% else %}off{% endif %}; on",
                "{{ 'a' ~ w | upper }}; aWORD",
                "{{ 1 == 1 }}; True"
            })
    void meaningIsJinjasWithAndWithoutTheKey(String template, String text) {
        assertThat(render(JINJA, template, DATA)).isEqualTo(text);
        assertThat(render("", template, DATA)).isEqualTo(text);
        assertThat(ModuleWarnings.of(workspace.load("m")).warnings()).isEmpty();
    }

    @Test
    void jinjaHasAnsiblesSettingsAndVariables() {
        workspace.file(
                "modules/m/templates/macros", "{% macro f(a) %}\n  {% if a %}{{ w }}{% endif %}\n{% endmacro %}\n");
        String template = """
                #jinja2: lstrip_blocks: True
                {% from 'macros' import f with context %}
                # {{ ansible_managed }}
                  {% if ansible_facts.os_family == 'Debian' and inventory_hostname == node.name %}
                {{ [t, none, m] }}
                  {% endif %}
                {% if unset is defined %}{{ other }}{% else %}{{ f(1) }}{% endif %}
                """;

        assertThat(render(JINJA, template, DATA)).isEqualTo("# Ansible managed\n[True, None, {'k': 1}]\nword\n");
    }

    @Test
    void variableOfOtherHostsIsRefusedWithAHint() {
        assertThat(module(JINJA, "{% if t %}\n{{ hostvars.a.b }}{% endif %}").problems("m", DATA))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.place()).hasToString("modules/m/templates/t.j2:2:4");
                    assertThat(problem.hint()).contains("!LOOKUP");
                });
    }

    @Test
    void inJinjaAKeyOfTheSchemaMayBeUnsetButAnotherMayNot() {
        workspace.file("modules/m/schema.yaml", SCHEMA);
        String template =
                "{{ port | default(1) }}{{ port is defined }}{{ port }}{% if not sites.0.tls %}{{ sites | map(attribute='port') }}{% endif %}";

        assertThat(render(JINJA, template, "sites: [{}]")).isEqualTo("1False[80]");
        assertThat(shown(when(JINJA, "open.x").problems("m", "open: {}")))
                .containsExactly("modules/m/module.yaml:4:11 there is no 'x' here");
    }

    @Test
    void misspeltKeyOfAClosedSchemaIsNamed() {
        workspace.file("modules/m/schema.yaml", SCHEMA);
        String template = "{% for s in sites %}{% if s.tsl or s.tls or open.x %}{% endif %}{% endfor %}";
        String problem =
                "modules/m/templates/t.j2:1:29 'tsl' never has a value, because schema.yaml does not allow this key here";

        assertThat(shown(module("", template).problems("m", "sites: []"))).containsExactly(problem);
        module("", "");
        assertThat(when("", "item.tsl\n    each: sites").problems("m", "sites: []"))
                .extracting(Problem::hint)
                .containsExactly("did you mean 'tls'?");
    }

    @Test
    void variableThatOnlyAnIncludingTemplateSetsIsNoMisspeltKey() {
        workspace.file("modules/m/schema.yaml", SCHEMA);

        assertThat(render(
                        "vars: {short: \"{% set brief = 1 %}{% include 't.j2' %}\"}\n", "{{ brief is defined }}", "{}"))
                .isEqualTo("False");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            not facts.f.exists                  ; test 'facts.f'
            facts.f.stat.exists | default(true) ; test 'facts.f'
            not facts.s.runing                  ; did you mean 'running'?
            facts.f.size or facts.s.running     ;
            facts.c.anything                    ;
            """)
    void keyThatAKindOfFactNeverHasIsAnError(String condition, String hint) {
        LoadedModule module = when(
                        "facts: {f: {path: /a}, s: {service: a}, c: {command: a, output: json}}\n", condition)
                .load("m");

        assertThat(module.check(Workspace.configuration(DATA)))
                .hasSize(hint == null ? 0 : 1)
                .allSatisfy(problem -> assertThat(problem.hint()).contains(hint));
    }

    @Test
    void conditionNamesTheMistakeInItsVariable() {
        assertThat(shown(when("vars: {old: '{{ w < 15 }}'}\n", "old").problems("m", DATA)))
                .containsExactly("modules/m/module.yaml:1:13 cannot compare a string with a number");
    }

    @Test
    void loopOverAMappingThatExpectsPairsGetsAHint() {
        assertThat(module("", "{% for e in m %}{{ e.key }}{% endfor %}").problems("m", DATA))
                .singleElement()
                .satisfies(problem -> assertThat(problem.hint()).contains(".items()"));
    }

    @Test
    void variableThatHidesDataIsNamed() {
        LoadedModule module =
                when("vars:\n  w: x\n  o: '{{ o | upper }}'\n  own: 1\n", "w").load("m");

        assertThat(ModuleWarnings.of(module).warnings(Workspace.configuration(DATA)))
                .extracting(problem -> String.valueOf(problem.place()))
                .containsExactly("modules/m/module.yaml:2:6");
    }

    @Test
    void conditionOnAWordThatIsTrueInJinjaIsRefused() {
        assertThat(shown(when(JINJA, "o").problems("m", DATA)))
                .singleElement()
                .asString()
                .contains("the string \"off\"");
        assertThat(when(JINJA, "o | bool").things("m", DATA)).isEmpty();
        assertThat(when(JINJA, "o != ''").things("m", DATA)).hasSize(1);
    }

    @Test
    void otherValueOfTheKeyIsRefused() {
        assertThat(shown(when("templates: jinja2\n", "w").problems("m", DATA)))
                .containsExactly("modules/m/module.yaml:1:12 the only value of 'templates' is jinja");
    }
}
