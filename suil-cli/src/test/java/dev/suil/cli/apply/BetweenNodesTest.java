package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.ssh.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Environments and looked-up facts, as the commands that need no host see them. */
final class BetweenNodesTest {

    @TempDir
    Path folder;

    @BeforeEach
    void layOut() throws IOException {
        write("data/common.yaml", "{edition: 2, lookups: workspace, environment_label: env}");
        write("data/roles/web.yaml", "{modules: [c], c: {name: !REF '{node}'}}");
        write("data/nodes/p.yaml", "{role: web, labels: {env: prod, groups: [eu, backup]}}");
        write("data/nodes/s.yaml", "{role: web, labels: {env: staging}}");
        write("data/nodes/db.yaml", "{role: db, labels: {env: prod}}");
        write(
                "modules/c/module.yaml",
                "facts: {key: {command: cat /k}, pin: {command: cat /p, secret: yes}}\nresources: [{file: /n, content: '{{ name }}'}]");
        write("modules/m/module.yaml", "resources: [{file: /v, content: '{{ v | join(\",\") }}'}]");
        lookup("field: c.name");
    }

    @Test
    void lookupSeesItsEnvironmentsAndLabels() throws IOException {
        assertThat(value(0)).isEqualTo("- p");
        assertThat(suil(0, "explain --node db m.v")).contains("another environment: s");
        write("data/nodes/db.yaml", "{role: db, labels: {env: [prod, staging]}}");
        assertThat(value(0)).isEqualTo("- p - s");
        lookup("field: c.name, labels: {groups: backup}");
        assertThat(value(0)).isEqualTo("- p");
        assertThat(suil(0, "explain --node db m.v --json"))
                .contains("\"groups\": \"backup\"", "\"reason\": \"labels\"");
        write("data/nodes/db.yaml", "{role: db, labels: {env: qa}}");
        assertThat(value(3)).contains("environment: qa", "exclude p, s");
    }

    @Test
    void nodeWithoutAnEnvironmentStopsTheLookupsThatMayReadIt() throws IOException {
        write("data/nodes/s.yaml", "role: web");
        assertThat(value(3)).contains("data/nodes/s.yaml", "has no label 'env'");
    }

    @Test
    void sharedNodeCannotHaveOnce() throws IOException {
        write("data/nodes/db.yaml", "{role: db, labels: {env: [prod, staging]}}");
        write("modules/m/module.yaml", "resources: [{command: migrate, once: yes}]");
        assertThat(suil(3, "validate")).contains("'once' needs exactly one environment");
    }

    @Test
    void commandOfAPhaseStaysInTheEnvironment() throws IOException {
        write(
                "data/common.yaml",
                "{environment_label: env, phases: [{name: all, before: {on: {role: db}, command: drain}}]}");
        write("data/nodes/qa.yaml", "{role: db, labels: {env: qa}}");
        OsFacts os = new OsFacts("debian", "12", "debian", "bookworm", "x86_64");
        ResolvedRun run = ResolvedRun.of(open().resolve(Run.role("web"), Map.of("p", os, "s", os)));

        assertThat(run.before(run.node("p").orElseThrow()).orElseThrow().on())
                .extracting(Node::name)
                .containsExactly("db");
        assertThatThrownBy(() -> run.before(run.node("s").orElseThrow()))
                .hasMessageContaining("no node in the environment staging");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                field: c.name, role: wbe              | 3 | exists nowhere
        field: c.name, labels: {groups: bakup} | 3 | has 'backup'
        field: c.name, labels: {grups: backup} | 3 | is named 'groups'
        field: c.nmae                         | 3 | exists nowhere
        fact: cc.key                          | 0 | exists nowhere
        field: c.name, role: db               | 0 |
        field: c.name, labels: {env: staging} | 0 |
        field: deployment.ssh_host            | 0 |
        fact: c.key, role: db                 | 0 |
        """)
    void optionalLookupReportsOnlyWhatExistsNowhere(String keys, int exit, String says) throws IOException {
        lookup("optional: yes, " + keys);
        if (says == null) {
            assertThat(value(0)).isEqualTo("[]");
            assertThat(suil(exit, "validate")).doesNotContain("exists nowhere");
        } else {
            assertThat(value(0)).startsWith("[]").contains(says);
            assertThat(suil(exit, "validate")).contains(says);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sshd: {users: %s}}", "sshd: {groups: [%s}]}", "m: {v: %s}}", "m: {v: %s, one: yes}}"})
    void emptyResultCannotLiftARestriction(String data) throws IOException {
        write("modules/m/schema.yaml", "properties: {v: {x-empty-allows-all: true}}");
        write("data/roles/db.yaml", "{modules: [m, sshd], m: {v: []}, sshd: {users: []}}");
        suil(0, "validate");
        write(
                "data/roles/db.yaml",
                "modules: [m, sshd]\n" + data.formatted("!LOOKUP {field: c.name, role: db, optional: yes"));
        assertThat(suil(3, "validate")).contains("means no restriction");
    }

    @Test
    void missingSingleAddressDoesNotOpenAPort() throws IOException {
        write(
                "data/roles/db.yaml",
                "modules: [firewall]\nfirewall: {open: {x: {ports: 80, from: !LOOKUP {field: c.name, role: db, one: yes, optional: yes}}}}");
        assertThat(suil(3, "validate")).contains("firewall.open.x.from");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ssh-ed25519 AAAA+1/24/b= root@web-01", "192.0.2.1", "2001:db8::1", "6.1.0-18-amd64", "ab12/34="
            })
    void harmlessValueTravels(String text) throws IOException {
        lookup("fact: c.key, one: yes");
        write("facts/p/facts.yaml", "c: {key: '" + text + "'}");
        assertThat(value(0)).isEqualTo(text);
        assertThat(suil(0, "explain --node db m.v")).contains("fact c.key", "facts/p/facts.yaml:1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "one\\ntwo",
                "{{ x }}",
                "$(id)",
                "***",
                "0.0.0.0/0",
                "::/0",
                "x 10/8",
                "0.0.0.0",
                "192.0.2.0/255.255.255.0",
                "192.0.2.1 - 192.0.2.9",
                "from=2001:db8::/32"
            })
    void otherValueIsRefusedAndNotShown(String text) throws IOException {
        lookup("fact: c.key");
        write("facts/p/facts.yaml", "c: {key: [good, \"" + text + "\"]}");
        assertThat(value(3)).contains("lookup.bad-value", "c.key of p").doesNotContain(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        fact: c.pin | secret fact
        fact: c.kye, optional: yes | is not a fact
        fact: key | MODULE.NAME
        fact: host.ipv4.adress | host.ipv4.address
        fact: c.key, field: c.name | not both
        field: c.name, labels: prod | one fixed value
        """)
    void wrongLookupIsFoundWithoutFacts(String keys, String message) throws IOException {
        lookup(keys);
        assertThat(suil(3, "validate")).contains(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "!LOOKUP {fact: host.fqdn, role: web, one: yes}",
                "!LOOKUP {field: c.fqdn, one: yes}",
                "!REF '{own}'"
            })
    void factCannotReachDeployment(String value) throws IOException {
        write("data/modules/c.yaml", "c: {fqdn: !LOOKUP {fact: host.fqdn, self: only}}");
        write("data/roles/db.yaml", "own: !LOOKUP {fact: host.fqdn, one: yes}\ndeployment: {ssh_host: " + value + "}");
        assertThat(suil(3, "validate")).contains("cannot go into 'deployment'");
    }

    @Test
    void misspeltModuleOnTheSourceIsNoEmptyResult() throws IOException {
        lookup("fact: c.key, optional: yes");
        write("data/roles/web.yaml", "modules: [cc]");
        assertThat(suil(3, "config --node db")).contains("unknown module 'cc'");
    }

    @Test
    void readyModuleTakesAClientsOwnFactAndMissesNone() throws IOException {
        write("data/roles/db.yaml", "modules: [postgresql]");
        write("data/roles/web.yaml", "postgresql: {from: !LOOKUP {fact: host.ipv4.address, self: only}}");
        write("facts/p/host.yaml", "ipv4: {address: 192.0.2.1}");
        assertThat(suil(0, "config --node db postgresql.clients")).contains("192.0.2.1");
        write("facts/p/host.yaml", "ipv4: {}");
        assertThat(suil(3, "config --node db postgresql.clients")).contains("p looks up its own fact");
    }

    @Test
    void unknownFactIsNotAnEmptyOne() throws IOException {
        lookup("fact: c.key");
        assertThat(value(3)).contains("lookup.unknown", "suil facts --node p");
        assertThat(suil(0, "config --node db")).contains("lookup.unknown", "<c.key of p>");
        assertThat(suil(0, "config --node db --json")).contains("\"<c.key of p>\"");
        Node db = Suil.preview(open(), Run.node("db")).nodes().get(0);
        assertThatThrownBy(() -> db.list("m.v", String.class)).hasMessageContaining("lookup.unknown");
        assertThat(suil(0, "explain --node db m.v")).contains("unknown until 'suil facts' finds it: p");
        assertThat(suil(0, "validate")).contains("facts").doesNotContain("warning");
        write("facts/p/facts.yaml", "c: {key: null}");
        assertThat(value(3)).contains("lookup.empty", "suil apply --node p");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "properties: {v: {minItems: 3}}",
                "properties: {v: {items: {type: integer}}}",
                "properties: {v: {anyOf: [{type: string}, {type: array, items: {pattern: '^ssh-'}}]}}",
                "{if: {properties: {v: {maxItems: 2}}}, then: {required: [quorum]}}"
            })
    void diffNamesAnUnknownValueThatComes(String schema) throws IOException {
        lookup("fact: c.key");
        write("modules/m/schema.yaml", schema);
        Path old = Files.move(folder.resolve("workspace"), folder.resolve("old"));
        layOut();
        lookup("fact: c.key");
        write("modules/m/schema.yaml", schema);
        assertThat(WorkspaceDiff.of(Suil.open(old), open(), Run.node("db"), null)
                        .differences())
                .isEmpty();
        write("data/nodes/new.yaml", "{role: web, labels: {env: prod}}");

        WorkspaceDiff diff = WorkspaceDiff.of(Suil.open(old), open(), Run.node("db"), null);

        assertThat(diff.problems()).isEmpty();
        assertThat(diff.differences())
                .singleElement()
                .asString()
                .contains("c.key of new", "suil facts", "data/nodes/new.yaml");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '"',
            value = {
                "{file: /v, content: '{% for a in v %}{{ a }}{{ site.prot }}{% endfor %}'} ¦ prot",
                "{file: /v, content: '{{ v | first }}', mode: rwx} ¦ mode",
                "{each: v, file: '/v/{{ item }}', content: '{{ site.prot }}'} ¦ prot",
                "{firewall: v, ports: 80, from: [192.0.2.999, '{{ v }}']} ¦ 192.0.2.999"
            })
    void mistakeBesideAnUnknownValueIsFound(String item, String word) throws IOException {
        lookup("fact: c.key");
        write("data/modules/m.yaml", "m: {site: {port: 1}}");
        write("modules/m/module.yaml", "resources: [" + item + "]");
        assertThat(suil(3, "validate")).contains(word);
    }

    @Test
    void unknownValueCausesNoError() throws IOException {
        lookup("fact: host.cpus, role: web");
        write("data/common.yaml", """
    lookups: workspace
    phases: [{name: big, when: "node.role == 'web' or (m.v | first) * 2 > 4"}]
    exports: {sum: '[.nodes[].config.m.v[]? | tonumber] | add'}
    """);
        write(
                "modules/m/module.yaml",
                "templates: jinja\nresources: [{file: /v, content: '{% set a, b, c = v %}{{ a * v[4] }}'}]");
        assertThat(suil(0, "validate")).contains("exports.sum not checked");
    }

    @Test
    void unknownConditionIsNoRightOfADatabaseUser() throws IOException {
        write("data/roles/db.yaml", "modules: [mariadb]");
        Path old = Files.move(folder.resolve("workspace"), folder.resolve("old"));
        layOut();
        write("data/roles/db.yaml", "{modules: [mariadb, firewall], mariadb: {users: {blog: {password: x}}}}");

        assertThat(Report.of(WorkspaceDiff.of(Suil.open(old), open(), Run.node("db"), null), "")
                        .text())
                .contains("account mariadb_user blog@localhost", "port <ssh> opens")
                .doesNotContain(": when ");
    }

    @Test
    void oneValueFromSeveralUnreadHostsIsAWarning() throws IOException {
        lookup("fact: host.hostname, one: yes");
        assertThat(suil(0, "validate")).contains("only one of these nodes has a value: db, p");
        lookup("fact: host.hostname, one: yes, role: web");
        assertThat(suil(0, "validate")).doesNotContain("warning");
    }

    @Test
    void hintsForALookupOverAStringWork() throws IOException {
        write("data/modules/m.yaml", "m: {v: default}");
        assertThat(value(3)).contains("!replace [!LOOKUP");
        write("data/roles/db.yaml", "{modules: [m], m: {v: !replace [!LOOKUP {field: c.name}]}}");
        assertThat(value(0)).contains("p");
        lookup("field: c.name, one: yes");
        assertThat(value(3)).contains("!REF");
        write("data/roles/db.yaml", "{modules: [m], other: !LOOKUP {field: c.name, one: yes}, m: {v: !REF '{other}'}}");
        assertThat(value(0)).contains("p");
    }

    @Test
    void accessNamesUnknownSendersAndKeys() throws IOException {
        String module = "resources: [{firewall: v, ports: %d, from: '{{ v }}'}, {authorized_key: ann, key: '{{ v }}'}]";
        lookup("fact: c.key");
        write("modules/m/module.yaml", module.formatted(80));
        Path old = Files.move(folder.resolve("workspace"), folder.resolve("old"));
        layOut();
        lookup("fact: c.key");
        write("modules/m/module.yaml", module.formatted(81));
        Files.move(folder.resolve("workspace/data/nodes/p.yaml"), folder.resolve("workspace/data/nodes/q.yaml"));

        assertThat(Report.of(WorkspaceDiff.of(Suil.open(old), open(), Run.node("db"), null), "")
                        .text())
                .contains("port 81 opens to <c.key of q>", "? maybe: - ann no longer logs in with the key <c.key of p>")
                .doesNotContain("everyone", "  - ann");
    }

    @Test
    void yamlFileAddsToAGeneratedNodeButDoesNotKeepIt() throws IOException {
        write("data/nodes/g.json", "{\"role\": \"web\", \"labels\": {\"env\": \"prod\"}, \"m\": {\"v\": [\"json\"]}}");
        write("data/nodes/g.yaml", "{modules: [m], labels: {env: !append [qa]}, m: {v: [yaml]}}");
        assertThat(suil(0, "config --node g m.v")).isEqualTo("- json - yaml");
        assertThat(suil(0, "explain --node g m.v")).contains("g.json:1", "g.yaml:1");
        assertThat(value(0)).isEqualTo("- g - p");
        assertThat(suil(0, "validate")).doesNotContain("warning");

        Files.delete(folder.resolve("workspace/data/nodes/g.json"));
        assertThat(suil(3, "validate")).contains("g.yaml", "workspace.no-role");
    }

    @Test
    void hintsLeadToReferencesAndGroups() throws IOException {
        write("modules/m/module.yaml", "resources: [{file: /v, content: '{{ site.domain }}'}]");
        assertThat(suil(3, "validate")).contains("site: !REF \"{site}\"");
        write("data/nodes/p.yaml", "role: [web, db]");
        assertThat(suil(3, "validate")).contains("groups/{label.groups}.yaml");
    }

    @Test
    void separateInventoriesBecomeEnvironments() throws IOException {
        Files.move(folder.resolve("workspace"), folder.resolve("old"));
        write("inventories/production/hosts", "[web]\np\n[monitor]\nmon\n[web:vars]\nport=80");
        write("inventories/production/group_vars/all.yml", "{domain: example.com, ntp: same}");
        write("inventories/blue/hosts", "[web]\nb\n[monitor]\nmon ansible_host=192.0.2.9");
        write("inventories/blue/group_vars/all.yml", "{domain: example.org, ntp: same, debug: 1}");
        assertThat(suil(3, "import ansible inventories")).contains("different addresses for 'mon'");
        write("inventories/blue/hosts", "[web]\nb\n[monitor]\nmon");

        assertThat(suil(0, "import ansible inventories")).contains("Shared:").doesNotContain("Left out");

        assertThat(suil(0, "config --node p vars")).isEqualTo("ntp: same domain: example.com port: 80");
        assertThat(suil(0, "config --node b vars")).isEqualTo("ntp: same domain: example.org debug: 1");
        assertThat(open().resolve(Run.all()).nodes())
                .extracting(node -> ResolvedNode.of(node).environments().toString())
                .containsExactly("blue", "blue, production", "production");
        assertThat(suil(0, "validate")).doesNotContain("warning");
    }

    private OpenWorkspace open() {
        return Suil.open(folder.resolve("workspace"));
    }

    private void lookup(String keys) throws IOException {
        write("data/roles/db.yaml", "{modules: [m], m: {v: !LOOKUP {" + keys + "}}}");
    }

    private String value(int exit) {
        return suil(exit, "config --node db m.v");
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve("workspace").resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text + "\n");
    }

    private String suil(int exit, String arguments) {
        SuilCommand.Result result =
                SuilCommand.in(folder.resolve("workspace"), folder).run(arguments.split(" ", -1));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all().replaceAll("\\s+", " ").strip();
    }
}
