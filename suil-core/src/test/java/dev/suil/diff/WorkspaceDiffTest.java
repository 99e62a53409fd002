package dev.suil.diff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.WorkspaceSecrets;
import dev.suil.internal.workspace.ReadyModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkspaceDiffTest {

    private static final String KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIIM1dvSHgkcj7SVEXMZJ+rMFKVBfRwf85dY9hPE2vMDq";

    @TempDir
    Path scratch;

    private final Map<String, String> files = new HashMap<>(Map.of(
            "data/common.yaml", "lookups: workspace",
            "data/roles/web.yaml", "modules: [m]\nm: {port: 80}",
            "data/nodes/a.yaml", "role: web",
            "data/nodes/b.yaml", "role: web",
            "modules/m/module.yaml",
                    "resources:\n  - {file: /etc/m, content: 'port {{ port }}', notify: restart m}\n  - package: [curl, jq]",
            "facts/a/suil.yaml", "{family: debian, release: '12'}",
            "facts/b/suil.yaml", "{family: debian, release: '12'}"));

    private int copies;

    private OpenWorkspace open(String... edits) throws IOException {
        Path root = scratch.resolve("w" + copies++);
        Map<String, String> all = new HashMap<>(files);
        for (int i = 0; i < edits.length; i += 2) {
            all.put(edits[i], edits[i + 1]);
        }
        for (Map.Entry<String, String> file : all.entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.writeString(root.resolve(file.getKey()), file.getValue() + "\n");
        }
        return Suil.open(root, WorkspaceOptions.defaults().withCache(scratch.resolve("cache")));
    }

    private List<String> diff(String... edits) throws IOException {
        return lines(WorkspaceDiff.of(open(), open(edits)));
    }

    private static List<String> lines(WorkspaceDiff diff) {
        assertThat(diff.problems()).isEmpty();
        return diff.differences().stream()
                .map(one ->
                        (one.doubt().isEmpty() ? "" : "maybe ") + one.toJava().get("kind") + " " + one.subject()
                                + (one.risk().isEmpty() ? "" : "!") + " " + one.nodes() + " " + one.causes())
                .toList();
    }

    @Test
    void aSharedChangeIsOneDifferenceWithItsDiffHandlerAndLine() throws IOException {
        Difference only = WorkspaceDiff.of(open(), open("data/roles/web.yaml", "modules: [m]\nm: {port: 81}"))
                .differences()
                .get(0);

        assertThat(only.nodes()).containsExactly("a", "b");
        assertThat(only.details()).singleElement().asString().contains("-port 80", "+port 81");
        assertThat(only.handlers()).containsExactly("restart m");
        assertThat(only.causes()).containsExactly("data/roles/web.yaml:2");
    }

    @Test
    void aDeletedOverrideIsNamedInTheOldRevision() throws IOException {
        assertThat(lines(WorkspaceDiff.of(open("data/nodes/a.yaml", "role: web\nm: {port: 1}"), open())))
                .containsExactly("changed file /etc/m [a] [data/nodes/a.yaml:2 in the old revision]");
    }

    @Test
    void aLongerListOfPackagesRemovesNothingAndAMovedResourceIsNoChange() throws IOException {
        assertThat(diff(
                        "data/roles/web.yaml", "modules: [m, n]\nm: {port: 80}",
                        "modules/m/module.yaml", "resources:\n  - package: [curl, git, jq]",
                        "modules/n/module.yaml", "resources: [{file: /etc/m, content: port 80, notify: restart m}]"))
                .map(line -> line.replaceFirst(" \\[.*", ""))
                .containsExactly("changed node", "added package git");
    }

    @Test
    void endingAccessComesFirst() throws IOException {
        files.put(
                "modules/m/module.yaml",
                "resources: [{file: /etc/m, content: '{{ port }}'}, {file: /etc/x, content: x}, {authorized_key: ann, key: "
                        + KEY + "}]");

        assertThat(diff("modules/m/module.yaml", "resources: [{file: /etc/m, content: other}]"))
                .map(line -> line.replaceFirst(" \\[.*", ""))
                .containsExactly(
                        "removed authorized_key ann ...Rwf85dY9hPE2vMDq!",
                        "removed file /etc/x",
                        "changed file /etc/m");
    }

    @Test
    void whatAnUnsavedFactDecidesMayChange() throws IOException {
        files.put("modules/m/module.yaml", """
                facts: {kind: {command: cat /etc/kind}}
                resources:
                  - {file: /etc/sure, content: '{{ port }}'}
                  - {file: /etc/unsure, content: '{{ port }} {{ facts.kind }}'}
                  - {file: /etc/rare, content: '{{ port }}', when: facts.kind == 'rare'}""");
        String[] edit = {"data/roles/web.yaml", "modules: [m]\nm: {port: 81}"};
        files.put("facts/b/facts.yaml", "m: {kind: rare}");

        assertThat(diff(edit))
                .map(line -> line.replaceFirst(" \\[data.*", ""))
                .containsExactlyInAnyOrder(
                        "changed file /etc/sure [a, b]",
                        "changed file /etc/unsure [a]",
                        "maybe changed file /etc/rare [a]",
                        "changed file /etc/unsure [b]",
                        "changed file /etc/rare [b]");
        assertThat(NodeResources.of(open(), Run.node("a"), null))
                .singleElement()
                .satisfies(node -> {
                    assertThat(node.resources().get("m")).hasSize(2);
                    assertThat(node.incomplete()).containsOnlyKeys("m");
                });
        assertThat(diff("modules/m/module.yaml", "# a comment\n" + files.get("modules/m/module.yaml")))
                .isEmpty();
    }

    @Test
    void aLayerForAnotherOsMayChangeANodeWhoseOsIsUnknown() throws IOException {
        files.remove("facts/a/suil.yaml");
        String[] edit = {
            "data/os/debian/13.yaml",
            "m: {other: 1}",
            "modules/m/module.yaml",
            "resources: [{file: /etc/m, content: '{{ other | default(0) }}'}]"
        };
        files.put(edit[2], edit[3]);

        assertThat(diff(edit)).containsExactly("maybe changed OS layers [a] [data/os/debian/13.yaml]");
        assertThat(lines(WorkspaceDiff.of(
                        open(),
                        open(edit),
                        Run.all(),
                        OsFacts.named("debian/13").orElseThrow())))
                .containsExactly("changed file /etc/m [a] [data/os/debian/13.yaml:1]");
    }

    @Test
    void aSecretThatIsEncryptedAnewMayChange() throws IOException {
        WorkspaceSecrets secrets = WorkspaceSecrets.of(scratch)
                .withRecipients(List.of(WorkspaceSecrets.keygen().recipient()));
        files.put("data/nodes/a.yaml", "role: web\nm:\n  port: " + secrets.encrypt(new byte[] {'1'}));

        assertThat(diff("data/nodes/a.yaml", "role: web\nm:\n  port: " + secrets.encrypt(new byte[] {'1'})))
                .containsExactly("maybe changed file /etc/m [a] [data/nodes/a.yaml:3]");
    }

    @Test
    void aBrokenNodeHidesNoOther() throws IOException {
        OpenWorkspace broken = open("data/nodes/a.yaml", "role: wbe");
        OpenWorkspace changed = open("data/nodes/b.yaml", "role: web\nm: {port: 1}");

        WorkspaceDiff repaired = WorkspaceDiff.of(broken, changed);
        assertThat(lines(repaired))
                .containsExactly(
                        "maybe changed node [a] [data/nodes/a.yaml:1]",
                        "changed file /etc/m [b] [data/nodes/b.yaml:2]");
        assertThat(repaired.warnings()).hasSize(1);
        WorkspaceDiff breaking = WorkspaceDiff.of(changed, broken);
        assertThat(breaking.problems()).hasSize(1);
        assertThat(breaking.nodes()).containsExactly("b");
    }

    @Test
    void nodesPhasesAndConnectionsAreCompared() throws IOException {
        files.put("data/nodes/gone.yaml", "role: web");
        OpenWorkspace before = open();
        files.remove("data/nodes/gone.yaml");
        WorkspaceDiff diff = WorkspaceDiff.of(
                before,
                open(
                        "data/common.yaml", "phases: [{name: first, when: {node: a}}, {name: main}]",
                        "data/nodes/b.yaml", "role: web\ndeployment: {ssh_port: 2222, sudo_password: hunter2}"));

        assertThat(lines(diff))
                .map(line -> line.replaceFirst("] .*", "]"))
                .containsExactlyInAnyOrder(
                        "removed node [gone]",
                        "changed phases [a, b]",
                        "changed node [a]",
                        "changed deployment [b]",
                        "changed deployment [b]");
        assertThat(new ObjectMapper().writeValueAsString(diff))
                .contains("\"to\":\"2222\"")
                .doesNotContain("hunter2");
    }

    @Test
    void anErrorInAModuleWithFactsIsReported() throws IOException {
        String module = "facts: {kind: {command: cat /etc/kind}}\nresources: [{file: /etc/m, content: x, mode: '%s'}]";
        files.put("facts/a/facts.yaml", "m: {kind: rare}");
        files.put("modules/m/module.yaml", module.formatted("0644"));

        assertThat(WorkspaceDiff.of(open(), open("modules/m/module.yaml", module.formatted("0999")))
                        .problems())
                .singleElement()
                .asString()
                .contains("0999");
    }

    @Test
    void theOrderOfResourcesAndOfHandlersCounts() throws IOException {
        files.put("modules/m/module.yaml", "resources:\n  - directory: /a\n  - run_handlers: true\n  - directory: /b");

        assertThat(diff("modules/m/module.yaml", "resources:\n  - directory: /a\n  - directory: /b"))
                .containsExactly("changed order of m [a, b] [modules/m/module.yaml:3 in the old revision]");
        assertThat(diff(
                        "modules/m/module.yaml",
                        "resources:\n  - directory: /b\n  - run_handlers: true\n  - directory: /a"))
                .containsExactly("changed order of m [a, b] [modules/m/module.yaml]");
    }

    @Test
    void eachEditOfAFileIsTheCauseOfItsOwnChange() throws IOException {
        String module =
                "%sresources:\n  - {file: /a, content: %s}\n  - directory: /same\n  - {directory: /b, purge: %s}";
        files.put("modules/m/module.yaml", module.formatted("", "first", "false"));

        assertThat(diff("modules/m/module.yaml", module.formatted("# a comment\n", "second", "true")))
                .containsExactly(
                        "changed directory /b! [a, b] [modules/m/module.yaml:5]",
                        "changed file /a [a, b] [modules/m/module.yaml:3]");
    }

    @Test
    void anEditedItemIsNoCauseForOtherItems() throws IOException {
        String module = """
                resources:
                  - {file: /port, content: '{{ port }}'}
                  - {file: /a, content: %1$s}
                  - {file: /b, content: %1$s}
                  - {file: /never, content: %2$s, when: port == 1}
                  - as: %3$s
                    resources:
                      - directory: /c
                      - directory: /d
                        mode: '%4$s'
                """;
        files.put("modules/m/module.yaml", module.formatted("old", "one", "ann", "0700"));

        assertThat(diff(
                        "modules/m/module.yaml",
                        module.formatted("new", "two", "bob", "0750"),
                        "data/roles/web.yaml",
                        "modules: [m]\nm: {port: 81}"))
                .map(line -> line.replaceAll("changed |modules/m/module.yaml| \\[a, b]", ""))
                .containsExactlyInAnyOrder(
                        "file /port [data/roles/web.yaml:2]",
                        "file /a [:3]",
                        "file /b [:4]",
                        "directory /c [:6]",
                        "directory /d [:6, :10]");
    }

    @Test
    void aRemovedItemIsCausedByItsOwnLines() throws IOException {
        String item = "  - file: /etc/%s\n    content: %s\n\n";
        String same = "  - directory: /same\n";
        files.put(
                "modules/m/module.yaml",
                "resources:\n" + item.formatted("aa", "gone") + same + item.formatted("bb", "gone"));

        assertThat(diff(
                        "modules/m/module.yaml",
                        "resources:\n" + same + item.formatted("bb", "gone") + item.formatted("cc", "gone")
                                + item.formatted("dd", "gone")))
                .map(line -> line.replaceAll("modules/m/module.yaml| \\[a, b]", ""))
                .containsExactlyInAnyOrder(
                        "removed file /etc/aa [:2 in the old revision]",
                        "added file /etc/cc [:6]",
                        "added file /etc/dd [:9]");
    }

    @Test
    void anotherLookupIsNoCauseForTheResultOfALookup() throws IOException {
        files.put(
                "data/roles/web.yaml",
                "modules: [m]\nm: {port: !LOOKUP {field: store.port, format: '{role} {value}'}}");
        files.put("data/roles/shop.yaml", "shop: {db: !LOOKUP {field: store.port, role: db}}");
        files.put("data/nodes/shop.yaml", "role: shop");
        files.put("data/nodes/z.yaml", "role: db");
        files.put("data/modules/store.yaml", "store: {port: 1}");
        files.put("modules/store/module.yaml", "resources: []");
        files.put("data/roles/db.yaml", "modules: [store]");
        files.put("data/roles/sql.yaml", "modules: [store]");
        files.put("modules/m/module.yaml", "resources: [{file: /etc/m, content: '{{ port | join }}'}]");

        assertThat(diff(
                        "data/roles/shop.yaml", "shop: {db: !LOOKUP {field: store.port, role: sql}}",
                        "data/nodes/z.yaml", "role: sql"))
                .contains("changed file /etc/m [a, b] [data/nodes/z.yaml:1]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "users: {login: ann, homes: [ann], own_sudo: []}",
                "users: {login: ann, homes: [ann], own_sudo: ['ann ALL=(ALL:ALL) NOPASSWD: ALL']}"
            })
    void aColleagueWhoComesOrGoesLeavesNoDoubtAboutTheModule(String facts) throws IOException {
        String role = "modules: [users]\nusers: {accounts: {ann: {keys: [" + KEY + "], sudo: yes}%s}}";
        files.put("data/roles/web.yaml", role.formatted(""));
        files.put("modules.yaml", "modules: {users: {builtin: yes}}");
        files.put("facts/a/facts.yaml", facts);
        files.put("facts/b/facts.yaml", facts);
        String[] bob = {"data/roles/web.yaml", role.formatted(", bob: {keys: [" + KEY + "], sudo: yes}")};

        for (WorkspaceDiff diff : List.of(WorkspaceDiff.of(open(), open(bob)), WorkspaceDiff.of(open(bob), open()))) {
            assertThat(lines(diff))
                    .anyMatch(line -> line.startsWith("changed file /etc/sudoers.d/accounts"))
                    .noneMatch(line -> line.startsWith("maybe"));
        }
    }

    @Test
    void aNewMappingIsShownWithoutItsPlainPassword() throws IOException {
        files.put(
                "modules/m/module.yaml",
                "facts: {kind: {command: cat /etc/kind}}\nresources: [{file: /a, template: '{{ facts.kind }}'}]");

        assertThat(WorkspaceDiff.of(
                                open(),
                                open("data/nodes/a.yaml", "role: web\nm: {bob: {sudo: yes, password: hunter2}}"))
                        .differences())
                .singleElement()
                .asString()
                .contains("m.bob.sudo", "m.bob.password")
                .doesNotContain("hunter2");
    }

    @Test
    void aWorkspaceThatRefreshMovedOnIsNotComparedWithItself() throws IOException {
        files.put("modules/m/templates/t", "old");
        files.put("modules/m/module.yaml", "resources: [{file: /etc/m, template: t}]");
        OpenWorkspace unread = open();
        OpenWorkspace checked = open();
        checked.check();
        Files.writeString(scratch.resolve("w1/modules/m/templates/t"), "new");

        assertThat(WorkspaceDiff.of(checked, checked.refresh()).nodes()).containsExactly("a", "b");
        Files.writeString(scratch.resolve("w0/modules/m/templates/t"), "new");
        assertThatThrownBy(() -> WorkspaceDiff.of(unread, unread.refresh()))
                .hasMessageContaining("modules/m/templates/t");
    }

    @Test
    void quotesOfAWordAreAChangeButTheEditionIsNot() throws IOException {
        files.put("data/roles/web.yaml", "modules: [m]\nm: {debug: no}");
        files.put("modules/m/module.yaml", "resources: [{file: /etc/m, content: '{{ debug | to_json }}'}]");
        assertThat(diff("data/common.yaml", "lookups: workspace\nedition: 2")).isEmpty();
        files.put("data/common.yaml", "edition: 2");
        assertThat(diff("data/nodes/b.yaml", "role: web\nm: {debug: 'no'}"))
                .containsExactly("changed file /etc/m [b] [data/nodes/b.yaml:2]");
    }

    @ParameterizedTest
    @MethodSource("dev.suil.internal.workspace.ReadyModules#names")
    void aReadyModuleCanBeAddedAndRemoved(String module) throws IOException {
        files.put(
                "modules.yaml",
                ReadyModules.names().stream()
                        .collect(Collectors.joining(": {builtin: yes}, ", "modules: {", ": {builtin: yes}}")));
        files.put("data/roles/web.yaml", "modules: []");
        files.put("data/nodes/a.yaml", "role: web\ndeployment: {ssh_host: 192.0.2.1}");
        OpenWorkspace without = open();
        OpenWorkspace with = open(
                "data/roles/web.yaml",
                Files.readString(Path.of("src/main/resources/dev/suil/modules", module, "example.yaml")));

        assertThat(lines(WorkspaceDiff.of(without, with))).anyMatch(line -> line.contains("added"));
        assertThat(lines(WorkspaceDiff.of(with, without))).anyMatch(line -> line.contains("removed"));
    }

    @Test
    void aRemovalThatAnUnsavedFactDecidesMayHappen() throws IOException {
        assertThat(diff(
                        "data/roles/web.yaml", "modules: [m, n]\nm: {port: 80}",
                        "modules/n/module.yaml",
                                "facts: {f: {path: /a}}\nresources: [{file: /b, absent: yes, when: facts.f}]"))
                .anyMatch(line -> line.startsWith("maybe removed file /b"));
    }
}
