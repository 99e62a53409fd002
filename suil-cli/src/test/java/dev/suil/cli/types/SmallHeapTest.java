package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs suil with a heap that is smaller than the files of its modules. */
@Tag(Tier.SUBJECT)
@Tag(Subject.TYPES)
final class SmallHeapTest {

    private static final int HEAP = 56 << 20;

    @TempDir
    Path folder;

    @BeforeEach
    void workspace() throws IOException {
        Files.writeString(file("data/common.yaml"), "deployment: {connector: local, sudo: no}\n");
        Files.writeString(file("data/nodes/one.yaml"), "role: web\n");
        Files.writeString(file("data/roles/web.yaml"), "modules: [site]\n");
    }

    @Test
    void fileAndArchiveArePlannedAndApplied() throws Exception {
        Path large = zeros("files/large", HEAP);
        Process tar = new ProcessBuilder("tar", "-cf", "large.tar", "large")
                .directory(large.resolveSibling(".").toFile())
                .start();
        assertThat(tar.waitFor()).isZero();
        declare("{file: %1$s/copy, source: large}, {archive: %1$s/tree, source: large.tar}");

        assertThat(suil("apply", "--all", "--dry-run", "--out", "plan.json")).contains(HEAP + " bytes");
        assertThat(suil("apply", "--plan", "plan.json", "--confirm")).contains("1 changed");

        assertThat(Files.mismatch(folder.resolve("copy"), large)).isEqualTo(-1);
        assertThat(Files.mismatch(folder.resolve("tree/large"), large)).isEqualTo(-1);
    }

    @Test
    void folderOfManySmallFilesIsPlanned() throws Exception {
        for (int i = 0; i < HEAP >> 20; i++) {
            zeros("files/many/" + i, (1 << 20) - i);
        }
        declare("{directory: %s/many, source: many}");

        assertThat(suil("apply", "--all", "--dry-run")).contains("56 new", "1 would change");
    }

    @Test
    void fileOfARoleIsImported() throws Exception {
        Path large = Files.move(zeros("files/large", 2 * HEAP), file("../project/roles/app/files/app.war"));
        Files.writeString(file("../project/roles/app/tasks/main.yml"), "- copy: {src: app.war, dest: /srv/app.war}\n");
        Files.writeString(file("../project/site.yml"), "- {hosts: all, roles: [app]}\n");
        Files.writeString(file("../project/hosts"), "one\n");

        assertThat(suil("import", "ansible", "../project/hosts", "--playbook", "../project/site.yml"))
                .contains("complete: app");

        assertThat(Files.mismatch(file("modules/app/files/app.war"), large)).isEqualTo(-1);
    }

    @Test
    void contentThatIsNeededWholeNamesTheFileAndTheLimit() throws Exception {
        zeros("templates/page", 8 << 20);
        zeros("files/lines", 9 << 20);

        declare("{file: %s/page, template: page}");
        assertThat(suil("validate"))
                .contains("templates/page: it has 8 MiB", "the limit is 5 MiB")
                .doesNotContain("there is no template");

        declare("{block: %s/text, source: lines}");
        assertThat(suil("apply", "--all", "--dry-run")).contains("files/lines: it has 9 MiB", "the limit is 5 MiB");
    }

    private void declare(String resources) throws IOException {
        Files.writeString(file("modules/site/module.yaml"), "resources: [" + resources.formatted(folder) + "]\n");
    }

    private Path zeros(String name, long size) throws IOException {
        Path path = file("modules/site/" + name);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(size);
        }
        return path;
    }

    private Path file(String path) throws IOException {
        Path file = folder.resolve("workspace").resolve(path);
        Files.createDirectories(file.resolveSibling("").normalize());
        return file;
    }

    private String suil(String... arguments) throws Exception {
        Path printed = folder.resolve("printed");
        SuilCommand.in(folder.resolve("workspace"), folder)
                .with("JAVA_TOOL_OPTIONS", "-Xmx" + HEAP)
                .with("SUIL_NODE_STATE", folder.resolve("state").toString())
                .start(printed, arguments)
                .waitFor();
        return Files.readString(printed);
    }
}
