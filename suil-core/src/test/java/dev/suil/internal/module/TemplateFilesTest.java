package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.suil.data.Secret;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemplateFilesTest {

    @TempDir
    private Path folder;

    private Workspace workspace;

    @BeforeEach
    void fill() {
        workspace = new Workspace(folder).file("modules/m/module.yaml", "resources:\n  - thing: a\n    template: t\n");
    }

    private String render(String template, String configuration) {
        workspace.file("modules/m/templates/t", template);
        return Objects.requireNonNull(
                workspace.things("m", configuration).get(0).fieldValues().get("template"));
    }

    private Problem problem(String template, String configuration) {
        workspace.file("modules/m/templates/t", template);
        assertThat(workspace.problems("m", configuration)).hasSize(1);
        return workspace.problems("m", configuration).get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "a", "a\n", "a\n\n", "  a\t\n b", "<&\"'>\n", "{ # % }\n"})
    void textIsKeptExactly(String text) {
        assertThat(render(text, "{}")).isEqualTo(text);
        assertThat(render(text + "{{ x }}\n" + text, "x: <y>\n")).isEqualTo(text + "<y>\n" + text);
    }

    @Test
    void lineEndsBecomeLineFeeds() {
        assertThat(render("a\r\n{{ x }}\r\n", "x: b")).isEqualTo("a\nb\n");
    }

    @Test
    void listsAndMappingsCanBeIterated() {
        assertThat(render(
                        "{% for s in sites %}{{ loop.index }}{{ s.name }} {% if loop.last %}of {{ loop.length }} {% endif %}{% endfor %}"
                                + "{% for e in ports | dict2items %}{{ e.key }}={{ e.value }} {% endfor %}"
                                + "{{ ports[443] }} {{ ports['443'] }} {{ names | join(', ') }}",
                        "sites: [{name: a}, {name: b}]\nports: {443: https, 80: http}\nnames: [1.10, x]"))
                .isEqualTo("1a 2b of 2 443=https 80=http https https 1.10, x");
    }

    @Test
    void listsAndMappingsBecomeLines() {
        assertThat(render(
                        "{{ server | lines('{key} {value};') | indent }}\n{{ names | lines('<{value}>') }}\n{{ gone | lines }}",
                        "server: {Port: [22, 2222], ip_hash: , '{value}': no}\nnames: [$1, b]\ngone:"))
                .isEqualTo("Port 22;\n    Port 2222;\n    ip_hash ;\n    {value} no;\n<$1>\n<b>\n");
        assertThat(problem("{{ names | lines('{key}') }}", "names: [a]").message())
                .isEqualTo("'lines': a list has no {key}");
    }

    /** Without the schema, each of these names would need a {@code default}. */
    @Test
    void keyDeclaredInTheSchemaIsNeverMissing() {
        workspace.file("modules/m/schema.yaml", """
                properties:
                  title: {type: string}
                  sites:
                    additionalProperties: {$ref: "#/$defs/site"}
                $defs:
                  site:
                    properties: {port: {type: integer, default: 80}, root: {type: string}}
                """);

        assertThat(render(
                        "{{ title }}{% for k, s in sites.items() %}{{ k }}:{{ s.port }}{{ s.root }}({{ s | keys | join }}) {% endfor %}",
                        "sites: {a: {}, b: {port: 81, root: /b}}"))
                .isEqualTo("a:80() b:81/b(portroot) ");
        assertThat(problem("{{ sites.a.prt }}", "sites: {a: {}}").hint()).isEqualTo("did you mean 'port'?");
    }

    @ParameterizedTest
    @CsvSource({
        "on, yes",
        "no, no",
        "OFF, no",
        "'', no",
        "0, no",
        "0.0, no",
        "1, yes",
        "[], no",
        "[no], yes",
        "{}, no",
        "{a: b}, yes",
        "false, no",
        "~, no",
        "text, yes"
    })
    void conditionsUseTheCommonTruthRules(String value, String answer) {
        String template = "{% if v %}yes{% else %}no{% endif %}"
                + " {% if not v %}no{% else %}yes{% endif %}"
                + " {% if v and true %}yes{% elseif true %}no{% endif %}"
                + " {% if v or false %}yes{% else %}no{% endif %}"
                + " {{ v ? 'yes' : 'no' }}"
                + " {{ (v ? 'YES' : 'NO') | lower }}";

        assertThat(render(template, "v: " + value))
                .isEqualTo(String.join(" ", java.util.Collections.nCopies(6, answer)));
    }

    @Test
    void missingKeyNeedsADefaultOrATest() {
        assertThat(problem("{% if site.tls %}a{% endif %}", "site: {port: 1}").hint())
                .startsWith("known: port; ")
                .contains("default(", "is defined");
        assertThat(render(
                        "{% if site.tls is defined %}a{% elseif site.tls.on | default(0) %}b{% else %}c{% endif %}",
                        "site: {}"))
                .isEqualTo("c");
        assertThat(render("{{ tls | default('none') }}{% if tls is defined %}x{% endif %}", "{}"))
                .isEqualTo("none");
    }

    @Test
    void shFilterQuotesForTheShell() {
        assertThat(render("echo {{ a | sh }} {{ b | sh }} {{ c | sh }}", "a: it's\nb: plain\nc: [x y, z]"))
                .isEqualTo("echo 'it'\\''s' plain 'x y' z");
    }

    @Test
    void templatesIncludeAndImportEachOther() {
        workspace
                .file("modules/m/templates/parts/line", "{{ text }}{{ name }}")
                .file("modules/m/templates/macros", "{% macro twice(x) %}{{ x }}{{ x }}{% endmacro %}");

        assertThat(render(
                        "{% include 'parts/line' with {'text': 'a'} %}{% import 'macros' as m %}{{ m.twice('b') }}",
                        "name: n"))
                .isEqualTo("anbb");
    }

    @Test
    void renderingKeepsNoState() {
        workspace.file("modules/m/templates/t", "{% set n = n + 1 %}{{ n }}");
        LoadedModule module = workspace.load("m");

        for (int i = 0; i < 3; i++) {
            assertThat(module.declare(Workspace.configuration("n: 1"), s -> "", Workspace.NODE, false)
                            .resources()
                            .toString())
                    .contains("template=2");
        }
        assertThat(problem("a\n{% cache 'x' %}{% endcache %}", "{}").place()).hasToString("modules/m/templates/t:2:1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "a {{ nothing }} | unknown variable 'nothing' | this node has no nothing in the module's data: set it. If it is optional, write 'when: nothing is defined' or list it in schema.yaml. If it is outside the module's data, add nothing: !REF \"{nothing}\" (known: facts, host, name, node, os)",
                "{{ nme }} | unknown variable 'nme' | did you mean 'name'?",
                "{{ name.first }} | there is no 'first' here | ",
                "{{ node.nme }} | 'node' has no 'nme' | did you mean 'name'?",
                "{% if x > 1 %}{% endif %} | unknown variable 'x' | ",
                "{% for x in xs %}{% endfor %} | unknown variable 'xs' | ",
                "{% if name is nosuch %}{% endif %} | unknown test 'nosuch' | ",
                "{% nosuch %} | unexpected tag name \"nosuch\" | ",
                "{{ name - 1 }} | '-' cannot be used with a string and a number | ",
                "{{ name.length() }} | unknown method 'length' | ",
                "{{ locale }} | unknown variable 'locale' | ",
                "{{ template }} | unknown variable 'template' | ",
                "{% include 'nosuch' %} | there is no template 'nosuch' | ",
                "{% include '../module.yaml' %} | there is no template '../module.yaml' | ",
                "{% include 't' %} | templates include each other more than 50 levels deep | "
            })
    void errorNamesTheTemplateLineAndTheCaller(String line, String message, String hint) {
        Problem problem = problem("first\n\n" + line + "\nlast\n", "name: x");

        assertThat(problem.code()).isEqualTo(ProblemCode.MODULE_TEMPLATE);
        assertThat(problem.message()).isEqualToIgnoringCase(message);
        assertThat(Objects.requireNonNull(problem.place()).file()).isEqualTo("modules/m/templates/t");
        assertThat(problem.other()).hasToString("modules/m/module.yaml:2:5");
        if (!line.contains("include")) {
            assertThat(Objects.requireNonNull(problem.place()).line()).isEqualTo(3);
        }
        if (hint != null) {
            assertThat(problem.hint()).isEqualTo(hint);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{{ nothing }}                                  | 4",
                "nothing é🦀 {% if nothing > 1 %}{% endif %}     | 18",
                "{{ name }} {{ name.nothing }}                  | 20",
                "{{ name }}{% if 1 == host.nothing %}{% endif %} | 27",
                "{% nosuch %}                                   | 1"
            })
    void unknownNameIsReportedAtItsColumn(String line, int column) {
        assertThat(problem("first\n" + line, "name: x").place()).hasToString("modules/m/templates/t:2:" + column);
    }

    @Test
    void errorInAnIncludedTemplateIsReportedInThatTemplate() {
        workspace.file("modules/m/templates/part", "\n{{ nothing }}");

        assertThat(problem("{% include 'part' %}", "{}").place()).hasToString("modules/m/templates/part:2:4");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"../module.yaml", "/etc/passwd", "a/../../module.yaml", "./t", "a//t", "", ".", "..", "a\\b"})
    void hostileTemplateNameCannotReadFiles(String name) {
        workspace
                .file(
                        "modules/m/module.yaml",
                        "resources: [{thing: a, template: '{{ n }}'}, {thing: a, source: '{{ n }}'}]")
                .file("modules/m/templates/t", "x")
                .file("modules/m/files/t", "x");

        assertThat(workspace.problems("m", "n: '" + name + "'"))
                .extracting(
                        Problem::code, p -> Objects.requireNonNull(p.place()).line(), Problem::message)
                .containsExactly(
                        tuple(
                                ProblemCode.MODULE_RESOURCE,
                                1,
                                "'" + name
                                        + "' is not a valid file name in templates/ of the module: use a relative path"
                                        + " without a backslash, a part . or .., or a slash at its end"),
                        tuple(
                                ProblemCode.MODULE_RESOURCE,
                                1,
                                "'" + name + "' is not a valid file name in files/ of the module: use a relative path"
                                        + " without a backslash, a part . or .., or a slash at its end"));
    }

    @Test
    void externalLinkCreatedAfterLoadingIsNotFollowed() throws IOException {
        LoadedModule module = workspace.load("m");
        Path outside = Files.writeString(folder.resolve("outside"), "secret");
        Files.createDirectories(folder.resolve("modules/m/templates"));
        Files.createSymbolicLink(folder.resolve("modules/m/templates/t"), outside);

        assertThat(Workspace.problems(
                        () -> module.declare(Workspace.configuration("{}"), Secret::digest, Workspace.NODE, false)))
                .extracting(Problem::message)
                .singleElement()
                .asString()
                .contains("has changed since the workspace was opened");
    }

    @Test
    void aMissingTemplateIsReportedAtTheItemWithASuggestion() {
        workspace.file("modules/m/templates/tt", "x");

        assertThat(workspace.problems("m", "{}"))
                .extracting(p -> String.valueOf(p.place()), Problem::message, Problem::hint)
                .containsExactly(tuple(
                        "modules/m/module.yaml:2:5",
                        "there is no 't' in templates/ of the module",
                        "did you mean 'tt'?"));
    }

    @Test
    void nonUtf8TemplateIsReported() throws IOException {
        Files.createDirectories(folder.resolve("modules/m/templates"));
        Files.write(folder.resolve("modules/m/templates/t"), new byte[] {'a', (byte) 0xff});

        assertThat(workspace.problems("m", "{}"))
                .extracting(Problem::message)
                .containsExactly(
                        "'t' in templates/ of the module: line 1, column 2: the byte 0xFF is not UTF-8 text; save the file as UTF-8");
    }
}
