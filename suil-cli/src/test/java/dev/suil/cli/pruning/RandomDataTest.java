package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RandomDataTest {

    @Test
    void fiveSequencesHaveEveryReadyModule() throws IOException {
        Set<String> used = new HashSet<>();
        for (int seed = 1; seed <= 5; seed++) {
            used.addAll(new RandomData(seed, new Random(seed), "").readyModules());
        }

        try (Stream<Path> ready = Files.list(Path.of("../suil-core/src/main/resources/dev/suil/modules"))) {
            assertThat(ready.map(folder -> folder.getFileName().toString())).containsExactlyInAnyOrderElementsOf(used);
        }
    }
}
