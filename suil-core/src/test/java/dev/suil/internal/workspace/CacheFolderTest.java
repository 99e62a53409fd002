package dev.suil.internal.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CacheFolderTest {

    @TempDir
    private Path cache;

    @Test
    void entryCreatedConcurrentlyIsPreserved() throws IOException {
        Path entry = Files.createDirectory(cache.resolve("entry"));
        Files.writeString(entry.resolve("Module.class"), "theirs");
        Path complete = Files.createDirectory(cache.resolve(".new"));
        Files.writeString(complete.resolve("Module.class"), "ours");

        CacheFolder.putInPlace(complete, entry);

        assertThat(entry.resolve("Module.class")).hasContent("theirs");
    }
}
