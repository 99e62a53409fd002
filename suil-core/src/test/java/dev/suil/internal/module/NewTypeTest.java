package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.data.Secret;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the example resource type from {@code docs/resource-types.md}. */
class NewTypeTest {

    @TempDir
    private Path folder;

    @Test
    void documentedTypeIsCompleteAndProducesAPlan() throws IOException, ClassNotFoundException {
        Matcher java = Pattern.compile("```java\n(package .*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("..", "docs", "resource-types.md")));
        assertThat(java.find()).isTrue();
        Path source = Files.writeString(folder.resolve("SeboolType.java"), java.group(1));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        errors,
                        errors,
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        folder.toString(),
                        source.toString());
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            Class<?> type = loader.loadClass("com.example.SeboolType");
            Workspace workspace = new Workspace(folder)
                    .file("modules/m/module.yaml", "resources:\n  - {sebool: httpd_can_sendmail, enabled: true}\n");
            List<DeclaredResource> declared = new ModuleLoader(
                            ModuleHomes.read(folder, workspace.cache()),
                            List.of(TypeRecord.of(type.asSubclass(ResourceType.class))))
                    .load("m")
                    .orElseThrow()
                    .declare(Workspace.configuration("{}"), Secret::digest, Workspace.NODE, false)
                    .resources();
            Resource mail = declared.get(0).resource();
            assertThat(plan(mail, false)).containsExactly("setsebool -P httpd_can_sendmail on");
            assertThat(plan(mail, true)).isEmpty();
        }
    }

    @Test
    void listedClassThatIsNotATypeIsReported() throws IOException {
        Path list = folder.resolve("META-INF/services/dev.suil.resource.ResourceType");
        Files.createDirectories(list.getParent());
        Files.writeString(list, "# types\njava.lang.String # not a record\n");

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            List<TypeRecord> types = TypeRecord.in(loader);
            assertThat(types).extracting(TypeRecord::name).containsExactly("string");
            assertThatExceptionOfType(LinkageError.class)
                    .isThrownBy(() -> types.get(0).type())
                    .withMessage("java.lang.String is not a record that implements dev.suil.resource.ResourceType");
        }
    }

    private static List<String> plan(Resource resource, boolean isSet) {
        Facts facts = Facts.of(Map.of(resource.reads().iterator().next(), isSet));
        return resource.plan(facts, false).operations().stream()
                .map(Operation::script)
                .toList();
    }
}
