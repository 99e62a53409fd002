package dev.suil.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.WorkspaceSecrets;
import dev.suil.module.Module;
import dev.suil.module.Resources;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.UnknownField;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnknownValuesTest {
    private static final String ROLE = "data/roles/web.yaml";
    private static final String MODULE = "modules/m/module.yaml";

    private final Map<String, String> files =
            new HashMap<>(Map.of("data/common.yaml", "edition: 2", ROLE, "modules: [m]\nm: {port: 80}"));
    private DiffJudge judge;

    @TempDir
    Path scratch;

    @BeforeEach
    void start() {
        judge = new DiffJudge(scratch);
    }

    private void template(String text) {
        files.put(MODULE, "templates: jinja\nresources: [{file: /a, template: t.md, mode: '0666'}]");
        files.put("modules/m/templates/t.md", text);
    }

    private WorkspaceDiff replacing(String old, String now, boolean saved) throws IOException {
        Map<String, String> edited = new HashMap<>(files);
        edited.replaceAll((name, text) -> text.replace(old, now));
        return WorkspaceDiff.of(judge.open(files, saved), judge.open(edited, saved));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host.ipv4.address",
                "ansible_default_ipv4.address",
                "host.memory // (host.cpus - 1)",
                "(host.addresses | select('match', '10[.]')) | first"
            })
    void anUnknownIsNoErrorAndLeavesTheRestKnown(String expression) throws IOException {
        template("at {{ " + expression + " }}");
        OpenWorkspace workspace = judge.open(files, false);

        assertThat(workspace.check().problems()).isEmpty();
        assertThat(Suil.preview(workspace, Run.all()).problems()).isEmpty();
        assertThat(judge.open(files, true).check().problems()).isEmpty();
        Map<String, Object> fields = NodeResources.of(workspace, Run.node("a"), null)
                .get(0)
                .resources()
                .get("m")
                .get(0)
                .fields();
        assertThat(fields).containsEntry("mode", "0666");
        assertThat(((UnknownField) fields.get("content")).text()).isEqualTo("at <" + expression + ">\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{% if host.cpus > 9 %}{{ typo }}{% endif %}",
                "{% if host.cpus %}{% else %}{{ typo }}{% endif %}",
                "{% for a in host.mounts %}{{ typo }}{% endfor %}",
                "{{ host.ipv4.typo }}"
            })
    void namesAreCheckedInEachBranch(String text) throws IOException {
        template(text);

        assertThat(judge.open(files, false).check().problems())
                .singleElement()
                .asString()
                .contains("typo");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{ host.get('hostname') }}",
                "{{ host | to_json }}",
                "{{ host['host' ~ 'name'] }}",
                "{{ node.name }}",
                "{% set h = host %}{{ h.hostname }}",
                "{{ ansible_facts.hostname }}",
                "{{ inventory_hostname }}"
            })
    void nodesShareNoResultThatReadsThem(String text) throws IOException {
        template(text + " {{ port }}");

        WorkspaceDiff diff = replacing("80", "81", true);

        assertThat(diff.differences()).map(Difference::nodes).containsExactly(List.of("a"), List.of("b"), List.of("c"));
        assertThat(replacing("80", "81", true)).isEqualTo(diff);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "modules: [firewall]\nfirewall: {open: {web: {ports: [8080]}}}",
                "modules: [nginx]\nnginx: {ports: {http: 8080}, sites: {www: {root: /srv}}}"
            })
    void aNewPortOfAReadyModuleIsCertainWithoutFacts(String role) throws IOException {
        files.put(ROLE, role);

        WorkspaceDiff diff = replacing("8080", "8443", false);

        assertThat(diff.problems()).isEmpty();
        assertThat(diff.differences())
                .allMatch(row -> row.doubt().isEmpty())
                .anyMatch(row -> row.details().toString().contains("8443"));
    }

    @Test
    void aCommentBesideAnUnknownChangesNothing() throws IOException {
        template("{# old #}{% if host.cpus > 2 %}{{ host.memory }}{% endif %}");

        assertThat(replacing("old", "new\nand longer", false).differences()).isEmpty();
    }

    @Test
    void aFilterOnASecretMayChangeIt() throws IOException {
        files.put(
                ROLE,
                "modules: [m]\nm:\n  pw: "
                        + WorkspaceSecrets.of(scratch)
                                .withRecipients(
                                        List.of(WorkspaceSecrets.keygen().recipient()))
                                .encrypt(new byte[] {'%'}));
        template("{{ pw }}");

        assertThat(replacing("pw }}", "pw | replace('%', '%%') }}", true).differences())
                .map(row -> row.doubt().orElse(null))
                .containsExactly("it is computed from a secret");
    }

    @Test
    void aModuleThatNoLongerSupportsTheNodeIsAnError() throws IOException {
        files.put(MODULE, "supports: [debian]\nresources: [{directory: /a}]");

        assertThat(replacing("debian", "redhat", false).problems())
                .map(Problem::code)
                .containsExactly(ProblemCode.MODULE_UNSUPPORTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"users", "users | list"})
    void eachOfManyEditsIsTheCauseOfItsOwnChange(String each) throws IOException {
        files.put(MODULE, "resources: [{each: '" + each + "', user: '{{ item.name }}', shell: '{{ item.shell }}'}]");
        files.put(
                ROLE,
                IntStream.range(4, 54)
                        .mapToObj(line -> "\n    - {name: u" + line + ", shell: /bin/sh}")
                        .collect(Collectors.joining("", "modules: [m]\nm:\n  users:", "")));

        assertThat(replacing("/bin/sh", "/bin/zsh", false).differences())
                .hasSize(50)
                .allSatisfy(row -> assertThat(row.causes())
                        .map(cause -> "user u" + cause.replaceFirst(".*:(\\d+).*", "$1"))
                        .containsExactly(row.subject()));
    }

    @Test
    void aNewModuleIsCausedByTheLineThatNamesIt() throws IOException {
        template("text");
        files.put("modules/x/module.yaml", "resources: [{directory: /b}]");
        files.put(ROLE, "deployment: {ssh_user: x}\n\nmodules: [x]");

        assertThat(replacing("x", "m", false).differences())
                .filteredOn(row -> row.module().equals("m"))
                .flatMap(Difference::causes)
                .containsExactly(ROLE + ":3");
    }

    @Test
    void anEditedFactIsShown() throws IOException {
        files.put(MODULE, "facts: {kind: {command: cat /old}}\nresources: [{file: /a, content: '{{ facts.kind }}'}]");
        assertThat(replacing("/old", "/new", true).differences()).asString().contains("cat /old", "cat /new");
    }

    @Test
    void aPolicySeesWhatASavedFactSwitchesOffAndAJob() throws IOException {
        files.put("modules/m/module.yaml", """
    facts: {kind: {command: cat /kind}, names: {command: ls, output: lines}}
    resources:
      - {file: "/{{ facts.kind }}", content: x}
      - {file: /rare, content: x, when: "facts.kind == 'rare'"}
      - {file: "/{{ item }}", content: x, each: facts.names}
    """);
        files.put("modules/j/module.yaml", "resources: [{command: date}]");

        assertThat(PossibleResources.of(judge.open(files, true), Run.node("a").job("j"), null)
                        .get(0)
                        .items())
                .map(item -> item.id() + " " + item.certain())
                .containsExactlyInAnyOrder(
                        "file /usual true",
                        "file /rare false",
                        "file /<item of facts.names> false",
                        "command date true");
    }

    @Test
    void aNamedSystemGivesNoArchitecture() throws IOException {
        files.put("data/nodes/new.yaml", "role: web");
        template("{% if os.arch == 'aarch64' %}old{% endif %}");
        OpenWorkspace before = judge.open(files, false);
        template("{% if os.arch == 'aarch64' %}new{% endif %}");
        assertThat(WorkspaceDiff.of(
                                before,
                                judge.open(files, false),
                                Run.node("new"),
                                OsFacts.named("debian/12").orElseThrow())
                        .differences())
                .singleElement()
                .matches(row -> row.doubt().isPresent());
    }

    record Port(int port) {}

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJavaModuleThatAsksForAnUnknownMayChangeAsAWhole(boolean saved) throws IOException {
        WorkspaceOptions options = WorkspaceOptions.defaults()
                .withCache(scratch.resolve("cache"))
                .withModule("m", new Module<Port>() {
                    @Override
                    public Class<Port> configuration() {
                        return Port.class;
                    }

                    @Override
                    public void declare(Port data, Resources resources) {
                        resources
                                .item("file", "/a")
                                .set(
                                        "content",
                                        data.port() + " "
                                                + resources.node().host().get("cpus"));
                    }
                });
        OpenWorkspace before = Suil.open(judge.open(files, saved).root(), options);
        files.put(ROLE, "modules: [m]\nm: {port: 81}");

        assertThat(before.check().problems()).isEmpty();
        assertThat(WorkspaceDiff.of(before, Suil.open(judge.open(files, saved).root(), options))
                        .differences())
                .map(Difference::subject)
                .isEqualTo(saved ? Collections.nCopies(3, "file /a") : List.of("module m"));
    }

    @Test
    void aPlainPasswordInAnUnknownIsMasked() throws IOException {
        template("password = {{ 'hunter2' if host.cpus > 1 else port }}");

        assertThat(replacing("80", "81", false).differences())
                .singleElement()
                .asString()
                .doesNotContain("hunter2");
    }
}
