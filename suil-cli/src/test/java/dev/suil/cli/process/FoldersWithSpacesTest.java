package dev.suil.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the start script with a real Java, while every folder that suil uses has a space in its path. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
final class FoldersWithSpacesTest {

    @Test
    void installationWorksWithItsClassArchiveAndReadyModules(@TempDir Path scratch) throws IOException {
        Path home = Files.createDirectory(scratch.resolve("First Last"));
        Path installation = install(home.resolve("my suil"));
        Path temporary = Files.createDirectory(home.resolve("temporary files"));
        Path java = Files.createSymbolicLink(home.resolve("my java"), Path.of(System.getProperty("java.home")));
        Path workspace = TestWorkspace.empty()
                .role("web", "modules: [chrony]")
                .node("web-01", "role: web")
                .knownOs("web-01", "debian", "12")
                .file("modules.yaml", "modules: {chrony: {builtin: true}}")
                .writeTo(home.resolve("my hosts"));
        SuilCommand suil = SuilCommand.in(workspace, home)
                .with("JAVA_HOME", java.toString())
                .with("TMPDIR", temporary.toString())
                .with("JAVA_TOOL_OPTIONS", "'-Djava.io.tmpdir=" + temporary + "'");
        String start = "sh '" + installation.resolve("bin/suil") + "' ";

        SuilCommand.Result result = suil.shell(start + "config --all\n" + start + "demo");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(result.out()).contains("chrony:", temporary + "/suil-demo", "That was suil");
        assertThat(installation.resolve("archive")).isDirectoryRecursivelyContaining("glob:**/suil.{jsa,aot}");
        assertThat(temporary).isEmptyDirectory();
    }

    /** Lays out the classes of this test run as the archive of a release does. */
    private static Path install(Path folder) throws IOException {
        Files.copy(
                Path.of("bin/suil"),
                Files.createDirectories(folder.resolve("bin")).resolve("suil"));
        Path lib = Files.createDirectory(folder.resolve("lib"));
        List<String> jars = new ArrayList<>();
        for (Path entry : classPath()) {
            String name = "suil-" + jars.size() + ".jar";
            if (Files.isDirectory(entry)) {
                int status = ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "-c0f", lib.resolve(name) + "", "-C", entry + "", ".");
                assertThat(status).isZero();
            } else {
                Files.copy(entry, lib.resolve(name));
            }
            jars.add("lib/" + name);
        }
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", jars));
        try (OutputStream out = Files.newOutputStream(folder.resolve("suil-cli.jar"))) {
            new JarOutputStream(out, manifest).close();
        }
        return folder;
    }

    private static List<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> Files.exists(entry) && !entry.endsWith("test-classes"))
                .distinct()
                .toList();
    }
}
