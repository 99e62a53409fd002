package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The warnings for keys that a module without a schema does not read. */
class UnreadKeysTest {

    private static final String SITES = "{sites: [{name: a, extra: 1}]}";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
                    {% for site in sites %}{{ site.name }}{% endfor %}       ; {sites: [], site: []}          ; m.site
                    {% for s in sites %}{{ s.name }}{% endfor %}             ; {sites: [{name: a, nmae: 1}]}  ; m.sites.nmae
                    {% for s in sites.values() %}{{ s.name }}{% endfor %}    ; {sites: {a: {name: a, b: 1}}}  ; m.sites.a.b
                    {% for k, s in sites.items() %}{{ s.name }}{% endfor %}  ; {sites: {a: {name: a, b: 1}}}  ; m.sites.a.b
                    {% if tls %}{{ tls.port | default(1) }}{% endif %}       ; {tls: {prot: 1}}               ; m.tls.prot
                    {{ sites[which].name }}                                  ; {which: a, sites: {a: {name: a, b: 1}}} ; m.sites.a.b
                    {% for s in sites %}{% include 'part' %}{% endfor %}     ; {sites: [{name: a, b: 1}]}     ; m.sites.b
                    """)
    void unreadKeyIsNamed(String template, String configuration, String path) {
        workspace(template, configuration);

        assertThat(unread())
                .extracting(warning -> String.valueOf(warning.path()))
                .containsExactly(path);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
                    {{ sites | to_json }}                                         ; {sites: [{name: a, extra: 1}]}
                    {{ sites | map(attribute='name') | join(',') }}               ; {sites: [{name: a, extra: 1}]}
                    {% set all = sites %}{{ all[0].name }}                        ; {sites: [{name: a, extra: 1}]}
                    {% for s in sites %}{% include which %}{% endfor %}           ; {which: part, sites: [{name: a}]}
                    {% for s in sites %}{% include 'part' %}{% endfor %}          ; {sites: [{name: a}]}
                    {% macro m(x) %}{{ x.name }}{% endmacro %}{{ m(sites[0]) }}   ; {sites: [{name: a}]}
                    {{ (a if c else b).name }}                                    ; {a: {name: a}, b: {name: b}, c: yes}
                    {{ [c][0].name }}{{ {'k': d}.k.name }}                        ; {c: {name: c}, d: {name: d}}
                    {{ (a | default(b)).name }}{{ c.get('name') }}                ; {a: {name: a}, b: {name: b}, c: {name: c}}
                    {% if 'a' in flags %}{{ other | length }}{% endif %}          ; {flags: {a: 1}, other: {b: 1}}
                    {{ text | replace('a', to) | indent(width=n) }}{{ text[n:] }} ; {text: a, to: b, n: 1}
                    {% filter replace('a', to) %}{{ text }}{% endfilter %}        ; {text: a, to: b}
                    {% include 'part' with {'s': site} %}                         ; {site: {name: a}}
                    {{ site.name }}                                               ; {base: &b {name: a}, site: *b}
                    {{ name }}                                                    ; {root: a, name: !REF "{m.root}/b"}
                    """)
    void keyThatMayBeReadGetsNoWarning(String template, String configuration) {
        workspace(template, configuration);

        assertThat(unread()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
                    data/nodes/b.yaml      ; {role: other, x: {all: !LOOKUP {field: m.sites, nodes: "*"}}}
                    data/common.yaml       ; exports: {e: ".nodes[].config.m.sites[].extra"}
                    data/common.yaml       ; exports: {e: ".nodes[].config"}
                    data/common.yaml       ; phases: [{name: p, when: m.sites.0.extra}, {name: rest}]
                    modules/m/schema.yaml  ; type: object
                    modules/n/system.nix   ; {}
                    """)
    void otherReaderCounts(String file, String text) {
        workspace("{{ sites[0].name }}", SITES)
                .file("data/roles/other.yaml", "modules: []")
                .file(file, text);

        assertThat(unread()).noneMatch(warning -> String.valueOf(warning.path()).startsWith("m."));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{% macro m(x=a.name) %}{{ x }}{% endmacro %}{{ m() }}{{ b.name }}",
                "{% macro m() %}{{ a.name }}{% endmacro %}{{ m() }}{{ b.name }}",
                "{{ (a or b).name }}",
                "{% with x = a %}{{ x.name }}{% endwith %}{% set y %}{{ b.name }}{% endset %}{{ y }}",
                "{% for k in a %}{{ a[k] }}{% endfor %}{% for k, v in b | dictsort %}{{ v }}{% endfor %}",
                "{% set n = namespace(x=a) %}{% set n.y = b %}{{ n.x.name }}{{ n.y.name }}",
                "{% for x in [a] if b.name %}{{ x.name }}{% endfor %}"
            })
    void keyThatJinjaMayReadGetsNoWarning(String template) {
        workspace(template, "{a: {name: a}, b: {name: b}}")
                .file("modules/m/module.yaml", "templates: jinja\nresources: [{file: /a, template: main}]");

        assertThat(unread()).isEmpty();
    }

    @Test
    void itemOfEachIsCheckedAgainstItsOwnUses() {
        workspace("", "{names: [ed], sites: [{name: a, enabeld: no}]}").file("modules/m/module.yaml", """
                        resources:
                          - {package: "{{ item }}", each: names}
                          - {file: "/{{ item.name }}", each: sites, when: item.enabled | default(true)}
                        """);

        assertThat(unread()).singleElement().asString().contains("did you mean 'enabled'?");
    }

    @Test
    void innerEachReadsTheOuterItem() {
        workspace("", "{sites: [{name: a, paths: [b]}]}")
                .file(
                        "modules/m/module.yaml",
                        "resources: [{each: sites, resources: [{each: item.paths, file: '/{{ outer.item.name }}/{{ item }}'}]}]");

        assertThat(unread()).isEmpty();
    }

    @Test
    void unusedTemplateThatIsNotTextIsNoError() throws IOException {
        workspace("{% include which %}", "{which: part, s: {name: a}}");
        Files.write(folder.resolve("modules/m/templates/logo"), new byte[] {(byte) 0xff, (byte) 0xd8, 0});

        assertThat(unread()).isEmpty();
    }

    private WorkspaceFolder workspace(String template, String configuration) {
        return new WorkspaceFolder(folder)
                .file("data/common.yaml", "")
                .file("data/nodes/a.yaml", "role: web")
                .file("data/roles/web.yaml", "modules: [m]\nm: " + configuration)
                .file("modules/m/module.yaml", "resources: [{file: /a, template: main}]")
                .file("modules/m/templates/main", template)
                .file("modules/m/templates/part", "{{ s.name }}");
    }

    private List<Problem> unread() {
        var checked = Suil.open(folder).check();
        assertThat(checked.problems()).allMatch(slip -> slip.code() == ProblemCode.WORKSPACE_UNUSED_KEY);
        return Stream.concat(checked.problems().stream(), checked.warnings().stream())
                .filter(warning -> warning.code() == ProblemCode.WORKSPACE_UNUSED_KEY)
                .toList();
    }

    @Test
    void lookupOfAModuleThatNoNodeHasDoesNotUseItsSettings() {
        workspace("", "{}")
                .file("data/roles/web.yaml", "modules: [m]\nunbound: {address: a}")
                .file("modules/unbound/data/main.yaml", "unbound: {peers: !LOOKUP {field: unbound.address}}");

        assertThat(Suil.open(folder).check().warnings())
                .extracting(Problem::message)
                .anyMatch(text -> text.endsWith("uses the key 'unbound'"));
    }
}
