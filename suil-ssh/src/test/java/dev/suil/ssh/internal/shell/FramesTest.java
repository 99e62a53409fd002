package dev.suil.ssh.internal.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.RandomText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FramesTest {
    @Test
    void outputAndFramesSurviveAnySplitIntoReads() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            List<String> outputs = Stream.generate(() -> RandomText.of(
                            random, 6, "\n", "a", "xmark 1", "\nmarks", "y".repeat(4090), "z".repeat(65_535)))
                    .limit(3)
                    .toList();
            byte[] all = (outputs.get(0) + "\nmark 0\n" + outputs.get(1) + "\nmark 1\n" + outputs.get(2))
                    .getBytes(StandardCharsets.UTF_8);
            int most = List.of(1, 7, 5000).get(round % 3);
            InputStream in = new ByteArrayInputStream(all) {
                @Override
                public synchronized int read(byte[] into, int from, int length) {
                    return super.read(into, from, Math.min(most, length));
                }
            };
            for (int part = 0; part < 3; part++) {
                ByteArrayOutputStream output = new ByteArrayOutputStream();
                assertThat(new Frames(in, new Mark("mark")).next((bytes, length) -> output.write(bytes, 0, length)))
                        .isEqualTo(part < 2 ? Optional.of("" + part) : Optional.empty());
                assertThat(output.toString(StandardCharsets.UTF_8)).isEqualTo(outputs.get(part));
            }
        }
    }
}
