package dev.suil.internal.types.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.RandomText;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DirectoryPurgeTest {
    @Test
    void sortedSearchEqualsAComparisonWithEachKeptPath() {
        Random random = new Random(1);
        Supplier<String> paths = () -> "/top/a" + RandomText.of(random, 4, "/a", "/b", "0", ".", "-", "ü");
        for (int round = 0; round < 5000; round++) {
            List<String> kept = Stream.generate(paths).limit(3).toList();
            String path = paths.get();
            assertThat(DirectoryPurge.isUnwanted(path, new TreeSet<>(kept)))
                    .as("%s beside %s", path, kept)
                    .isEqualTo(kept.stream()
                            .noneMatch(one ->
                                    one.equals(path) || one.startsWith(path + "/") || path.startsWith(one + "/")));
        }
    }
}
