package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The import of a whole project: it is complete, or names what it passed over. */
class AnsibleProjectTest {

    @TempDir
    Path folder;

    private WorkspaceFolder project;
    private List<ImportedInventory.Note> notes = List.of();

    @BeforeEach
    void layOut() {
        project = new WorkspaceFolder(folder.resolve("project")).file("inventory/hosts", "[web]\nw1\nw2.example.com\n");
    }

    @Test
    void readsIniFilesAndVariablesBesidePlaybooksAndNamesTheRest() throws IOException {
        project.file("inventory/db.ini", "\uFEFF[db]\r\nd1\r\n")
                .file("inventory/old.bak", "[db]\nd0\n")
                .file("playbooks/site.yml", "- {hosts: web, vars_files: [more.yml], remote_user: me}\n")
                .file("playbooks/group_vars/web.yml", "port: 80\n")
                .file("playbooks/group_vars/web.yaml", "port: 81\n")
                .file("playbooks/group_vars/dynamic.yml", "port: 82\n")
                .file("other/group_vars/web.yml", "port: 83\n");
        Directory nodes = imported();

        assertThat(nodes.nodes()).extracting(Node::name).containsExactly("d1", "w1", "w2.example.com");
        assertThat(value(nodes, "w1", "vars.port")).isEqualTo(80L);
        assertThat(notes)
                .extracting(note -> note.place().file().replace("../project/", "") + " " + note.path())
                .containsExactlyInAnyOrder(
                        "inventory/old.bak ",
                        "playbooks/group_vars/web.yaml ",
                        "playbooks/group_vars/dynamic.yml ",
                        "other/group_vars ",
                        "playbooks/site.yml vars_files",
                        "playbooks/site.yml remote_user");
    }

    @Test
    void configurationGivesDefaultsThatVariablesOverride() throws IOException {
        project.file("ansible.cfg", """
                        [defaults]
                        remote_user = ops ; the login
                        private_key_file: keys/id
                        vault_password_file = ask.sh
                        [privilege_escalation]
                        become = 1
                        [ssh_connection]
                        ssh_args = -C
                           -o ProxyJump=gate
                        """).file("inventory/host_vars/w1.yml", "ansible_ssh_user: root\n");
        Directory nodes = imported();

        assertThat(value(nodes, "w1", "deployment.ssh_user")).isEqualTo("root");
        assertThat(value(nodes, "w2.example.com", "deployment"))
                .asInstanceOf(InstanceOfAssertFactories.MAP)
                .containsAllEntriesOf(Map.of(
                        "ssh_user", "ops", "ssh_key", "../project/keys/id", "sudo", true, "ssh_proxy_jump", "gate"));
        assertThat(noted()).containsExactly("defaults.vault_password_file");
    }

    @Test
    void mappingsAreMergedIfTheConfigurationSaysSo() throws IOException {
        project.file("ansible.cfg", "[defaults]\nhash_behaviour = merge\n")
                .file("inventory/group_vars/all.yml", "m: {a: 1, l: [1]}\n")
                .file("inventory/group_vars/web.yml", "m: {b: 2, l: [2]}\n");

        assertThat(value(imported(), "w1", "vars.m")).isEqualTo(Map.of("a", 1L, "b", 2L, "l", List.of(2L)));
    }

    @Test
    void ordinaryVariableWithAnsiblesPrefixIsKept() throws IOException {
        project.file("inventory/group_vars/all.yml", "ansible_tower_db_name: awx\nansible_ssh_public_key: k\n");

        assertThat(value(imported(), "w1", "vars"))
                .isEqualTo(Map.of("ansible_tower_db_name", "awx", "ansible_ssh_public_key", "k"));
    }

    @Test
    void variablesBecomeReferencesThatFollowOverrides() throws IOException {
        project.file("inventory/group_vars/all.yml", """
                        app: {root: /srv, ports: [80]}
                        ansible_user: ops
                        open: [1]
                        data: "{{ app.root }}/{{inventory_hostname}}/${X}{{ app['ports'][0] }} {{ ansible_user }}"
                        """)
                .file("inventory/group_vars/web.yml", "open: '{{ app.ports }}'\n");
        imported();
        Directory nodes = Suil.open(folder.resolve("new")).resolve(Run.all().set("vars.app.root=/opt"));

        assertThat(value(nodes, "w1", "vars.data")).isEqualTo("/opt/w1/${X}80 ops");
        assertThat(value(nodes, "w1", "vars.open")).isEqualTo(List.of(80L));
        assertThat(notes).isEmpty();
    }

    @Test
    void hostWithoutTheVariableKeepsTheStringAndIsNoted() throws IOException {
        project.file("inventory/group_vars/all.yml", "url: 'http://{{ name }}'\nlink: '<{{ url }}>'\n")
                .file("inventory/host_vars/w1.yml", "name: one\n");
        Directory nodes = imported();

        assertThat(value(nodes, "w1", "vars.link")).isEqualTo("<http://one>");
        assertThat(value(nodes, "w2.example.com", "vars.url")).isEqualTo("http://{{ name }}");
        assertThat(noted()).containsExactly("vars.url", "vars.link");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            'on={{ flag }}'                    ; on=True                   ; true
            '{{ inventory_hostname_short }}'   ; w2                        ; true
            '{{ hostvars["w1"].word }}!'       ; hi!                       ; true
            '{{ word | upper }}'               ; {{ word | upper }}        ; true
            '{{ x }}'                          ; {{ x }}                   ; true
            'list {{ list }}'                  ; list {{ list }}           ; true
            'v{{ version }}'                   ; v{{ version }}            ; true
            '{{ ansible_password }}'           ; {{ ansible_password }}    ; true
            '{{ list[0] }}'                    ; 1                         ; true
            !unsafe '{{ word }}'               ; {{ word }}                ; false
            """)
    void valueThatIsNoExactReferenceIsNoted(String written, String expected, boolean isNoted) throws IOException {
        project.file(
                "inventory/group_vars/all.yml",
                "flag: yes\nword: hi\nlist: [1]\nversion: 1.10\nansible_password: pw\nx: " + written + "\n");

        assertThat(value(imported(), "w2.example.com", "vars.x")).hasToString(expected);
        assertThat(noted().contains("vars.x")).isEqualTo(isNoted);
    }

    @Test
    void overlappingGroupsBecomeListsAndPartialRolesAreNoted() throws IOException {
        project.file("inventory/more", "[cloud]\nw1\nc1\n[backup]\nw1\n[production]\nw1\n[staging]\nw1\nc1\n")
                .file("inventory/group_vars/cloud.yml", "to: [cloud]\n")
                .file("inventory/group_vars/backup.yml", "to: [backup]\n");
        Directory nodes = imported();

        assertThat(nodes.node("w1").orElseThrow().labelValues())
                .isEqualTo(Map.of("groups", List.of("backup", "cloud"), "env", List.of("production", "staging")));
        assertThat(value(nodes, "w1", "vars.to")).isEqualTo(List.of("cloud"));
        assertThat(nodes.node("c1").orElseThrow().role()).isEqualTo("cloud");
        assertThat(noted()).containsExactly("cloud");
    }

    private Directory imported() throws IOException {
        Path workspace = Files.createDirectory(folder.resolve("new"));
        notes = InventoryImport.of(folder.resolve("project/inventory"))
                .into(workspace)
                .notes();
        return Suil.open(workspace).resolve(Run.all());
    }

    private List<String> noted() {
        return notes.stream().map(note -> note.path().toString()).toList();
    }

    private static @Nullable Object value(Directory nodes, String node, String path) {
        return nodes.node(node).orElseThrow().get(path, Value.class).toJava();
    }

    @Test
    void ansibleManagedIsImported() throws IOException {
        project.file("ansible.cfg", "[defaults]\nansible_managed = Do not edit\n");
        assertThat(value(imported(), "w1", "vars.ansible_managed")).isEqualTo("Do not edit");
    }

    @Test
    void ansibleManagedWithPlaceholdersIsListed() throws IOException {
        project.file("ansible.cfg", "[defaults]\nansible_managed = From {file} on %Y-%m-%d\n");
        imported();
        assertThat(noted()).containsExactly("defaults.ansible_managed");
    }
}
