package dev.suil.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After an import, Ansible gets from suil's inventory what it got from its own. */
@Tag(Tier.CI)
@Tag(Subject.MODULES)
@Needs(programs = "ansible-inventory")
final class AnsibleOnInventoryTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path folder;

    @Test
    void groupsAndPublicVariablesAreTheSame() throws IOException {
        write("ansible/hosts", """
                loose ansible_connection=docker
                [web-servers]
                web-01 http_port=81 ansible_host=192.0.2.1 ansible_port=2222
                web-02 ansible_python_interpreter=/usr/bin/python3
                [db]
                db-01 ansible_become=True ansible_user=ops ansible_timeout=30 ansible_ssh_common_args='-o Ciphers=aes256-ctr'
                [backup]
                web-01
                db-01
                only-backup
                [prod:children]
                web-servers
                db
                [staging]
                test-01
                [all:vars]
                http_port=80
                ansible_ssh_pipelining=True
                """);
        write(
                "ansible/group_vars/prod.yml",
                "{tier: live, tls: yes, word: 'no', mode: 0644, ratio: 1.5, nothing: ~, users: [{name: a}]}");
        write("ansible/group_vars/db.yml", "{users: [b], name: '{{ inventory_hostname | upper }}'}");
        JsonNode before = inventory("../ansible/hosts");

        sh("suil import ansible ../ansible/hosts");
        JsonNode after = exported();

        assertThat(sh("suil nodes --ansible 2>&1 >/dev/null")).isEmpty();
        Map<String, Set<String>> groups = groups(before);
        // Every host is in the group of its phase, and so in a group.
        assertThat(groups(after))
                .containsEntry("role_ungrouped", groups.remove("ungrouped"))
                .containsAllEntriesOf(groups)
                .containsKeys("web_servers", "label_env_prod", "label_groups_backup", "phase_main");
        assertThat(before.at("/_meta/hostvars")).hasSize(6);
        before.at("/_meta/hostvars").properties().forEach(host -> {
            ObjectNode now = after.at("/_meta/hostvars/" + host.getKey()).deepCopy();
            now.properties()
                    .removeIf(variable -> !host.getValue().has(variable.getKey())
                            && variable.getKey().matches("suil_.*|ansible_host"));
            assertThat(now).as(host.getKey()).isEqualTo(host.getValue());
        });
    }

    @Test
    void secretsStayOutAndLabelsAddNoHostToARole() throws IOException {
        write("workspace/data/common.yaml", "");
        write(
                "workspace/data/roles/web.yaml",
                "modules: [vars]\nvars: {db: {user: a, password: !ENV DB}, url: !REF '{node}/x'}");
        write("workspace/data/roles/lb.yaml", "");
        write("workspace/data/nodes/a.yaml", "{role: web, labels: {site: all}}");
        write("workspace/data/nodes/b.yaml", "{role: lb, labels: {tier: web, site: phase_main}}");

        JsonNode inventory = exported();

        assertThat(groups(inventory)).containsEntry("web", Set.of("a")).containsEntry("phase_main", Set.of("a", "b"));
        assertThat(inventory.at("/_meta/hostvars/a").toString())
                .contains("\"url\":\"a/x\"")
                .doesNotContain("db", "DB");
    }

    @Test
    void nodeThatWasNotImportedKeepsBecomeAndGetsNoVariables() throws IOException {
        write("workspace/data/common.yaml", "deployment: {ssh_user: deploy}");
        write("workspace/data/roles/web.yaml", "{modules: [shop], shop: {port: 80}}");
        write("workspace/data/nodes/a.yaml", "role: web");

        JsonNode variables = exported().at("/_meta/hostvars/a");

        assertThat(variables.path("ansible_become").asBoolean()).isTrue();
        assertThat(variables.fieldNames()).toIterable().allMatch(name -> name.matches("(ansible|suil)_.*"));
    }

    private JsonNode exported() throws IOException {
        write("inventory.sh", "#!/bin/sh\nexec suil -C '" + folder.resolve("workspace") + "' nodes --ansible");
        sh("chmod +x ../inventory.sh");
        return inventory("../inventory.sh");
    }

    private JsonNode inventory(String source) throws IOException {
        return JSON.readTree(sh("ansible-inventory --list -i " + source));
    }

    /** The hosts of each group, with those of its children. */
    private static Map<String, Set<String>> groups(JsonNode inventory) {
        Map<String, Set<String>> groups = new TreeMap<>();
        inventory.fieldNames().forEachRemaining(group -> groups.put(group, hosts(inventory, group)));
        return groups;
    }

    private static Set<String> hosts(JsonNode inventory, String group) {
        Set<String> hosts = new TreeSet<>();
        inventory.path(group).path("hosts").forEach(host -> hosts.add(host.asText()));
        inventory.path(group).path("children").forEach(child -> hosts.addAll(hosts(inventory, child.asText())));
        return hosts;
    }

    private String sh(String script) throws IOException {
        SuilCommand.Result result = SuilCommand.in(Files.createDirectories(folder.resolve("workspace")), folder)
                .with("LC_ALL", "C.UTF-8")
                .shell(script);
        assertThat(result.exit()).as(result.all()).isZero();
        return result.out();
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text + "\n");
    }
}
