package dev.suil.internal.workspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NewFilesTest {

    @TempDir
    private Path folder = Path.of("");

    @Test
    void writesFilesWithTheirFolders() throws IOException {
        NewFiles.write(folder, Map.of("data/nodes/a.yaml", Bytes.of("role: web\n")));

        assertThat(folder.resolve("data/nodes/a.yaml")).content().isEqualTo("role: web\n");
    }

    @Test
    void leavesNothingIfOneFileCannotBeWritten() throws IOException {
        Files.createDirectory(folder.resolve("data"));
        Files.writeString(folder.resolve("data/old.yaml"), "old");

        assertThatThrownBy(() -> NewFiles.write(
                        folder,
                        new TreeMap<>(Map.of(
                                "data/a/b.yaml",
                                Bytes.of("new"),
                                "data/old.yaml",
                                Bytes.of("new"),
                                "data/z",
                                Bytes.of("new")))))
                .isInstanceOf(FileAlreadyExistsException.class);

        assertThat(folder.resolve("data")).isDirectoryContaining("glob:**/old.yaml");
        assertThat(folder.resolve("data/a")).doesNotExist();
        assertThat(folder.resolve("data/old.yaml")).content().isEqualTo("old");
    }

    @Test
    void aNewFolderHasTheUsualPermissions() throws IOException {
        NewFiles.writeFolder(folder.resolve("modules/a"), Map.of("module.yaml", Bytes.of("")));

        assertThat(Files.getPosixFilePermissions(folder.resolve("modules/a")))
                .isEqualTo(Files.getPosixFilePermissions(folder.resolve("modules")));
    }

    @Test
    void neverWritesThroughALink() throws IOException {
        Files.createSymbolicLink(folder.resolve("a"), folder.resolve("elsewhere"));

        assertThat(NewFiles.existing(folder, Map.of("a", "").keySet())).containsExactly("a");
        assertThatThrownBy(() -> NewFiles.write(folder, Map.of("a", Bytes.of("new"))))
                .isInstanceOf(IOException.class);
        assertThat(folder.resolve("elsewhere")).doesNotExist();
        assertThat(Files.isSymbolicLink(folder.resolve("a"))).isTrue();
    }
}
