package dev.suil.internal.types.folder;

import static dev.suil.internal.types.Fixtures.declare;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OsFacts;
import dev.suil.internal.types.contract.OwnerFields;
import dev.suil.internal.types.file.FileResource;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryTypeTest {

    /** Executable files in a copied folder stay executable unless the symbolic mode removes that permission. */
    @Test
    void relativeModeAppliesToTheDefaultOfEachCopiedFile() {
        assertThat(declare("directory", List.of("/srv"), Map.of("source", "www", "file_mode", "go-rwx"), "debian"))
                .filteredOn(FileResource.class::isInstance)
                .extracting(file -> ((FileResource) file).attributes().mode())
                .containsExactly("go-rwx", "go-rwx", "0700", "go-rwx");
    }

    @Test
    void emptyFoldersAreCopiedToo(@TempDir Path module) {
        OwnerFields owner = new OwnerFields(Optional.empty(), Optional.empty());
        DirectoryType type = new DirectoryType(
                "/srv",
                owner,
                Optional.empty(),
                Optional.of("www"),
                Optional.empty(),
                false,
                false,
                false,
                false,
                false);
        NodeContext node = new NodeContext("n", "r", new OsFacts("debian", "1", null, null, null), Map.of());

        assertThat(type.resources(node, new OneFile(module)))
                .extracting(resource -> resource.id().toString())
                .containsExactly(
                        "directory /srv", "file /srv/index", "directory /srv/cache", "directory /srv/cache/empty");
    }

    private record OneFile(Path module) implements ModuleFiles {
        @Override
        public byte[] moduleFile(String name) {
            return new byte[0];
        }

        @Override
        public boolean isExecutable(String name) {
            return false;
        }

        @Override
        public Optional<String> linkTarget(String name) {
            return Optional.empty();
        }

        @Override
        public List<String> moduleFiles(String folder) {
            return List.of("index");
        }

        @Override
        public List<String> moduleFolders(String folder) {
            return List.of("cache", "cache/empty");
        }

        @Override
        public String template(String name) {
            return "";
        }

        @Override
        public Path location(String name) {
            return module.resolve(name);
        }
    }
}
