package dev.suil.internal.types.file;

import static dev.suil.internal.types.Fixtures.declare;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DirectoryTypeTest {

    /** Executable files in a copied folder stay executable unless the symbolic mode removes that permission. */
    @Test
    void relativeModeAppliesToTheDefaultOfEachCopiedFile() {
        assertThat(declare("directory", List.of("/srv"), Map.of("source", "www", "file_mode", "go-rwx"), "debian"))
                .filteredOn(FileResource.class::isInstance)
                .extracting(file -> ((FileResource) file).attributes().mode())
                .containsExactly("go-rwx", "go-rwx", "0700", "go-rwx");
    }
}
