package dev.suil.diff;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.plan.Planner;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.NodeWork;
import dev.suil.plan.Step;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.HostFiles;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeclaredFieldsTest {

    @TempDir
    Path scratch;

    public record QueueType(String name, Optional<Long> maxLength, boolean absent) implements ResourceType, Resource {
        @Override
        public ResourceId id() {
            return new ResourceId("queue", name);
        }

        @Override
        public Set<Fact<?, ?>> reads() {
            return Set.of();
        }

        @Override
        public Plan plan(Facts facts, boolean force) {
            return new Plan(
                    List.of(new Change.Attribute("queue", "a", "b")),
                    List.of(Operation.of("change", "true")),
                    Map.of());
        }

        @Override
        public List<String> declaredRisks() {
            return absent ? List.of("messages are lost") : List.of();
        }
    }

    private OpenWorkspace open(String items, String... more) throws IOException {
        Path root = Files.createTempDirectory(scratch, "w");
        Map<String, String> files = new HashMap<>(Map.of(
                "data/common.yaml",
                "lookups: workspace",
                "data/roles/web.yaml",
                "modules: [m]",
                "data/nodes/a.yaml",
                "role: web",
                "facts/a/suil.yaml",
                "{family: debian, release: '12'}",
                "modules/m/module.yaml",
                "resources: [" + items + "]"));
        for (int i = 0; i < more.length; i += 2) {
            files.put(more[i], more[i + 1]);
        }
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.writeString(root.resolve(file.getKey()), file.getValue());
        }
        return Suil.open(
                root,
                WorkspaceOptions.defaults().withCache(scratch.resolve("cache")).withType(QueueType.class));
    }

    private List<Difference> diff(String before, String after, String... more) throws IOException {
        WorkspaceDiff diff = WorkspaceDiff.of(open(before), open(after, more));
        assertThat(diff.problems()).isEmpty();
        return diff.differences();
    }

    @Test
    void lossOfDataIsARisk() throws IOException {
        assertThat(diff(
                        "{postgresql_database: a}, {user: a}, {package: aa}, {queue: a}",
                        "{postgresql_database: a, absent: yes, remove_data: yes}, {user: a, absent: yes, remove_home: yes},"
                                + " {package: aa, absent: yes, purge: yes}, {queue: a, absent: yes}"))
                .allMatch(one -> one.kind() == Step.Kind.REMOVE)
                .asString()
                .contains(
                        "remove_data",
                        "with all its data",
                        "remove_home",
                        "with all its files",
                        "can delete data",
                        "messages are lost");
    }

    @Test
    void aPlanShowsTheDeclaredRiskOfACustomType() {
        DeclaredResource queue = ItemFields.declare(new QueueType("a", Optional.empty(), true), List.of(), null);
        NodeWork plan = Planner.plan(
                List.of(Desired.open("m", new Declarations(List.of(queue), Map.of()))), Facts.of(Map.of()), Set.of());
        assertThat(plan.resources().get(0).risks()).map(Object::toString).containsExactly("messages are lost");
    }

    @Test
    void aNewAbsenceIsARemoval() throws IOException {
        assertThat(diff("", "{mount: /a, absent: yes}, {link: /b, absent: yes}, {sysctl: a.b, absent: yes}"))
                .hasSize(3)
                .allMatch(one -> one.kind() == Step.Kind.REMOVE);
    }

    @Test
    void aRetainedKeyKeepsItsAccess() throws IOException {
        String key =
                "{authorized_key: a, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIIM1dvSHgkcj7SVEXMZJ+rMFKVBfRwf85dY9hPE2vMDq";
        assertThat(diff(key + "}", key + ", exact: yes}"))
                .asString()
                .contains("exact")
                .doesNotContain("access ends");
    }

    @Test
    void newHandlersAndNodesShowTheirFields() throws IOException {
        assertThat(diff(
                        "",
                        "",
                        "modules/m/module.yaml",
                        "resources: [{file: /a, notify: h}]\nhandlers: {h: {command: 'TOKEN=hunter2 rm /x'}}",
                        "data/nodes/b.yaml",
                        "role: web\ndeployment: {ssh_port: 2222, sudo_password: hunter2}"))
                .asString()
                .contains("rm /x", "deployment.ssh_port", "2222")
                .doesNotContain("hunter2");
    }

    @Test
    void contentHidesPasswordsAndShowsALoneCarriageReturn() throws IOException {
        String start = "{file: /a, content: \"DB_PASSWORD='a hunter2'\\npassword: a hunter2\\nurl=pg://a:hunter2@db\\n";
        assertThat(diff(start + "\"}", start + "a\\rb\\n\"}"))
                .asString()
                .contains("DB_PASSWORD=", "@db", "+a\\rb")
                .doesNotContain("hunter2");
    }

    @Test
    void jsonHasTheFields() throws IOException {
        OpenWorkspace workspace = open(
                "{queue: a, max_length: 5}, {file: /a, template: t, mode: 600}, {postgresql_user: a, password: hunter2}",
                "modules/m/templates/t",
                "{{ node.name }}");
        assertThat(new ObjectMapper().writeValueAsString(NodeResources.of(workspace, Run.all(), null)))
                .contains(
                        "\"fields\":{\"queue\":\"a\",\"max_length\":5}",
                        "\"mode\":\"0600\"",
                        Bytes.of("a").sha256())
                .doesNotContain("hunter2", Bytes.of("hunter2").sha256());
    }

    @Test
    void resourcesThatJavaCreatesHaveFields() {
        assertThat(ItemFields.declare(HostFiles.absent("/a"), List.of(), null).fields())
                .isEqualTo(Map.of("file", "/a", "absent", true));
        assertThat(ItemFields.declare(new QueueType("a", Optional.of(5L), false), List.of(), null)
                        .fields())
                .isEqualTo(Map.of("queue", "a", "max_length", 5L));
    }
}
