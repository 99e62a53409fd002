package dev.suil.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.example.Greeting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModuleTestTest {

    private static final TestWorkspace WORKSPACE = TestWorkspace.empty()
            .module(
                    "m",
                    "module.yaml",
                    "resources:",
                    "  - directory: \"{{ root }}/pages\"",
                    "  - file: \"{{ root }}/pages/a\"",
                    "    content: \"{{ text }}\"",
                    "  - command: \"echo x >>{{ root }}/{{ done }}\"",
                    "    creates: \"{{ root }}/done\"")
            .module("m", "data/main.yaml", "m: {root: /srv, text: hello, done: done}")
            .module("m", "tests/main.yaml", "one:", "  state: applied", "  want: nothing");

    @Test
    void theModulesOwnTestsRunFromJUnit() {
        assertThat(ModuleTest.of(WORKSPACE, "m").check()).isEqualTo(1);
        TestWorkspace wrong = WORKSPACE.module("m", "tests/more.yaml", "two:", "  want: {changes: [file /other]}");
        assertThatThrownBy(() -> ModuleTest.of(wrong, "m").check())
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("two: changes: wanted 'file /other'");
    }

    @Test
    @Tag(Tier.VERIFY)
    void applyTakesSecretsFromTheGivenEnvironment() throws IOException {
        try (EmbeddedNode node = EmbeddedNode.start()) {
            String config = "m: {root: " + node.root() + ", text: !ENV TEXT }";
            ModuleTest test = ModuleTest.of(WORKSPACE, "m");
            assertThatThrownBy(() -> test.apply(node, config)).hasMessageContainingAll("TEXT is not set", "ModuleTest");

            test.withEnvironment(name -> "of " + name).apply(node, config);

            assertThat(node.root().resolve("pages/a")).hasContent("of TEXT");
        }
    }

    @Test
    void aModuleWithoutCasesDoesNotPass() {
        TestWorkspace untested = TestWorkspace.empty().module("m", "module.yaml", "resources: []");

        assertThatThrownBy(() -> ModuleTest.of(untested, "m").check())
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("module m has no cases");
    }

    @Test
    @Tag(Tier.VERIFY)
    void aModuleOnTheClassPathNeedsNoJar(@TempDir Path folder) throws IOException {
        Path module = greeting(folder);

        assertThat(ModuleTest.of(new Greeting(), module).check()).isEqualTo(1);
        try (EmbeddedNode node = EmbeddedNode.start()) {
            String config = "greeting: {path: " + node.root() + "/hello}";
            assertThat(ModuleTest.of(new Greeting(), module).apply(node, config))
                    .containsExactly("file " + node.root() + "/hello");
        }
    }

    @Test
    void jarIsLoadedEvenIfTheClassPathHasTheSameClasses(@TempDir Path folder) throws IOException {
        Path module = greeting(folder);
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(module.resolve("greeting.jar")))) {
            for (String name : List.of("Greeting", "Greeting$Configuration")) {
                String path = "org/example/" + name + ".class";
                jar.putNextEntry(new ZipEntry(path));
                try (InputStream in =
                        Objects.requireNonNull(Greeting.class.getClassLoader().getResourceAsStream(path))) {
                    in.transferTo(jar);
                }
            }
            jar.putNextEntry(new ZipEntry("META-INF/services/dev.suil.module.Module"));
            jar.write("org.example.Greeting".getBytes(StandardCharsets.UTF_8));
        }

        assertThat(ModuleTest.of(module).check()).isEqualTo(1);
    }

    private static Path greeting(Path folder) {
        TestWorkspace.empty()
                .module("greeting", "data/main.yaml", "greeting: {text: hello}")
                .module(
                        "greeting",
                        "tests/main.yaml",
                        "one:",
                        "  config: {path: /srv/hello}",
                        "  want: {changes: [file /srv/hello]}")
                .writeTo(folder);
        return folder.resolve("modules/greeting");
    }

    @Test
    @Tag(Tier.VERIFY)
    void moduleMustBeIdempotentOnANode() throws IOException {
        try (EmbeddedNode node = EmbeddedNode.start()) {
            String root = "  root: " + node.root();
            assertThat(ModuleTest.of(WORKSPACE, "m").apply(node, "m:", root)).hasSize(3);
            assertThat(node.root().resolve("pages/a")).hasContent("hello");
        }
        try (EmbeddedNode node = EmbeddedNode.start()) {
            String root = "  root: " + node.root();
            assertThatThrownBy(() -> ModuleTest.of(WORKSPACE, "m").apply(node, "m:", root, "  done: elsewhere"))
                    .isInstanceOf(AssertionError.class);
        }
    }

    @Test
    void goldenFilesAreWrittenAndCompared(@TempDir Path folder) throws IOException {
        Path module = greeting(folder);
        Files.writeString(module.resolve("tests/main.yaml"), "one: {config: {path: /srv/hello}}");
        ModuleTest test = ModuleTest.of(new Greeting(), module);
        assertThatThrownBy(test::check).hasMessageContaining("updateGoldenFiles");

        assertThat(test.updateGoldenFiles().check()).isEqualTo(1);

        assertThat(module.resolve("tests/main.golden")).content().contains("+hello");
        Files.writeString(module.resolve("data/main.yaml"), "greeting: {text: other}");
        assertThatThrownBy(ModuleTest.of(new Greeting(), module)::check)
                .hasMessageContaining("differs from main.golden");
    }

    @Test
    @Tag(Tier.VERIFY)
    void removalsOfAnAllowedTypeCanBeTested(@TempDir Path outside) throws IOException {
        ModuleTest test = ModuleTest.of(
                TestWorkspace.empty()
                        .module(
                                "m",
                                "module.yaml",
                                "resources: [{file: '" + outside + "/{{ item }}', content: x, each: names}]"),
                "m");
        try (EmbeddedNode node =
                EmbeddedNode.builder().confined().allowType("file").start()) {
            test.apply(node, "m: {names: [a, b]}");

            assertThat(test.apply(node, "m: {names: [a]}", "deployment: {prune: yes}"))
                    .containsExactly("leftover file " + outside + "/b");
            assertThat(test.remove(node)).containsExactly("leftover file " + outside + "/a");
        }
        assertThat(outside).isEmptyDirectory();
    }
}
