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

/** Checks that {@code docs/embedding.md} shows each program in {@code src/it} verbatim, or links to it. */
final class EmbeddingDocumentTest {

    private static final Path PROGRAMS = Path.of("src/it");

    @Test
    void thePageShowsOrLinksEveryProgram() throws IOException {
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
            String listing = "`" + PROGRAMS.relativize(file) + "`:\n\n```java\n" + Files.readString(file) + "```\n";
            assertThat(page).containsAnyOf(listing, "](../suil-testkit/" + file + ")");
        }
    }
}
