package dev.suil.internal.secret;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** suil and the {@code age} program can decrypt each other's secrets. */
@Tag(Tier.VERIFY)
@Needs(programs = {"age", "age-keygen"})
class AgeProgramTest {

    private final Age.NewKey key = Age.newKey();

    @TempDir
    Path folder;

    @Test
    void ageDecryptsWhatSuilEncrypts() throws Exception {
        for (byte[] plain : samples()) {
            Files.write(folder.resolve("file"), Age.encrypt(plain, Recipients.parse(key.recipient())));
            Files.writeString(folder.resolve("key"), "# a comment\n" + key.identity() + "\n");
            // Uses standard output, because age creates no file for empty content.
            run("sh", "-c", "age --decrypt --identity key file > plain");
            assertThat(folder.resolve("plain")).hasBinaryContent(plain);
        }
    }

    @Test
    void suilDecryptsWhatAgeEncrypts() throws Exception {
        Identities identities = Identities.parse(key.identity());
        for (byte[] plain : samples()) {
            Files.write(folder.resolve("plain"), plain);
            String another = Age.newKey().recipient();
            run("age", "--encrypt", "-r", another, "-r", key.recipient(), "--output", "file", "plain");
            byte[] file = Files.readAllBytes(folder.resolve("file"));
            assertThat(identities.opens(file)).isTrue();
            assertThat(identities.decrypt(file)).isEqualTo(plain);
        }
    }

    private static List<byte[]> samples() {
        byte[] large = new byte[150_000];
        new Random(1).nextBytes(large);
        return List.of(new byte[0], "pässword\n".getBytes(StandardCharsets.UTF_8), large);
    }

    private void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
