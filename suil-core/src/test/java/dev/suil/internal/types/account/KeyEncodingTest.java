package dev.suil.internal.types.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tier.VERIFY)
final class KeyEncodingTest {

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ecdsa", "rsa"})
    void keyOfSshKeygenIsAcceptedOnlyAsAWhole(String type, @TempDir Path folder)
            throws IOException, InterruptedException {
        Process keygen = new ProcessBuilder(List.of("ssh-keygen", "-q", "-t", type, "-N", "", "-f", "key"))
                .directory(folder.toFile())
                .start();
        assertThat(keygen.waitFor()).isZero();
        SshKey key = SshKey.of(Files.readString(folder.resolve("key.pub")), "");

        assertThat(KeyEncoding.checked(key)).isEqualTo(key);
        for (int length = "AAAA".length() + 1; length < key.blob().length(); length++) {
            assertDamaged(key.type() + " " + key.blob().substring(0, length) + " ann");
        }
        assertDamaged("ssh-dss " + key.blob());
    }

    private static void assertDamaged(String line) {
        assertThatThrownBy(() -> KeyEncoding.checked(SshKey.of(line, "")), line)
                .hasMessageContaining("cut off or damaged");
    }
}
