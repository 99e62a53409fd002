package dev.suil.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/embedding.md} shows the programs in {@code src/it} verbatim. */
final class EmbeddingDocumentTest {

    private static final Path PROGRAMS = Path.of("src/it");

    @Test
    void thePageShowsEveryProgram() throws IOException {
        String page = Files.readString(Path.of("../docs/embedding.md"));
        List<Path> shown;
        try (Stream<Path> files = Files.walk(PROGRAMS)) {
            shown = files.filter(file ->
                            file.toString().endsWith(".java") && !file.startsWith(PROGRAMS.resolve("packagings")))
                    .filter(file -> file.toString().contains("/src/main/") || file.endsWith("BootTest.java"))
                    .toList();
        }

        Set<Path> programs = shown.stream().map(file -> file.getName(2)).collect(Collectors.toSet());
        assertThat(programs).hasSize(5);
        for (Path file : shown) {
            assertThat(page)
                    .contains("`" + PROGRAMS.relativize(file) + "`:\n\n```java\n" + Files.readString(file) + "```\n");
        }
    }
}
