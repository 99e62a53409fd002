package dev.suil.internal.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretValue;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FoldedSecretsTest {

    private static final byte[] CIPHERTEXT =
            Age.encrypt(new byte[] {'x'}, Recipients.parse(Age.newKey().recipient()));

    @ParameterizedTest
    @ValueSource(strings = {">", ">-", "|", "&name >"})
    void blockWithOnlyASecretIsThatSecret(String indicator) {
        String lines = Base64.getMimeEncoder(60, new byte[] {'\n'}).encodeToString(CIPHERTEXT);
        String text = "a: " + indicator + "\n" + ("!ENC[\n" + lines + "\n]").indent(2) + "\nb: 1\n";
        ReadSecrets read = YamlReader.readSecrets(text.getBytes(StandardCharsets.UTF_8), "f");

        assertThat(read.problems()).isEmpty();
        assertThat(read.spans()).singleElement().isInstanceOfSatisfying(SecretSpan.Encrypted.class, span -> {
            assertThat(span.secret()).isEqualTo(SecretValue.of(CIPHERTEXT, span.place()));
            assertThat(text.substring(0, span.from()) + text.substring(span.to()))
                    .isEqualTo("a: " + indicator.replaceAll("[>|]-?", "") + "\n\nb: 1\n");
        });
    }

    @Test
    void blockThatIsNoAgeFileStaysText() {
        ReadSecrets read = YamlReader.readSecrets("a: >\n  !ENC[\n  YWJj\n  ]\n".getBytes(StandardCharsets.UTF_8), "f");

        assertThat(read.problems()).isEmpty();
        assertThat(read.spans()).isEmpty();
    }
}
