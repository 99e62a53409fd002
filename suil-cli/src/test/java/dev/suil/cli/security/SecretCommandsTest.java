package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.Main;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.ProcessContext;
import dev.suil.internal.secret.Age;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SecretCommandsTest {

    private final Age.NewKey key = Age.newKey();

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "encrypt, 'a\n', a",
        "encrypt -, 'a\n', a",
        "encrypt, 'a\n\n', 'a\n'",
        "encrypt, 'a\r\n', 'a\r'",
        "encrypt, '', ''",
        "encrypt --keep-newline, 'a\n', 'a\n'",
        "encrypt é, 'not read', é"
    })
    void decryptionRestoresEveryByte(String line, String input, String plain) {
        Outcome encrypted = run(line, input);

        assertThat(encrypted.out()).matches("!ENC\\[[A-Za-z0-9+/=]+]\n");
        assertThat(run("decrypt", encrypted.out()).out()).isEqualTo(plain);
    }

    @Test
    void everyByteOfAFileIsEncrypted() throws IOException {
        Files.writeString(folder.resolve("server.key"), "-----BEGIN X-----\nabc\n-----END X-----\n");

        String encrypted = run("encrypt --file server.key", "not read").out();
        assertThat(run("decrypt", encrypted).out()).isEqualTo("-----BEGIN X-----\nabc\n-----END X-----\n");
        assertThat(run("encrypt --file none", "").exit()).isEqualTo(ExitCode.USAGE);
        assertThat(run("encrypt --file server.key x", "").exit()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void valueIsDecryptedByFileAndKeyPath() throws IOException {
        String encrypted = run("encrypt", "a b").out().strip();
        Files.writeString(
                folder.resolve("a.yaml"),
                "app:\n  users:\n  - {name: x, \"pass.word\": " + encrypted + "}\n  plain: none\n");

        assertThat(run("decrypt a.yaml:app.users.0.\"pass.word\"", "").out()).isEqualTo("a b");
        assertThat(run("decrypt a.yaml:app.users.1.x", "").exit()).isEqualTo(ExitCode.DATA);
        assertThat(run("decrypt a.yaml:app.plain", "").exit()).isEqualTo(ExitCode.DATA);
        assertThat(run("decrypt a.yaml:app.plain", "").err())
                .contains("a.yaml:4:10")
                .doesNotContain("none");
        assertThat(run("decrypt a.yaml", "").exit()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void rekeyChangesTheRecipientsAndADryRunDoesNot() throws IOException {
        Age.NewKey next = Age.newKey();
        String encrypted = run("encrypt", "a b").out().strip();
        String text = "# c\r\napp:   " + encrypted + " # d\r\n";
        Path file = Files.createDirectories(folder.resolve("data")).resolve("a.yaml");
        Files.writeString(file, text);
        Map<String, String> env = Map.of("SUIL_AGE_RECIPIENT", next.recipient(), "SUIL_AGE_KEY", key.identity());

        assertThat(run("rekey --dry-run", "", env).out()).contains("data/a.yaml:2:8: app: would be encrypted again");
        assertThat(Files.readString(file)).isEqualTo(text);
        assertThat(run("rekey", "", env).out()).contains("1 secret in 1 file encrypted again");
        assertThat(Files.readString(file))
                .startsWith("# c\r\napp:   !ENC[")
                .endsWith("] # d\r\n")
                .doesNotContain(encrypted);
        assertThat(run("decrypt data/a.yaml:app", "", Map.of("SUIL_AGE_KEY", next.identity()))
                        .out())
                .isEqualTo("a b");
        assertThat(run("secrets check", "", env).exit()).isEqualTo(ExitCode.DATA);
    }

    @Test
    void newRecipientCanDecryptSecretsAfterRekey() throws IOException {
        Age.NewKey colleague = Age.newKey();
        Map<String, String> mine = Map.of("SUIL_AGE_KEY", key.identity());
        Map<String, String> theirs = Map.of("SUIL_AGE_KEY", colleague.identity());
        Files.createDirectories(folder.resolve("data"));
        Files.writeString(folder.resolve("data/recipients.txt"), "# me\n" + key.recipient() + "\n");
        Files.writeString(
                folder.resolve("data/common.yaml"),
                "app: " + run("encrypt", "a b", mine).out());
        assertThat(run("secrets check", "", mine).all()).contains("1 secret").doesNotContain("rekey");

        Files.writeString(
                folder.resolve("data/recipients.txt"),
                "# me\n" + key.recipient() + "\n\n  # you\r\n" + colleague.recipient() + "\r\n");
        Outcome check = run("secrets check", "", mine);
        assertThat(run("decrypt data/common.yaml:app", "", theirs).exit()).isEqualTo(ExitCode.DATA);
        assertThat(run("rekey", "", mine).exit()).isZero();

        assertThat(check.exit()).isZero();
        assertThat(check.err()).contains("data/common.yaml:1:6", "1 key", "2 recipients", "suil rekey");
        assertThat(run("decrypt data/common.yaml:app", "", theirs).out()).isEqualTo("a b");
        assertThat(run("decrypt data/common.yaml:app", "", mine).out()).isEqualTo("a b");
        assertThat(run("secrets check", "", mine).all()).doesNotContain("rekey");
    }

    @Test
    void messagesGuideTheUserThroughKeyReplacement() throws IOException {
        Age.NewKey next = Age.newKey();
        Map<String, String> old = Map.of("SUIL_AGE_KEY", key.identity());
        Path data = Files.createDirectories(folder.resolve("data"));
        Files.writeString(
                data.resolve("common.yaml"), "app: " + run("encrypt", "a b").out());
        Files.writeString(data.resolve("recipients.txt"), next.recipient());

        assertThat(run("secrets check", "", old).err()).contains("no longer one of the recipients", "suil rekey");
        assertThat(run("rekey --dry-run", "", old).err()).contains("Unless you are rotating it");
        assertThat(run("rekey", "", old).err()).contains("switch to the new key now");
        assertThat(run("secrets check", "", old).err()).contains("SUIL_AGE_KEY_FILE", ".env");
        assertThat(run("secrets check", "", Map.of("SUIL_AGE_KEY", next.identity()))
                        .err())
                .isEmpty();
    }

    @Test
    void rekeyRefusesKeysListedOnlyInTheSettings() throws IOException {
        Map<String, String> mine = Map.of("SUIL_AGE_KEY", key.identity());
        Map<String, String> old = Map.of(
                "SUIL_AGE_KEY",
                key.identity(),
                "SUIL_AGE_RECIPIENT",
                Age.newKey().recipient());
        Files.createDirectories(folder.resolve("data"));
        Files.writeString(folder.resolve("data/recipients.txt"), key.recipient() + "\n");
        Files.writeString(
                folder.resolve("data/common.yaml"),
                "app: " + run("encrypt", "a b", mine).out());

        String before = Files.readString(folder.resolve("data/common.yaml"));

        assertThat(run("rekey", "", old).err()).contains(old.get("SUIL_AGE_RECIPIENT"), "data/recipients.txt");
        assertThat(folder.resolve("data/common.yaml")).hasContent(before);
        assertThat(run("rekey", "", mine).err()).doesNotContain("SUIL_AGE_RECIPIENT");
    }

    @Test
    void newKeyIsPrintedInKeyFileFormat() {
        Outcome outcome = run("keygen", "");

        assertThat(outcome.out()).matches("# public key: age1\\w+\nAGE-SECRET-KEY-1\\w+\n");
        assertThat(outcome.err()).contains("age1").doesNotContain("AGE-SECRET-KEY-1");
    }

    @Test
    void unencryptedValueIsADataError() {
        assertThat(run("decrypt", "a b").exit()).isEqualTo(ExitCode.DATA);
        assertThat(run("decrypt", "!ENC[YWJj]").exit()).isEqualTo(ExitCode.DATA);
    }

    @Test
    void invalidKeySettingIsAUsageErrorAndIsNotShown() {
        Outcome encrypt = run("encrypt", "x", Map.of("SUIL_AGE_RECIPIENT", key.identity()));
        Outcome decrypt = run("decrypt", "!ENC[YWJj]", Map.of("SUIL_AGE_KEY", key.identity() + "x"));

        assertThat(encrypt.exit()).isEqualTo(ExitCode.USAGE);
        assertThat(decrypt.exit()).isEqualTo(ExitCode.USAGE);
        assertThat(encrypt.err() + decrypt.err()).doesNotContain(key.identity());
    }

    @Test
    void decryptingWithoutAKeyNamesTheSetting() {
        assertThat(run("decrypt", "!ENC[YWJj]", Map.of()).err()).contains("SUIL_AGE_KEY");
    }

    private record Outcome(int exit, String out, String err) {
        String all() {
            return out + err;
        }
    }

    private Outcome run(String line, String input) {
        return run(line, input, Map.of("SUIL_AGE_RECIPIENT", key.recipient(), "SUIL_AGE_KEY", key.identity()));
    }

    private Outcome run(String line, String input, Map<String, String> env) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit = Main.run(
                List.of(line.split(" ")),
                new ProcessContext(
                        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                        out,
                        err,
                        env,
                        folder,
                        false));
        return new Outcome(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
