package dev.suil.cli.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.suil.WorkspaceSecrets;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.open.SecretsFacade;
import dev.suil.internal.open.SecretsFacade.DecryptedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both spellings of an encrypted value are read, and {@code secret_syntax} says which is written. */
final class SecretSyntaxTest {

    private static final String FILE = "data/modules/m.yaml";
    private static final Pattern PAYLOAD = Pattern.compile("YWdl[A-Za-z0-9+/=]+");

    private final WorkspaceSecrets.Key key = WorkspaceSecrets.keygen();

    @TempDir
    Path folder;

    private SmallSite site;
    private String payload;

    @BeforeEach
    void layOut() {
        site = SmallSite.in(folder)
                .with("data/recipients.txt", key.recipient())
                .with(".env", "SUIL_AGE_KEY=" + key.identity());
        payload = site.run("encrypt tr0ub4dor").replaceFirst("(?s)^!ENC\\[(.*)]\n", "$1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            a: !ENC[X] # c                    | a: !ENC[X] # c             | a: !ENC X # c
            a: !ENC X # c                     | a: !ENC X # c              | a: !ENC X # c
            {a: !ENC[X], b: [!ENC X]}         | {a: !ENC[X], b: [!ENC X]}  | {a: !ENC X, b: [!ENC X]}
            a: !ENC [X]                       | a: !ENC X                  | a: !ENC X
            a: !ENC "X"                       | a: !ENC X                  | a: !ENC X
            a: !ENC >/  X//b: 1               | a: !ENC X//b: 1            | a: !ENC X//b: 1
            a: >/  !ENC[X]/b: 1               | a: !ENC[X]/b: 1            | a: !ENC X/b: 1
            a: >/  !ENC X/b: 1                | a: !ENC X/b: 1             | a: !ENC X/b: 1
            a: &k !ENC[X]/b: *k               | a: &k !ENC[X]/b: *k        | a: &k !ENC X/b: *k
            a: !ENC[X]  &k/b: *k              | a: !ENC[X]  &k/b: *k       | a: !ENC  &k X/b: *k
            a: !ENC &k X/b: *k                | a: !ENC &k X/b: *k         | a: !ENC &k X/b: *k
            a: !ENC # c/  X                   | a: !ENC # c/  X            | a: !ENC # c/  X
            a: !ENC[X]/b: !ENV B              | a: !ENC[X]/b: !ENV B       | a: !ENC X/b: !ENV B
            """)
    void rekeyConvertsOnlyWithTheKey(String written, String withoutKey, String withKey) {
        site.with(FILE, written.replace('/', '\n').replace("X", payload));

        site.run("rekey");
        assertThat(shape()).isEqualTo(withoutKey);
        site.with("data/common.yaml", "secret_syntax: yaml").run("rekey");
        assertThat(shape()).isEqualTo(withKey);
        assertThat(site.run("decrypt " + FILE + ":a")).isEqualTo("tr0ub4dor");
    }

    @ParameterizedTest
    @CsvSource({"'', !ENC[X], !ENC[X]", "yaml, !ENC[X], !ENC X", "'', !ENC X, !ENC X"})
    void editWritesOnlyWhatChanged(String syntax, String old, String added) throws IOException {
        site.with("data/common.yaml", "secret_syntax: " + syntax)
                .with(FILE, "a: " + old.replace("X", payload) + "\nb: !ENV B\n");
        DecryptedFile file = new SecretsFacade(site.root())
                .withAgeKeys(List.of(key.identity()))
                .edit(Path.of(FILE));

        assertThat(file.text()).isEqualTo("a: !SECRET \"tr0ub4dor\"\nb: !ENV B\n");
        assertThat(file.save(file.text() + "c: !SECRET new")).isEqualTo(new DecryptedFile.Saved(true, 1, 1));
        assertThat(shape()).isEqualTo("a: " + old + "/b: !ENV B/c: " + added);
    }

    @Test
    void newWorkspaceEncryptsToValidYaml() throws IOException {
        SuilCommand suil = SuilCommand.in(Files.createDirectory(folder.resolve("new")), folder)
                .with("SUIL_AGE_RECIPIENT", key.recipient());
        suil.run("init");

        String encrypted = suil.run("encrypt", "tr0ub4dor").out();

        assertThat(encrypted).matches("!ENC " + PAYLOAD + "\n");
        assertThat(WorkspaceSecrets.of(folder)
                        .withAgeKeys(List.of(key.identity()))
                        .decrypt(encrypted))
                .asString()
                .isEqualTo("tr0ub4dor");
    }

    @Test
    void unknownSyntaxIsAnError() {
        site.with("data/common.yaml", "secret_syntax: valid");

        assertThat(List.of(site.refused("validate"), site.refused("encrypt --generate")))
                .allSatisfy(printed -> assertThat(printed).contains("common.yaml:1:16", "write yaml"));
    }

    private String shape() {
        return PAYLOAD.matcher(contentOf(site.root().resolve(FILE).toFile()))
                .replaceAll("X")
                .replace('\n', '/');
    }
}
