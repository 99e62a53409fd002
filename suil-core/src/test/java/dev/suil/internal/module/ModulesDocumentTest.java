package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.moduletest.ModuleTests;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples on the pages about modules work as described. */
class ModulesDocumentTest {

    private static final Path REFERENCE = Path.of("..", "docs", "reference");
    private static final Pattern FILE = Pattern.compile("`(modules/[^`]+)`:\n\n```[a-z]*\n(.*?)```", Pattern.DOTALL);

    @TempDir
    private Path folder;

    private Workspace workspace;

    @BeforeEach
    void extract() throws IOException {
        workspace = new Workspace(folder);
        for (String page : List.of("modules.md", "java-modules.md", "module-tests.md")) {
            FILE.matcher(Files.readString(REFERENCE.resolve(page)))
                    .results()
                    .forEach(match -> workspace.file(match.group(1), match.group(2)));
        }
    }

    private Declarations declare(String module, Mapping configuration) {
        return new ModuleLoader(ModuleHomes.read(folder, workspace.cache()))
                .load(module)
                .orElseThrow()
                .declare(configuration, Secret::digest, Workspace.NODE, false);
    }

    @Test
    void yamlModuleDeclaresItsPages() throws IOException {
        Mapping data = (Mapping) Objects.requireNonNull(YamlReader.readLayer(
                        Files.readAllBytes(folder.resolve("modules/hello/data/main.yaml")), "data/main.yaml")
                .root());

        Declarations declared =
                declare("hello", (Mapping) Objects.requireNonNull(data.entries().get("hello")));

        assertThat(declared.resources())
                .extracting(one -> one.resource().id().toString())
                .contains("file /srv/hello/index.html", "file /etc/hello.conf")
                .doesNotContain("file /srv/hello/draft.html");
        assertThat(declared.handlers()).containsOnlyKeys("rebuild index");
    }

    @Test
    void documentedModulePassesItsTests() {
        assertThat(ModuleTests.run(ModuleHomes.read(folder, workspace.cache()), "hello", false))
                .hasSize(4)
                .allSatisfy(result -> assertThat(result.failures()).isEmpty());
    }

    @Test
    void modulesFileIsValidExceptForUninstalledModules() throws IOException {
        Matcher file = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(REFERENCE.resolve("git-modules.md")));
        assertThat(file.find()).isTrue();
        workspace.file("modules.yaml", file.group(1)).file("modules/base/module.yaml", "resources: []\n");

        assertThat(ModuleHomes.read(folder, workspace.cache()).check().list())
                .extracting(Problem::message)
                .containsExactly("version v1.4.2 of module 'nginx' is not installed");
    }

    @Test
    void javaModuleDeclaresItsGreetings() {
        assertThat(declare("greeting", Workspace.configuration("text: Hello\nloud: yes\nnames: [a, b]"))
                        .resources())
                .extracting(one -> one.resource().id().toString())
                .containsExactly("file /srv/greetings/a", "file /srv/greetings/b");
    }
}
