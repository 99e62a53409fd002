package dev.suil.cli.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ForeignJar;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.testing.SuilCommand.Result;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A module from a repository with a jar. The jar contains a new resource type and a Java module. */
@Tag(Tier.VERIFY)
class ForeignJarTest {

    private static final String TYPE = """
            package acme;
            import dev.suil.resource.*;
            import java.util.*;
            @Description("A mark.")
            public record MarkType(String path) implements ResourceType, Resource {
                public ResourceId id() { return new ResourceId("mark", path); }
                public Set<Fact<?, ?>> reads() { return Set.of(HostChecks.exists(path)); }
                public Plan plan(Facts facts, boolean force) {
                    if (facts.get(HostChecks.exists(path)) && !force) {
                        return Plan.nothing();
                    }
                    return new Plan(
                            List.of(new Change.Attribute("mark", null, "there")),
                            List.of(Operation.of("mark " + path, "touch " + Sh.quote(path))),
                            Map.of(HostChecks.exists(path), true));
                }
            }
            """;
    private static final String MODULE = """
            package acme;
            import dev.suil.module.Module;
            import dev.suil.module.Resources;
            public final class Marks implements Module<Marks.Configuration> {
                public record Configuration(String path) {}
                public Class<Configuration> configuration() { return Configuration.class; }
                public void declare(Configuration configuration, Resources resources) {
                    resources.add(new MarkType(configuration.path()));
                }
            }
            """;

    @TempDir
    Path folder;

    private EmbeddedNode node;

    @BeforeEach
    void start() throws IOException {
        node = EmbeddedNode.start();
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    @Test
    void installFetchesAThirdPartyTypeAndAJavaModule() throws IOException {
        Repository repository = Repository.in(folder.resolve("marks"));
        jar(repository.folder().resolve("marks.jar"));
        repository.file("tests/main.yaml", "new:\n  config: {path: /a}\n  want: {changes: [mark /a]}\n");
        String commit = repository.release("v1.0.0");
        Path workspace = TestWorkspace.empty()
                .role("web", "modules: [marks, user]")
                .node("a.example.com", node())
                .module("user", "module.yaml", "resources:", "  - mark: '{{ path }}'")
                .module("user", "tests/main.yaml", "new:", "  config: {path: /b}", "  want: {changes: [mark /b]}")
                .module("user", "requires.yaml", "[marks]")
                .file(
                        "modules.yaml",
                        "modules:",
                        "  marks: {git: '" + repository.url() + "', version: v1.0.0}",
                        "  user:")
                .writeTo(folder.resolve("workspace"));
        SuilCommand suil = SuilCommand.in(workspace, folder.resolve("home"));

        suil.run("install");
        Result unpinned = suil.run("validate");
        Result installed = suil.run("install", "--pin");
        Result valid = suil.run("validate");

        assertThat(unpinned.err()).contains("has Java code, so it needs a 'commit'", "suil install --pin");
        assertThat(workspace.resolve("modules.yaml")).content().contains("commit: " + commit);
        assertThat(installed.out()).contains("marks  v1.0.0");
        assertThat(valid.out()).as(valid.err()).contains("2 modules with code: no errors found");
        assertThat(suil.run("test").out()).isEqualTo("2 tests passed\n");

        Result dry = suil.run("apply", "--all", "--dry-run");
        assertThat(dry.out()).as(dry.err()).contains("mark " + node.root().resolve("by-java"));
        assertThat(node.root().resolve("by-java")).doesNotExist();
        Result first = suil.run("apply", "--all", "--confirm");
        assertThat(first.exit()).as(first.all()).isZero();
        assertThat(node.root().resolve("by-java")).exists();
        assertThat(node.root().resolve("by-data")).exists();
        assertThat(suil.run("apply", "--all", "--dry-run", "--detailed-exit-code")
                        .exit())
                .isZero();
    }

    @Test
    void jarWithOnlyTypesIsNotReportedAsDataOnly() throws IOException {
        Path workspace = TestWorkspace.empty()
                .role("web", "modules: [types, user]")
                .node("a.example.com", "role: web")
                .module("types", "README.md", "Marks.")
                .module("user", "module.yaml", "resources:", "  - mark: /a")
                .writeTo(folder.resolve("workspace"));
        jar(
                workspace.resolve("modules/types/types.jar"),
                List.of(List.of("dev.suil.resource.ResourceType", "acme.MarkType")));

        Result valid = SuilCommand.in(workspace, folder.resolve("home")).run("validate");

        assertThat(valid.exit()).as(valid.all()).isZero();
        assertThat(valid.all()).doesNotContain("data only");
    }

    @ParameterizedTest
    @CsvSource({"Link, link", "Risk, risk", "SelinuxBoolean, selinux_boolean"})
    void typeWithTheNameOfABuiltInTypeIsRefused(String record, String name) throws IOException {
        Path workspace = TestWorkspace.empty()
                .role("web", "modules: [types, user]")
                .node("a.example.com", "role: web")
                .module("types", "README.md", "Marks.")
                .module("user", "module.yaml", "resources: []")
                .writeTo(folder.resolve("workspace"));
        ForeignJar.write(
                workspace.resolve("modules/types/types.jar"),
                folder,
                Map.of(record + "Type", TYPE.replace("MarkType", record + "Type")),
                List.of(List.of("dev.suil.resource.ResourceType", "acme." + record + "Type")));

        Result refused = SuilCommand.in(workspace, folder.resolve("home")).run("validate");

        assertThat(refused.exit()).as(refused.all()).isEqualTo(3);
        assertThat(refused.err()).contains("there is already a resource type '" + name + "'");
    }

    /** The embedded node's data file. The module in the jar marks one path; the workspace's module marks another. */
    private String[] node() {
        List<String> lines = new ArrayList<>(List.of(
                "role: web",
                "marks: {path: '" + node.root().resolve("by-java") + "'}",
                "user: {path: '" + node.root().resolve("by-data") + "'}",
                "deployment:"));
        node.deployment().forEach((key, value) -> lines.add("  " + key + ": '" + value + "'"));
        return lines.toArray(String[]::new);
    }

    private void jar(Path jar) throws IOException {
        jar(
                jar,
                List.of(
                        List.of("dev.suil.resource.ResourceType", "acme.MarkType"),
                        List.of("dev.suil.module.Module", "acme.Marks")));
    }

    private void jar(Path jar, List<List<String>> services) throws IOException {
        ForeignJar.write(jar, folder, Map.of("MarkType", TYPE, "Marks", MODULE), services);
    }
}
