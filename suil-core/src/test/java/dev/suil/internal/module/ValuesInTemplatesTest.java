package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the data says is what a template gets. */
class ValuesInTemplatesTest {

    private static final String JINJA = "templates: jinja\n";
    private static final String WORDS =
            "{debug: no, tls: yes, quoted: 'no', m: {b: no}, users: [{name: a, admin: yes}, {name: b, admin: no}]}";

    @TempDir
    private Path folder;

    private final Age.NewKey key = Age.newKey();
    private final Revealer revealer = new Revealer(Identities.parse(key.identity()));

    private LoadedModule module(String yaml) {
        return new Workspace(folder).file("modules/m/module.yaml", yaml).load("m");
    }

    private LoadedModule template(String head, String template) {
        new Workspace(folder).file("modules/m/templates/t", template);
        return module(head + "resources: [{thing: a, template: t}]");
    }

    private List<ThingType.Thing> things(LoadedModule module, String data) {
        Mapping configuration = Workspace.configuration(data);
        return Desired.of(
                        "m",
                        module.declare(configuration, Secret::digest, Workspace.NODE, false),
                        module.declare(configuration, revealer, Workspace.NODE, false))
                .resources()
                .stream()
                .map(item -> (ThingType.Thing) item.applied())
                .toList();
    }

    private String text(LoadedModule module, String data) {
        return things(module, data).get(0).fieldValues().getOrDefault("template", "");
    }

    private static List<String> warnings(LoadedModule module, String data) {
        return Stream.concat(
                        ModuleWarnings.of(module).warnings().stream(),
                        ModuleWarnings.of(module).warnings(Workspace.configuration(data), Workspace.NODE).stream())
                .map(one -> one.place() + " " + one.message())
                .toList();
    }

    private String secret(String name, String text) {
        return name + ": "
                + SecretSyntax.BRACKETS.write(
                        Age.encrypt(text.getBytes(StandardCharsets.UTF_8), Recipients.parse(key.recipient())))
                + "\n";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "{{ users | selectattr('admin') | map(attribute='name') | join }}; a",
                "{{ debug | ternary('on', 'off') }}; off",
                "{% if debug %}on{% else %}off{% endif %}; off",
                "{{ tls == true }} {{ debug is false }}; True True",
                "{{ {true: 'Y', false: 'N'}[debug] | default(debug) }}; N",
                "{{ m | to_json }}; {\"b\": false}"
            })
    void unquotedNoIsFalseInEveryWorkspace(String template, String text) {
        assertThat(text(template("", template), WORDS)).isEqualTo(text);
        assertThat(warnings(template("", template), WORDS)).isEmpty();
        new Workspace(folder).file("data/common.yaml", "edition: 2");
        assertThat(text(template(JINJA, template), WORDS)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            v: 1.20       ; {{ v }} app-{{ v ~ '' }} {{ [v] | join }} ; 1.20 app-1.20 1.20
            v: 1.20       ; {{ '%s' % v }} {{ v | string }}           ; 1.20 1.20
            v: 1.20       ; {{ [v] | to_json }} {{ v | json }}        ; [1.20] 1.20
            v: 1.20       ; {{ v == 1.2 }} {{ v * 2 }}                ; True 2.4
            v: 1.20       ; {{ v is version('1.9', '>') }}            ; True
            v: 0644       ; {{ v }}                                   ; 0644
            v: true       ; {{ v }}                                   ; True
            v: '8080'     ; {{ v | int + 1 }} {{ v | float }}         ; 8081 8080.0
            v: ''         ; {{ v | int }} {{ v | float }} {{ v | bool }} ; 0 0.0 False
            v: 8G         ; {{ v | int(1) }} {{ v | float(1.5) }} {{ v | bool(true) }} ; 1 1.5 True
            v: 'Off'      ; {{ v | bool }}                            ; False
            """)
    void valueArrivesAsItIsWritten(String data, String template, String text) {
        assertThat(text(template("", template), data)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"8G, int", "8G, float", "'1,5', float", "enabled, bool", "ture, bool"})
    void conversionThatFailsIsAnErrorAtItsPlace(String value, String filter) {
        LoadedModule module = template("", "a\n{{ v | " + filter + " }}");

        assertThat(Workspace.problems(() -> things(module, "v: '" + value + "'")))
                .singleElement()
                .satisfies(problem -> assertThat(problem.toString())
                        .contains("modules/m/templates/t:2", "'" + filter + "'", "give a default"));
    }

    @Test
    void decimalThatIsComparedWithItsTextIsWarnedAbout() {
        assertThat(warnings(template("", "{{ v == '1.20' }}"), "v: 1.20"))
                .singleElement()
                .asString()
                .contains("never equal");
        assertThat(warnings(template("", "{{ v == '1.20' }}"), "v: '1.20'")).isEmpty();
        assertThat(warnings(template("", "{{ v == 'latest' or v | string == '1.20' }}"), "v: 1.20"))
                .isEmpty();
    }

    @Test
    void quotedNoIsFalseIfTheSchemaSaysBoolean() {
        new Workspace(folder).file("modules/m/schema.yaml", "properties: {debug: {type: boolean}}");

        assertThat(text(template("", "{{ 1 if debug else 0 }}"), "debug: 'no'")).isEqualTo("0");
    }

    @Test
    void secretThatSaysNoCannotBeTestedAsText() {
        assertThat(Workspace.problems(() -> things(template("", "{{ 1 if s else 0 }}"), secret("s", "false"))))
                .singleElement()
                .satisfies(problem -> assertThat(problem.message()).contains("'| bool'"));
        assertThat(text(template("", "{{ 1 if s else 0 }}"), secret("s", "hunter2")))
                .isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", JINJA})
    void wordDecidesAndPrintsAsWritten(String head) {
        String yaml = head
                + "vars: {own: [{name: c, admin: off}]}\nresources: [{thing: '{{ item.name }}', each: \"(users + own) | selectattr('admin')\"}]";
        assertThat(warnings(module(yaml), WORDS)).isEmpty();
        assertThat(things(module(yaml), WORDS))
                .extracting(ThingType.Thing::name)
                .containsExactly("a");
        assertThat(text(
                        template(
                                head,
                                "{{ debug }} {{ 1 if debug == 'no' }} {{ [debug, quoted, debug | trim] | json }}"),
                        WORDS))
                .isEqualTo("no 1 [false,\"no\",\"no\"]");
    }

    @Test
    void numbersThatAnsibleReadsDifferentlyKeepTheirTextOrAreWarnedAbout() {
        assertThat(text(template(JINJA, "{{ rev }} {{ rev | to_json }} {{ rev == '1234e56' }}"), "rev: 1234e56"))
                .isEqualTo("1234e56 \"1234e56\" True");
        assertThat(warnings(template(JINJA, "{% for p in ports %}\n{{ p == 443 }}{% endfor %}"), "ports: {443: https}"))
                .containsExactly(
                        "modules/m/templates/t:2:1 the key 443 counts as a string here, but as a number in Ansible");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "{{ host }}:{{ key }}:{{ item }}:{{ facts }}; db:k:i:f; 0",
                "{{ node.size }} {{ os | upper }} {{ [host, key] | join('/') }}; 3 BSD db/k; 0",
                "{{ host.hostname }}; web-01; 1",
                "{{ node | length }}; 3; 1",
                "{{ suil.builtin('host').hostname }} {{ suil.data('node').name }}; web-01 own; 0",
                "{% for host in [1] %}{{ host }}{% endfor %}; 1; 0"
            })
    void builtInNameHidesNoKeyInSilence(String template, String expected, int warnings) {
        String data = "{host: db, key: k, item: i, facts: f, os: bsd, node: {size: 3, name: own}}";
        assertThat(text(template(JINJA, template), data)).isEqualTo(expected);
        assertThat(warnings(template(JINJA, template), data)).hasSize(warnings);
        assertThat(text(template("", template), data)).isEqualTo(expected);
    }

    @Test
    void keyOfAnEachWinsWithAWarning() {
        LoadedModule module = module("resources: [{thing: \"{{ key }}{{ suil.data('key') }}\", each: xs, when: host}]");
        assertThat(things(module, "{key: k, xs: [a, b], host: db}"))
                .extracting(ThingType.Thing::name)
                .containsExactly("0k", "1k");
        assertThat(warnings(module, "{key: k, xs: [a, b], host: db}"))
                .singleElement()
                .asString()
                .contains("'key' is suil's own value");
        assertThat(things(module, "{key: k, xs: [a, b], host: no}")).isEmpty();
        assertThat(text(template(JINJA, "{{ host | default('localhost') }}"), "{}"))
                .isEqualTo("localhost");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "aGVsbG8gd29ybGQ=; {{ s | b64decode }}; hello world",
                "aaaa bbbb cccc; {{ s.split()[2] }}; cccc",
                "pa$$word; {{ s | replace('$', '$$') }}; pa$$$$word",
                "a<bcd>e; {% filter upper %}{{ s | e }}{% endfilter %}; `A&LT;BCD&GT;E`",
                "pg://bob:s3cret@db/x; {{ s | urlsplit('password') }}; s3cret",
                "{\"a\": {\"b\": \"deep\"}}; {% for v in (s | from_json).a.values() %}{{ v }}{% endfor %}; deep",
                "one1:two2:six6; {% set a, b, c = s.split(':') %}{{ c }}; six6",
                "YWJjZA==; {{ [s] | map('b64decode') | join }}; abcd"
            })
    void whatIsComputedFromASecretArrivesAndIsMasked(String plain, String template, String expected) {
        for (String head : List.of("", JINJA)) {
            assertThat(text(template(head, template), secret("s", plain))).isEqualTo(expected);
            assertThat(Redactor.of(revealer.texts()).redact("[" + expected + "]"))
                    .isEqualTo("[***]");
        }
    }

    @Test
    void valuesBesideASecretStayVisibleAndTheirMistakesAreFoundWithoutAKey() {
        String data = "user:\n  name: alice\n  " + secret("pw", "aGVsbG8=");
        assertThat(text(
                        template(
                                JINJA, "{{ [user] | map(attribute='name') | join | upper }}={{ user.pw | b64decode }}"),
                        data))
                .isEqualTo("ALICE=hello");
        assertThat(Redactor.of(revealer.texts()).redact("alice ALICE hello")).isEqualTo("alice ALICE ***");
        LoadedModule misspelt = template(JINJA, "{{ user.pw | b64decode }}\n{{ user.nme }}");
        assertThat(Workspace.problems(
                        () -> misspelt.declare(Workspace.configuration(data), Secret::digest, Workspace.NODE, false)))
                .singleElement()
                .extracting(Problem::hint)
                .asString()
                .contains("'name'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "each: s.splitlines()",
                "each: s.split(':')",
                "each: s | from_json",
                "when: s == 'aaaa'  or s | length < 20",
                "each: parts"
            })
    void secretThatDecidesAboutResourcesIsNamed(String line) {
        LoadedModule module = module("vars: {parts: '{{ s.splitlines() }}'}\nresources:\n  - thing: a\n    " + line);
        Problem problem = Workspace.problems(() -> things(module, "x: 1\n" + secret("s", "[1,\n2,\n3]")))
                .get(0);
        assertThat(problem.message()).startsWith("a secret decides");
        assertThat(problem.toString()).contains("data/nodes/n.yaml:2:4");
    }

    @Test
    void errorShowsNothingThatComesFromASecret() {
        LoadedModule module = template(JINJA, "{% if s[0] == 'H' %}{{ {'a': 1}[s | lower] }}{% endif %}");
        assertThat(Workspace.problems(() -> things(module, secret("s", "Hunter22")))
                        .toString())
                .contains("secret")
                .doesNotContainIgnoringCase("hunter");
    }

    @Test
    void ansibleNameThatSuilLacksIsReportedBehindAGuard() {
        LoadedModule module = template(JINJA, """
            {{ groups['db'] | default([]) }}{% if ansible_eth0 is defined %}{% endif -%}
            {{ ansible_default_ipv4.mtu | default(1) }}{{ ansible_facts['lsb'] | default(1) }}
            {{ ansible_facts.get('selinux') }}{{ 'dns' in ansible_facts }}{{ ansible_facts.get('fqdn') }}
            {{ ansible_fqdn }}{{ ansible_default_ipv6.address | default(1) }}{{ ansible_own | default(1) }}""");
        assertThat(warnings(module, "ansible_own: 1"))
                .map(line -> line.replaceAll(".*Ansible's '|'.*", ""))
                .containsExactly(
                        "groups",
                        "ansible_eth0",
                        "ansible_default_ipv4.mtu",
                        "ansible_lsb",
                        "ansible_selinux",
                        "ansible_dns");
    }

    @Test
    void blockKeepsWhatItSets() {
        assertThat(text(
                        template(JINJA, "{% set x = 1 %}{% block b %}{% set x = 2 %}{{ x }}{% endblock b %}{{ x }}"),
                        "{}"))
                .isEqualTo("21");
        assertThat(text(
                        template(
                                JINJA,
                                "{% for x in [1] %}{% block a scoped %}{{ x }}{% endblock %}{% block b %}{{ x }}{% endblock %}{% endfor %}"
                                        + "{% macro m() %}{% block c %}c{% endblock %}{% endmacro %}{{ m() }}"),
                        "{}"))
                .isEqualTo("11c");
    }

    @Test
    void regularExpressionRepeatsAGroupOverALongText() {
        assertThat(text(
                        template(
                                JINJA,
                                "{{ ('BEGIN' ~ 'x\\n' * 20000 ~ 'END') | regex_replace('BEGIN(.|\\n)*END', 'x') }}"),
                        "{}"))
                .isEqualTo("x");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "difference(ys); 30000",
                "intersect(ys); 30000",
                "union(ys); 90000",
                "unique; 60000",
                "without(ys); 30000"
            })
    void listFiltersFinishLongListsWithinTheLimit(String filter, String length) {
        String template = "{% set ys = range(30000, 90000) %}{{ range(0, 60000) | " + filter + " | length }}";
        assertThat(text(template("", template), "{}")).isEqualTo(length);
        assertThat(text(template(JINJA, template), "{}")).isEqualTo(length);
    }

    @Test
    void comparisonOfHugeValuesIsRefused() {
        LoadedModule module = template(
                JINJA,
                "{% set a = [1] %}{% set b = [1] %}" + "{% set a = [a, a] %}{% set b = [b, b] %}".repeat(40)
                        + "{{ a == b }}");
        assertThat(Workspace.problems(() -> things(module, "{}")).get(0).message())
                .contains("too large");
    }

    @Test
    void defaultOfASchemaIsAWordToo() {
        new Workspace(folder).file("modules/m/schema.yaml", "properties: {debug: {type: boolean, default: no}}");

        assertThat(text(template(JINJA, "{{ 1 if debug else 0 }}"), "{}")).isEqualTo("0");
    }

    @Test
    void wordsSortAndAddWithBooleansButAreNotSpelledAsThem() {

        String data = "{xs: [{n: a, v: yes}, {n: b, v: false}, {n: c, v: true}, {n: d, v: Off}], debug: no}";
        LoadedModule module = template(
                JINJA,
                "{{ xs | sort(attribute='v') | map(attribute='n') | join }}{{ xs | sum(attribute='v') }}\n{{ debug | lower }}");
        assertThat(text(module, data)).isEqualTo("bdac2\nno");
        assertThat(warnings(module, data)).singleElement().asString().contains("t:2:1 'lower' gets the unquoted no");
    }

    @Test
    void wordOfASecretIsMaskedInOutputButAKeyOfItIsNotMaskedInOtherWords() {
        text(template(JINJA, "{{ s | from_json | to_nice_yaml }}"), secret("s", "{\"port\": \"x7$Wombat9\"}"));
        assertThat(Redactor.of(revealer.texts()).redactCut("\"Wombat9\" is not supported"))
                .isEqualTo("\"***\" is not supported");
    }

    @Test
    void binaryResultOfBase64IsRefusedWithItsReason() {
        LoadedModule module = template(JINJA, "{{ s | b64decode }}");
        assertThat(Workspace.problems(() -> things(module, secret("s", "/w==")))
                        .get(0)
                        .message())
                .contains("are not text", "secret");
    }
}
