package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.yaml.AnsibleRule;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.internal.yaml.YamlScalars;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Drafts modules from small projects. Tests on real hosts compare drafts with Ansible. */
final class RoleImportTest {

    private static final String TASKS = "roles/app/tasks/main.yml";

    @TempDir
    Path scratch;

    private Path project;
    private Path workspace;
    private List<ImportedInventory.Note> notes;

    @BeforeEach
    void layOut() throws IOException {
        project = scratch.resolve("project");
        workspace = Files.createDirectory(scratch.resolve("suil"));
        write("ansible.cfg", "[defaults]\nremote_user = deploy");
        write("hosts", "[web]\na\nb\n[db]\nc");
        write("group_vars/all.yml", "word: jq\nnames: [ed, vim]");
        write("site.yml", "- {hosts: web, become: yes, roles: [app]}");
        write(TASKS, "- apt: name={{ word }}");
    }

    private void write(String name, String text) throws IOException {
        Path file = project.resolve(name).normalize();
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }

    private String read(String name) throws IOException {
        return Files.readString(workspace.resolve(name));
    }

    private InventoryImport source() {
        return InventoryImport.of(project.resolve("hosts")).withPlaybook(project.resolve("site.yml"));
    }

    /** Imports, and returns the reasons of the gaps. */
    private List<String> gaps(InventoryImport source) throws IOException {
        ImportedInventory result = source.rolesInto(workspace);
        notes = result.notes();
        assertThat(result.notes()).noneMatch(note -> note.message().startsWith("Errors"));
        assertThat(Suil.open(workspace).check().problems()).isEmpty();
        return result.modules().stream()
                .flatMap(module -> result.gaps(module).stream())
                .map(ImportedInventory.Note::hint)
                .toList();
    }

    private Node node(String name) {
        return Suil.resolve(workspace, Run.node(name)).nodes().get(0);
    }

    /**
     * Each case has tasks, parts of the draft after {@code =>}, a part of each gap's reason after {@code gap}, and a part of
     * a note after {@code note}.
     */
    static Stream<Named<String>> tasks() throws IOException {
        return Stream.of(Files.readString(Path.of("src/test/resources/dev/suil/tasks.txt"))
                        .split("\n\n"))
                .map(text -> Named.of(text.lines().findFirst().orElseThrow(), text));
    }

    @ParameterizedTest
    @MethodSource("tasks")
    void taskKeepsItsMeaningOrIsAGap(String text) throws IOException {
        Function<String, List<String>> after = mark -> text.lines()
                .filter(line -> line.startsWith(mark))
                .map(line -> line.substring(mark.length()))
                .toList();
        write(TASKS, text.replaceAll("(?m)^(=>|gap|note) .*", ""));
        write(
                "roles/app/handlers/main.yml",
                "- {name: migrate, command: app migrate, listen: code}\n- block: [{name: Restart the app, service: name=app state=restarted}]");

        assertThat(gaps(source()))
                .as(text)
                .zipSatisfy(
                        after.apply("gap "),
                        (reason, part) -> assertThat(reason).contains(part));
        for (String part : after.apply("=> ")) {
            assertThat(read("modules/app/module.yaml")).contains(part);
        }
        List<String> noted = after.apply("note ");
        for (String part : noted) {
            assertThat(notes).filteredOn(note -> note.message().contains(part)).hasSameSizeAs(noted);
        }
    }

    @Test
    void manualNamesEachTranslatedModule() throws IOException {
        assertThat(Files.readString(Path.of("../docs/reference/ansible-roles.md")))
                .contains(AnsibleRule.names().stream()
                        .filter(name ->
                                AnsibleRule.of(name).flatMap(AnsibleRule::type).isPresent())
                        .map(name -> "`" + name + "`")
                        .toList());
    }

    @Test
    void eachNodeGetsItsRolesInTheOrderOfThePlays() throws IOException {
        write("site.yml", "- {hosts: 'all:!b', roles: [one]}\n- import_playbook: more.yml");
        write("more.yml", "- {hosts: 'w*', roles: [app, one]}\n- {hosts: nobody, roles: [app]}");
        write("roles/one/tasks/main.yml", "");

        assertThat(gaps(source())).isEmpty();
        assertThat(Stream.of("a", "b", "c")
                        .map(name -> NodeModule.of(node(name)).stream()
                                .map(NodeModule::name)
                                .collect(Collectors.joining(" "))))
                .containsExactly("vars one app", "vars app one", "vars one");
    }

    @Test
    void variablesKeepTheirPrecedenceAndAreWrittenOnce() throws IOException {
        write("roles/app/defaults/main.yml", "names: [all]\nport: 1");
        write("host_vars/a.yml", "word: own\nport: 2");
        write("site.yml", "- {hosts: web, become: yes, vars: {word: played}, roles: [app]}");

        assertThat(gaps(source())).isEmpty();
        assertThat(Stream.of("a", "b")
                        .map(name -> node(name).config("app").orElseThrow().entries())
                        .map(all -> all.get("names") + " " + all.get("port") + " " + all.get("word")))
                .containsExactly("[ed, vim] 2 played", "[ed, vim] 1 played");
        assertThat(read("data/roles/web.yaml") + read("data/nodes/a.yaml") + read("modules/app/module.yaml"))
                .containsOnlyOnce("played");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    - copy: {dest: /srv/a, content: "{{ lookup('env', 'A') }}"} | '{% include "NAME" %}'
                    - {apt: name=jq, notify: "a {{{ b }} {# c {% endraw %}"}    | a {{{ b }} {# c {% endraw %}
                    """)
    void reasonOfAGapKeepsItsBraces(String task, String part) throws IOException {
        write(TASKS, task);

        assertThat(gaps(source())).singleElement().asString().contains(part);
        assertThat(Suil.open(workspace).check().warnings())
                .map(Problem::hint)
                .singleElement()
                .asString()
                .contains(part);
    }

    @Test
    void validateListsGapsAndACommentNamesAMisspeltVariable() throws IOException {
        write(TASKS, "- apt: name={{ word }}\n- pip: name=a");
        write("host_vars/a.yml", "wrod: b\nof_another_role: []");

        assertThat(source().into(workspace).notes().get(0).hint()).contains("'pip'");

        assertThat(Suil.open(workspace).check().warnings())
                .map(Problem::message)
                .containsExactly("gap at ../project/" + TASKS + ":2: a node that needs this task cannot be applied");
        assertThat(read("data/common.yaml")).endsWith("# not a typo: wrod\n");
    }

    @Test
    void roleThatRunsTwiceCanGetAVariableThatInsertsAnother() throws IOException {
        write(TASKS, "- file: {path: '{{ folder }}', state: directory}");
        write("roles/app/defaults/main.yml", "root: /srv\nfolder: '{{ root }}/a'");
        write("site.yml", """
                - {hosts: web, become: yes, roles: [app], vars: {root: /opt, folder: '{{ root }}/b'}}
                - {hosts: web, become: yes, roles: [app], vars: {root: /opt, folder: '{{ root }}/c'}}""");

        assertThat(gaps(source())).isEmpty();
    }

    @Test
    void handlerHasTheConditionAndTheDefaultsOfItsRole() throws IOException {
        write("site.yml", """
                - hosts: web
                  become: yes
                  pre_tasks: [{apt: name=ed, notify: tell}]
                  roles: [{role: one, when: word == 'ed'}, app]""");
        write("roles/one/defaults/main.yml", "who: one");
        write("roles/one/tasks/main.yml", "- {apt: name=vim, notify: tell}");
        write("roles/one/handlers/main.yml", "- {name: tell, command: 'echo {{ who }}'}");
        write("roles/app/defaults/main.yml", "who: app");
        write(TASKS, "- {apt: name=jq, notify: tell}");

        assertThat(gaps(source())).isEmpty();
        for (String module : List.of("web-tasks", "app")) {
            assertThat(read("modules/" + module + "/module.yaml").split("\nhandlers:", -1)[1])
                    .contains("word == 'ed'");
        }
        assertThat(read("modules/one/module.yaml").split("\nhandlers:", -1)[1]).doesNotContain("when");
        assertThat(node("a").config("web-tasks").orElseThrow().entries().get("who"))
                .hasToString("one");
    }

    @ParameterizedTest
    @CsvSource({"port, 1", "other, 0"})
    void variablesOfAnEntryThatOlderAnsibleLeaksAreListed(String read, int listed) throws IOException {
        write("site.yml", "- {hosts: web, become: yes, roles: [{role: one, vars: {port: 81}}, app]}");
        write("roles/one/tasks/main.yml", "- copy: {dest: /srv/one, content: 'at {{ port }}'}");
        write("roles/app/defaults/main.yml", "port: 80\nother: 1");
        write(TASKS, "- copy: {dest: /srv/app, content: 'at {{ " + read + " }}'}");

        assertThat(gaps(source())).isEmpty();
        assertThat(notes)
                .filteredOn(note -> note.message().contains("before 2.19"))
                .hasSize(listed);
    }

    @Test
    void fileOfAReleaseIsRequiredOnEachNode() throws IOException {
        write(TASKS, """
                - {include_vars: '{{ system }}-{{ ansible_distribution_major_version }}.yml', vars: {system: '{{ ansible_distribution }}'}}
                - apt: name={{ server }}""");
        write("roles/app/vars/Debian-11.yml", "server: old");

        assertThat(gaps(source())).isEmpty();
        assertThat(read("modules/app/module.yaml"))
                .contains("assert: the module has the file that main.yml:1", "in ['Debian-11']");
    }

    @Test
    void lockedVaultDoesNotFallBackToDefaults() throws IOException {
        write("host_vars/a/vault.yml", "$ANSIBLE_VAULT;1.1;AES256\n3865");

        assertThat(gaps(source()))
                .singleElement()
                .asString()
                .contains("host_vars/a/vault.yml", "--vault-password-file");
    }

    @Test
    void nameFromTheVaultGetsAHint() throws IOException {
        write(
                "host_vars/a/vault.yml",
                Files.readString(Path.of("../suil-cli/src/test/resources/nodes/moving/group_vars/all/vault.yml")));
        write("site.yml", "- {hosts: a, become: yes, roles: [app]}");
        write(TASKS, "- user: name={{ db_password }}");

        assertThat(gaps(source().withVaultPasswords(List.of("example"))
                        .withRecipients(List.of(WorkspaceSecrets.keygen().recipient()))))
                .singleElement()
                .asString()
                .contains("cannot be a secret");
    }

    @Test
    void filesWithSecretsKeepTheMeaningOfAnsible() throws IOException {
        write(
                "group_vars/web/vault.yml",
                Files.readString(Path.of("../suil-cli/src/test/resources/nodes/moving/group_vars/all/vault.yml")));
        write(TASKS, """
                - copy: {dest: /etc/a, content: "{{ db_password }}"}
                - lineinfile: {path: /etc/b, regexp: ^pw=, line: "pw={{ db_password }}"}
                - copy: {dest: /etc/systemd/system/c.service, content: "Environment=PW={{ db_password }}", mode: "0600"}""");

        assertThat(gaps(source().withVaultPasswords(List.of("example"))
                        .withRecipients(List.of(WorkspaceSecrets.keygen().recipient()))))
                .isEmpty();
        assertThat(read("modules/app/module.yaml")).contains("0644", "u+r", "0600", "# not a typo: c.service");
    }

    @Test
    void mappingsThatAnsibleMergesAreAGap() throws IOException {
        write("ansible.cfg", "[defaults]\nhash_behaviour = merge");
        write("roles/app/defaults/main.yml", "limits: {files: 1}");
        write("group_vars/web.yml", "limits: {open: 2}");
        write(TASKS, "- copy: {dest: /srv/a, content: '{{ limits | to_json }}'}");

        assertThat(gaps(source())).singleElement().asString().contains("hash_behaviour");
    }

    @Test
    void loginOfAPlayIsImported() throws IOException {
        write("site.yml", "- {hosts: web, remote_user: ops, roles: [app]}");

        assertThat(source().into(workspace).notes())
                .noneMatch(note -> note.message().contains("logins"));
        assertThat(read("data/roles/web.yaml")).contains("ssh_user: ops");
    }

    @Test
    void rolesAreFoundAsAnsibleFindsThem() throws IOException {
        write("site.yml", "- {hosts: web, roles: [acme.one, acme.tools.two, acme.nginx]}");
        write("../home/.ansible/roles/acme.one/tasks/main.yml", "- apt: name=one");
        write("collections/ansible_collections/acme/tools/roles/two/tasks/main.yaml", "- apt: name=two");

        assertThat(gaps(source().withEnvironment(
                                Map.of("HOME", scratch.resolve("home").toString()))))
                .singleElement()
                .asString()
                .contains("'acme.nginx' is not installed", "ready module 'nginx'");
        assertThat(read("modules/acme-one/module.yaml") + read("modules/two/module.yaml"))
                .contains("package: one", "package: two");
    }

    @Test
    void draftCanServeTwoFamilies() throws IOException {
        write(
                TASKS,
                "- include_vars: '{{ item }}'\n  with_first_found: ['{{ ansible_distribution }}.yml', '{{ ansible_os_family }}.yml']\n- package: name={{ server }}");
        write("roles/app/vars/Debian.yml", "server: apache2");
        write("roles/app/vars/RedHat.yml", "server: httpd");

        assertThat(gaps(source().withSystems(List.of("debian", "redhat")))).isEmpty();
        assertThat(read("modules/app/module.yaml"))
                .contains("supports: [debian, redhat]", "'httpd' if ansible_os_family in ['RedHat'] else 'apache2'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tasks/main.yml    | - apt: {name: a                               | roles/app/tasks/main.yml:
            defaults/main.yml | - a                                           | expected a mapping
            tasks/main.yml    | apt: name=a                                   | expected a list
            tasks/main.yml    | - include_tasks: main.yml                     | cycle of includes
            tasks/main.yml    | - include_role: {name: app}                   | cycle of includes
            meta/main.yml     | dependencies: [app]                           | cycle of includes
            ../../site.yml    | - import_playbook: site.yml                   | cycle of includes
            ../../site.yml    | - apt: name=a                                 | not a play
            ../../site.yml    | - {hosts: web, roles: [../outside]}           | leads out of the project
            tasks/main.yml    | - import_tasks: ../../../../outside/a.yml     | leads out of the project
            tasks/main.yml    | - copy: src=../../../outside/a.yml dest=/a    | leads out of the project
            tasks/main.yml    | - template: src=link/{{ 'a' }}.yml  dest=/a   | leads out of the project
            """)
    void badProjectIsAnErrorAndNothingIsWritten(String file, String text, String message) throws IOException {
        write("../outside/a.yml", "[]");
        Files.createSymbolicLink(project.resolve("link"), scratch.resolve("outside"));
        write("roles/app/" + file, text);

        assertThatThrownBy(() -> source().into(workspace))
                .isInstanceOf(SuilException.class)
                .hasMessageContaining(message);
        assertThat(workspace).isEmptyDirectory();
    }

    @Test
    void playbookInPlaceOfTheInventoryGetsAHint() {
        assertThatThrownBy(() -> InventoryImport.of(project.resolve("site.yml")).into(workspace))
                .hasMessageContaining("--playbook");
    }

    @Test
    void existingModuleIsNotTouched() throws IOException {
        write("../suil/modules/app/module.yaml", "resources: []");

        assertThatThrownBy(() -> source().into(workspace)).hasMessageContaining("modules/app");
        assertThat(workspace.resolve("data")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a\n  - command: b",
                "a\r- b",
                "a\u2028- b\u0085c",
                "yes",
                "0644",
                "!ENC[YQ==]",
                "!ENV A",
                "a: b # c",
                "*a, [b]",
                "'\"\\",
                " a\n\n",
                "a\nb\n\n",
                "a\n # b\n",
                "\t"
            })
    void textStaysText(String text) throws IOException {
        String quoted = YamlScalars.flow("", text);
        write(
                TASKS,
                "- {name: %1$s, copy: {dest: /srv/a, content: %1$s}}\n- {name: %1$s, pip: {name: %1$s}}"
                        .formatted(quoted));

        assertThat(gaps(source())).hasSize(1);
        Mapping module =
                (Mapping) YamlReader.readPlain(Files.readAllBytes(workspace.resolve("modules/app/module.yaml")), "")
                        .root();
        List<Value> items = ((Sequence) module.entries().get("resources")).items();
        assertThat(items).hasSize(2);
        assertThat(((Mapping) items.get(0)).entries().get("content")).isEqualTo(Scalar.text(text, Origin.file("")));
    }
}
