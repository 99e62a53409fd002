package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.data.Mapping;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.internal.workspace.NodeModule;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A project moves into one workspace, a role at a time. */
final class RoleAdditionTest {

    @TempDir
    Path scratch;

    private Path workspace;

    @BeforeEach
    void layOut() throws IOException {
        workspace = Files.createDirectory(scratch.resolve("suil"));
        write("project/ansible.cfg", "[defaults]\nremote_user = deploy");
        write("project/hosts", "[web]\na\nb\n[db]\nc");
        write("project/group_vars/all.yml", "domain: example.com");
        write("project/site.yml", """
                - {hosts: web, become: yes, roles: [{role: common, admins: [ann]}, site, app]}
                - {hosts: db, become: yes, roles: [{role: common, admins: [bob]}]}""");
        role("common", "tasks", """
                - {user: {name: "{{ item }}"}, loop: "{{ admins }}"}
                - copy: {dest: /srv/common, content: "{{ networks | join }} {{ port | default('closed') }}"}""");
        role("common", "defaults", "admins: []\n# Who may connect.\nnetworks: [10.0.0.0/8]\nunused: '{{ domain }}/x'");
        role("site", "tasks", "- {copy: {dest: /srv/site, content: 'at {{ domain }}:{{ port }}'}, notify: check}");
        role("site", "defaults", "port: 80");
        role("site", "handlers", "- {name: check, command: site check}");
        role("app", "tasks", """
                - {copy: {dest: /srv/app, content: "to {{ port }}"}, notify: check}
                - pip: name=a
                - {pip: name=b, when: domain == 'other'}""");
    }

    private void write(String name, String text) throws IOException {
        Path file = scratch.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }

    private void role(String role, String part, String text) throws IOException {
        write("project/roles/" + role + "/" + part + "/main.yml", text);
    }

    private String read(String name) throws IOException {
        return Files.readString(workspace.resolve(name));
    }

    private ImportedInventory move(String playbook, String... roles) throws IOException {
        InventoryImport source = InventoryImport.of(scratch.resolve("project/hosts"))
                .withPlaybook(scratch.resolve("project/" + playbook));
        for (String role : roles) {
            source = source.withRole(role);
        }
        ImportedInventory result = source.rolesInto(workspace);
        assertThat(Suil.open(workspace).check().problems()).isEmpty();
        return result;
    }

    private Node node(String name) {
        return Suil.resolve(workspace, Run.node(name)).nodes().get(0);
    }

    private String modules(String node) {
        return NodeModule.of(node(node)).stream().map(NodeModule::name).collect(Collectors.joining(" "));
    }

    private String value(String node, String module, String key) {
        return String.valueOf(
                node(node).config(module).map(Mapping::entries).orElseThrow().get(key));
    }

    private static List<String> noted(ImportedInventory result, String kind) {
        return result.notes().stream()
                .filter(note -> note.message().contains(kind))
                .map(note -> note.path().toString())
                .toList();
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> all = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(workspace)) {
            for (Path path : paths.toList()) {
                all.put(path, Files.isDirectory(path) ? "" : Files.readString(path));
            }
        }
        return all;
    }

    @Test
    void roleOfTwoPlaysIsOneModuleThatFitsANewNode() throws IOException {
        move("site.yml");
        write("suil/data/roles/edge.yaml", "modules: [common]\nvars: {networks: [192.0.2.0/24]}");
        write("suil/data/nodes/d.yaml", "role: edge");

        assertThat(workspace.resolve("modules").toFile().list())
                .containsExactlyInAnyOrder("app", "common", "site", "vars");
        assertThat(Stream.of("a", "c", "d")
                        .map(name -> value(name, "common", "admins")
                                + value(name, "common", "networks")
                                + value(name, "common", "port")))
                .containsExactly("[ann][10.0.0.0/8]80", "[bob][10.0.0.0/8]null", "[][192.0.2.0/24]null");
        assertThat(read("modules/common/data/role-defaults.yaml")).contains("# Who may connect.");
        assertThat(read("modules/common/module.yaml")).contains("unused:");
        assertThat(Suil.open(workspace).check().problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"common site app", "app site common", "site common app", "app common site"})
    void anyOrderEndsWithTheOrderOfThePlays(String roles) throws IOException {
        for (String role : roles.split(" ", -1)) {
            assertThat(move("site.yml", role).modules()).containsExactly(role);
        }

        assertThat(Stream.of("a", "c").map(this::modules)).containsExactly("vars common site app", "vars common");
        assertThat(Stream.of("common", "site", "app").map(module -> value("a", module, "port")))
                .containsOnly("80");
        assertThat(value("c", "common", "port")).isEqualTo("null");

        write("suil/data/nodes/a.yaml", "role: web\nvars: {port: 81}");
        assertThat(Stream.of("common", "site", "app").map(module -> value("a", module, "port")))
                .containsOnly("81");
    }

    @Test
    void remainingRolesAreRankedAndTheirNeedsNamed() throws IOException {
        ImportedInventory result = move("site.yml", "site");

        assertThat(result.remaining()).containsExactly("common", "app");
        assertThat(result.gaps("app")).map(ImportedInventory.Note::blocking).containsExactly(true, false);
        assertThat(noted(result, "remaining roles read"))
                .singleElement()
                .asString()
                .contains("port");
        assertThat(noted(result, "remaining roles notify"))
                .singleElement()
                .asString()
                .contains("check");
    }

    @Test
    void handlerAndDefaultOfARoleThatStaysAreCopied() throws IOException {
        move("site.yml", "app");

        assertThat(modules("a")).isEqualTo("vars app");
        assertThat(read("modules/app/module.yaml")).contains("check: {command: site check}");
        assertThat(value("a", "app", "port")).isEqualTo("80");
    }

    @Test
    void dependenciesComeAlong() throws IOException {
        role("site", "meta", "dependencies: [base]");
        role("base", "tasks", "- apt: name=jq");

        move("site.yml", "site");

        assertThat(modules("a")).isEqualTo("vars base site");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# ours\nmodules: [vars, app] # the list\nvars: {size: 1}\n",
                "# ours\nmodules:\n  # the list\n  - vars\n  - app\nvars:\n  size: 1\n",
                "---\n# ours\nvars:\n    size: 1\nmodules:\n- vars # the list\n- app",
                "# ours\r\nmodules:\r\n  - vars # the list\r\n  - app\r\nvars:\r\n  size: 1\r\n",
                "\uFEFF# ours\nmodules: [\n  vars, # the list\n  app,\n]\nvars: {size: 1}\n"
            })
    void editedFileKeepsItsValuesAndComments(String text) throws IOException {
        move("site.yml", "app");
        Files.writeString(workspace.resolve("data/roles/web.yaml"), text);
        String module = read("modules/app/module.yaml") + "# edited\n";
        Files.writeString(workspace.resolve("modules/app/module.yaml"), module);

        move("site.yml", "common", "app");

        assertThat(modules("a")).isEqualTo("vars common app");
        assertThat(value("a", "common", "admins") + value("a", "vars", "size")).isEqualTo("[ann]1");
        assertThat(read("data/roles/web.yaml")).contains("# ours", "# the list");
        assertThat(read("modules/app/module.yaml")).isEqualTo(module);
    }

    @Test
    void conflictIsNamedAndTheWorkspaceWins() throws IOException {
        move("site.yml", "common");
        write("project/group_vars/all.yml", "domain: example.org\nport: 81");

        assertThat(noted(move("site.yml", "site"), "Conflicts")).containsOnly("vars.domain");

        assertThat(value("a", "site", "domain") + value("a", "site", "port")).isEqualTo("example.com81");
    }

    @Test
    void deletedModuleIsDraftedAgain() throws IOException {
        move("site.yml", "common", "site");
        Map<Path, String> before = files();
        FileTrees.delete(workspace.resolve("modules/site"));

        move("site.yml", "site");

        assertThat(files()).isEqualTo(before);
    }

    @Test
    void editedVariableOfAPlayHoldsForItsLaterRoles() throws IOException {
        write("project/site.yml", "- {hosts: web, become: yes, vars: {port: 81}, roles: [site, app]}");
        write("project/more.yml", "- {hosts: web, become: yes, vars: {port: 83}, roles: [common]}");
        move("site.yml", "site");
        write("suil/data/roles/web.yaml", read("data/roles/web.yaml").replace("81", "82"));

        assertThat(noted(move("site.yml", "app"), "Conflicts")).containsOnly("vars.port");
        assertThat(noted(move("more.yml"), "Conflicts")).isEmpty();

        assertThat(Stream.of("site", "app", "common").map(module -> value("a", module, "port")))
                .containsExactly("82", "82", "83");
    }

    @Test
    void newHostIsAddedAndItsMissingModulesAreNamed() throws IOException {
        write("project/site.yml", "- {hosts: all, become: yes, roles: [common, site]}");
        move("site.yml", "common");
        write("project/site.yml", "- {hosts: all, become: yes, roles: [{role: common, tags: never}, site]}");
        write("project/hosts", "[web]\na\nb\nd\n[db]\nc\n[mail]\nm");

        assertThat(move("site.yml", "site").notes())
                .map(note -> note.place() + " " + note.file())
                .containsExactly("modules/common data/nodes/m.yaml");

        write("project/site.yml", "- {hosts: all, become: yes, roles: []}");
        write("project/hosts", "[web]\na\nb\nd\ne\n[db]\nc\n[mail]\nm");
        move("site.yml");
        assertThat(Stream.of("d", "e").map(this::modules)).containsOnly("vars common site");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            meta  | dependencies: [site]                          | still runs           | site
            tasks | - include_role: {name: site}                  | still runs           | site
            tasks | - {apt: name=jq, when: found.stat.exists}     | remaining roles read | found
            """)
    void remainingRoleThatNeedsAnImportedOneIsNamed(String part, String text, String kind, String name)
            throws IOException {
        role("site", "tasks", "- {stat: {path: /etc/passwd}, register: found}");
        role("app", part, text);
        role("common", "tasks", "");

        assertThat(noted(move("site.yml", "site"), kind)).containsExactly(name);
    }

    @Test
    void secondImportOfARoleChangesNothing() throws IOException {
        move("site.yml", "common");
        Map<Path, String> before = files();

        assertThat(move("site.yml", "common").written()).isEmpty();

        assertThat(files()).isEqualTo(before);
    }

    @Test
    void furtherPlaybookAddsItsRolesAndHosts() throws IOException {
        move("site.yml");
        write("project/hosts", "[web]\na\nb\n[db]\nc\n[mail]\nm");
        write("project/more.yml", "- {hosts: 'db:mail', become: yes, roles: [{role: common, admins: [bob]}, backup]}");
        role("backup", "tasks", "- apt: name=restic");

        move("more.yml");

        assertThat(Stream.of("a", "c", "m").map(this::modules))
                .containsExactly("vars common site app", "vars common backup", "vars common backup");
        assertThat(value("m", "common", "admins")).isEqualTo("[bob]");
    }

    @Test
    void failedImportWritesNothing() throws IOException {
        move("site.yml", "common");
        write("suil/modules/app/module.yaml", "resources: []");
        write("suil/modules/own/module.yaml", "resources: [{file: /srv/site, absent: yes}]");
        write("suil/data/nodes/a.yaml", "role: web\nmodules: [own]");
        write("suil/facts/a/suil.yaml", "family: debian\nrelease: '12'\ndistribution: debian\ncodename: bookworm");
        Map<Path, String> before = files();

        assertThatThrownBy(() -> move("site.yml", "app")).hasMessageContaining("no import has written");
        assertThatThrownBy(() -> move("site.yml", "site")).hasMessageContaining("nothing was written");
        assertThatThrownBy(() -> move("site.yml", "sit")).hasMessageContaining("did you mean 'site'");

        assertThat(files()).isEqualTo(before);
    }

    /** A file that is written in place could be left empty by a kill. A second name for the old file shows which it is. */
    @Test
    void dataFileIsReplacedInOneStepAndItsLinkStays() throws IOException {
        move("site.yml", "common");
        Path role = workspace.resolve("data/roles/web.yaml");
        Path target = Files.move(role, workspace.resolve("web.yaml"));
        Files.createSymbolicLink(role, target);
        Path old = Files.createLink(workspace.resolve("old.yaml"), target);

        move("site.yml", "site");

        assertThat(role).isSymbolicLink().content().contains("site");
        assertThat(Files.readString(old)).isNotEqualTo(Files.readString(role));
    }

    @Test
    void inventoryForAnsibleHasNoDefault() throws IOException {
        move("site.yml");
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        WorkspaceJson.ansibleInventory(Suil.resolve(workspace, Run.all()), out);

        assertThat(out.toString(StandardCharsets.UTF_8)).contains("example.com").doesNotContain("10.0.0.0", "\"port\"");
    }

    @Test
    void javaFileOfARoleIsNoCode() throws IOException {
        role("site", "tasks", "- copy: {src: Main.java, dest: /srv/Main.java}");
        write("project/roles/site/files/Main.java", "class Main { broken");

        move("site.yml", "site");

        assertThat(read("modules/site/files/Main.java")).contains("broken");
    }
}
