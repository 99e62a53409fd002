package dev.suil.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Imports the inventories in {@code src/test/resources/ansible}. The file {@code expected.json} next to each one
 * contains what {@code ansible-inventory --host} prints for every host, with {@code --playbook-dir} and
 * {@code --vault-password-file} where they apply.
 */
final class ImportAnsibleTest {

    private static final Path INVENTORIES =
            Path.of("src/test/resources/ansible").toAbsolutePath();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Comparator<JsonNode> AS_NUMBERS =
            (a, b) -> a.isNumber() && b.isNumber() ? a.decimalValue().compareTo(b.decimalValue()) : a.equals(b) ? 0 : 1;

    @TempDir
    private Path folder = Path.of("");

    private Path workspace = Path.of("");

    @BeforeEach
    void createFolder() throws IOException {
        workspace = Files.createDirectory(folder.toRealPath().resolve("workspace"));
    }

    @ParameterizedTest
    @CsvSource({"ini, inventory/hosts", "yaml, hosts", "nested, hosts"})
    void importMatchesAnsibleOrExplainsTheDifference(String name, String inventory) throws IOException {
        JsonNode expected =
                JSON.readTree(INVENTORIES.resolve(name + "/expected.json").toFile());

        SuilCommand.Result imported =
                suil("import", "ansible", INVENTORIES.resolve(name + "/" + inventory) + "", "--json");

        assertThat(imported.exit()).as(imported.all()).isZero();
        Set<String> explained = new TreeSet<>();
        JSON.readTree(imported.out()).path("notes").forEach(note -> {
            assertThat(Path.of(note.path("file").asText())).as("%s", note).satisfies(this::exists);
            explained.add(note.path("path").asText());
        });
        SuilCommand.Result config = suil("config", "--all", "--json");
        assertThat(config.exit()).as(config.all()).isZero();
        JsonNode nodes = JSON.readTree(config.out()).path("nodes");
        assertThat(nodes).hasSize(expected.size());
        for (JsonNode node : nodes) {
            String host = explained.contains("cache_1")
                    ? node.path("name").asText().replace("cache-1", "cache_1")
                    : node.path("name").asText();
            assertThat(different(
                            evaluated(expected.path(host), host),
                            node.path("config").path("vars")))
                    .as("variables of %s", host)
                    .allMatch(variable -> isExplained(variable, explained));
        }
    }

    /** Inserts the variables that {@code ansible-inventory} leaves in braces, if the host has them. */
    private static JsonNode evaluated(JsonNode variables, String host) throws IOException {
        return JSON.readTree(Pattern.compile("\\{\\{ (\\w+) }}")
                .matcher(variables.toString())
                .replaceAll(name -> name.group(1).equals("inventory_hostname")
                        ? host
                        : variables.path(name.group(1)).asText(name.group())));
    }

    private void exists(Path file) {
        assertThat(workspace.resolve(file)).exists();
    }

    /** Whether the import listed the variable, a value in it, or the encrypted file that contains it. */
    private static boolean isExplained(String variable, Set<String> explained) {
        return explained.stream().anyMatch(path -> (path + ".").startsWith("vars." + variable + "."))
                || variable.startsWith("vault_") && explained.contains("");
    }

    /** The names of the variables that differ. Ansible's connection variables are not variables in suil. */
    private static List<String> different(JsonNode ansible, JsonNode suil) {
        Set<String> names = new TreeSet<>();
        ansible.fieldNames().forEachRemaining(names::add);
        suil.fieldNames().forEachRemaining(names::add);
        List<String> different = new ArrayList<>();
        for (String name : names) {
            boolean same =
                    ansible.has(name) && suil.has(name) && ansible.get(name).equals(AS_NUMBERS, suil.get(name));
            if (!same && !name.startsWith("ansible_")) {
                different.add(name);
            }
        }
        return different;
    }

    @Test
    void vaultValuesAreEncryptedForSuil() throws IOException {
        Age.NewKey key = Age.newKey();
        Path inventory = INVENTORIES.resolve("nested/hosts");
        Path password = INVENTORIES.resolve("nested/password.txt");

        SuilCommand.Result imported =
                suil(key, "import", "ansible", inventory + "", "--vault-password-file", password + "");

        assertThat(imported.exit()).as(imported.all()).isZero();
        assertThat(imported.out()).doesNotContain("Vault");
        assertThat(secret(key, "data/groups/prod.yaml:vars.token")).isEqualTo("prod-t0ken");
        assertThat(secret(key, "data/groups/prod.yaml:deployment.sudo_password"))
                .isEqualTo("sud0-pass");
        assertThat(secret(key, "data/groups/database.yaml:vars.backup.password"))
                .isEqualTo("tr0ub4dor");
        assertThat(secret(key, "data/groups/database.yaml:vars.vault_backup_key"))
                .isEqualTo("correct: horse # battery");
        assertThat(secret(key, "data/groups/database.yaml:vars.vault_accounts.shop"))
                .isEqualTo("s3cret-shop");
        assertNoPlainText(imported);
    }

    @Test
    void vaultValuesAreNeverWrittenInPlainText() throws IOException {
        SuilCommand.Result imported = suil("import", "ansible", INVENTORIES.resolve("nested/hosts") + "");

        assertThat(imported.out())
                .contains("main.yml:1:8", "vars.token", "main.yml:8:26", "deployment.sudo_password", "vault.yml");
        assertThat(workspace.resolve("data/groups/prod.yaml"))
                .content()
                .contains("# Secrets to add with 'suil edit': vars.token, deployment.sudo_password");
        assertNoPlainText(imported);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void firstImportWithAVaultWorks(boolean afterInit, boolean hasRecipient) throws IOException {
        Age.NewKey key = Age.newKey();
        if (afterInit) {
            suil("init");
        }
        if (hasRecipient) {
            write("data/recipients.txt", key.recipient() + "\n");
        }
        write(".env", "# mine");

        SuilCommand.Result imported = importVault();

        assertThat(imported.exit()).as(imported.all()).isZero();
        assertThat(suil("validate").exit()).isZero();
        String place = "data/groups/prod.yaml:vars.token";
        assertThat(
                        hasRecipient
                                ? secret(key, place)
                                : suil("decrypt", place).out().strip())
                .isEqualTo("prod-t0ken");
        assertThat(Files.exists(workspace.resolve("key.txt"))).isEqualTo(!hasRecipient);
        assertThat(workspace.resolve(".env")).content().startsWith("# mine");
        assertNoPlainText(imported);
    }

    @ParameterizedTest
    @CsvSource({"key.txt", "data/common.yaml"})
    void noKeyIsMadeOverAnotherOrWhereGitWouldSeeIt(String file) throws IOException {
        write(file, "{}\n");

        assertThat(importVault().err()).contains("no public key");
        assertThat(workspace.resolve(file)).hasContent("{}");
        assertThat(workspace.resolve(".env")).doesNotExist();
    }

    @Test
    void importAdoptsNothingWhileAnsibleSharesTheHosts() throws IOException {
        write("hosts", "[web]\nweb-1\n[all:vars]\nansible_user=deploy\n");
        suil("import", "ansible", "hosts");

        assertThat(suil("config", "--node", "web-1", "deployment").out()).contains("deploy", "adopt_access: false");
    }

    @Test
    void importAfterInitOnlyAddsLinesToCommon() throws IOException {
        suil("init");
        Path common = workspace.resolve("data/common.yaml");
        Files.writeString(common, Files.readString(common).replace("#  ssh_user", "  ssh_user"));
        List<String> before = Files.readAllLines(common);
        write("inventories/prod/hosts", "[web]\nweb-1\n[all:vars]\na=1\n");
        write("inventories/staging/hosts", "[web]\nweb-2\n[all:vars]\na=2\n");

        assertThat(suil("import", "ansible", "inventories").all()).doesNotContain("environment_label");

        assertThat(Files.readAllLines(common)).containsSubsequence(before).contains("environment_label: env");
        assertThat(suil("config", "--node", "web-2", "deployment").out()).contains("adopt_access: false");
        assertThat(suil("config", "--node", "web-2", "vars.a").out()).contains("2");
    }

    @Test
    void replacingReferenceIsValidYaml() throws IOException {
        write("ansible/hosts", "[web]\na\nb\n");
        write("ansible/group_vars/web.yml", "{ports: [1], others: [2]}");
        write("ansible/host_vars/a.yml", "ports: '{{ others }}'");

        assertThat(suil("import", "ansible", "ansible/hosts").exit()).isZero();

        assertThat(workspace.resolve("data/nodes/a.yaml")).content().contains("ports: !replace+REF \"{vars.others}\"");
        assertThat(suil("config", "--node", "a", "vars.ports").out()).isEqualTo("- 2\n");
    }

    @Test
    void editedHierarchyStays() throws IOException {
        suil("init");
        String edited = Files.readString(workspace.resolve("data/common.yaml")) + "  - last.yaml\n";
        write("data/common.yaml", edited);

        assertThat(importVault().err()).contains("does not have the layers");
        assertThat(workspace.resolve("data/common.yaml")).hasContent(edited);
        assertThat(workspace.resolve("key.txt")).doesNotExist();
    }

    @Test
    @Tag(Tier.CI)
    @Tag(Subject.MODULES)
    @Needs(programs = "ansible-inventory")
    void duplicateKeysHaveAnsiblesValuesAndAreListed() throws IOException {
        write("hosts.yml", "web:\n  hosts:\n    a: {x: 1, y: 1}\n    a: {x: 2}\n");
        write("host_vars/a.json", "{\"j\": 1, \"j\": 2}");
        write("group_vars/web.yml", """
                port: 1
                deep: {list: [{k: 1, k: 2}]}
                port: {now: 2}
                both:
                  <<: {a: 1, b: 1}
                  own: 1
                  <<: {b: 2, own: 2}
                """);
        ProcessBuilder ansible = new ProcessBuilder("ansible-inventory", "-i", "hosts.yml", "--host", "a");
        ansible.directory(workspace.toFile()).environment().put("LC_ALL", "C.UTF-8");

        assertThat(suil("import", "ansible", "hosts.yml").out())
                .contains("the last value counts", "hosts.yml:4:5", "web.yml:2:22", "web.yml:3:1", "web.yml:7:3");
        assertThat(JSON.readTree(suil("config", "--all", "--json").out()).at("/nodes/0/config/vars"))
                .isEqualTo(JSON.readTree(ansible.start().getInputStream()));
    }

    @Test
    void nameThatAnsibleIgnoresIsAcceptedByAComment() throws IOException {
        write("old/hosts", "[web]\na listen_prot=81\nb listen_port=82\n");
        write("old/site.yml", "- {hosts: web, roles: [app]}\n");
        write("old/roles/app/defaults/main.yml", "listen_port: 80\n");
        write("old/roles/app/tasks/main.yml", "- copy: {dest: /etc/app, content: '{{ listen_port }}'}\n");

        assertThat(suil("import", "ansible", "old/hosts", "--playbook", "old/site.yml")
                        .exit())
                .isZero();

        assertThat(workspace.resolve("data/common.yaml")).content().contains("# not a typo: listen_prot\n");
        assertThat(suil("validate").exit()).isZero();
    }

    private SuilCommand.Result importVault() {
        Path project = INVENTORIES.resolve("nested");
        return suil("import", "ansible", project + "/hosts", "--vault-password-file", project + "/password.txt");
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(workspace.resolve(path).getParent());
        Files.writeString(workspace.resolve(path), text);
    }

    private void assertNoPlainText(SuilCommand.Result imported) throws IOException {
        StringBuilder all = new StringBuilder(imported.all());
        try (Stream<Path> files = Files.walk(workspace)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file));
            }
        }
        assertThat(all).doesNotContain("prod-t0ken", "sud0-pass", "tr0ub4dor", "horse", "s3cret", "ANSIBLE_VAULT");
    }

    private String secret(Age.NewKey key, String place) {
        SuilCommand.Result decrypted = suil(key, "decrypt", place);
        assertThat(decrypted.exit()).as(decrypted.all()).isZero();
        return decrypted.out().strip();
    }

    private SuilCommand.Result suil(String... arguments) {
        return SuilCommand.in(workspace, folder).run(arguments);
    }

    private SuilCommand.Result suil(Age.NewKey key, String... arguments) {
        return SuilCommand.in(workspace, folder)
                .with("SUIL_AGE_KEY", key.identity())
                .with("SUIL_AGE_RECIPIENT", key.recipient())
                .run(arguments);
    }
}
