package dev.suil;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.data.KeyPath;
import dev.suil.internal.open.SecretsFacade;
import dev.suil.internal.open.SecretsFacade.DecryptedFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WorkspaceSecretsTest {

    private static final Path FILE = Path.of("data/modules/app.yaml");
    private static final KeyPath PASSWORD = KeyPath.of("app", "password");
    private static final WorkspaceSecrets.Key OWN = WorkspaceSecrets.keygen();
    private static final WorkspaceSecrets.Key OTHER = WorkspaceSecrets.keygen();

    @TempDir
    Path folder;

    @BeforeEach
    void writeOneSecret() throws IOException {
        Suil.init(folder);
        recipient(OWN.recipient());
        Files.writeString(
                folder.resolve(FILE), "app:\n  password: " + with(OWN).encrypt("tr0ub4dor".getBytes(UTF_8)) + "\n");
    }

    private void recipient(String key) throws IOException {
        Files.writeString(folder.resolve(WorkspaceSecrets.RECIPIENTS_FILE), key);
    }

    private SecretsFacade with(WorkspaceSecrets.Key key) {
        return new SecretsFacade(folder).withAgeKeys(List.of(key.identity()));
    }

    @Test
    void addedRecipientsJoinThoseOfTheWorkspace() {
        byte[] binary = {0, -1, 10};
        String encrypted = with(OWN).withRecipients(List.of(OTHER.recipient())).encrypt(binary);

        assertThat(with(OWN).decrypt(encrypted)).isEqualTo(binary);
        assertThat(with(OTHER).decrypt(encrypted)).isEqualTo(binary);
    }

    @Test
    void listNeedsNoKey() {
        assertThat(WorkspaceSecrets.of(folder).list().paths().values()).containsExactly(PASSWORD);
    }

    @Test
    void checkFindsAWrongKeyAndAReplacedRecipient() throws IOException {
        recipient(OTHER.recipient());

        assertThat(with(OTHER).check().problems())
                .extracting(Problem::code)
                .containsExactly(ProblemCode.SECRET_WRONG_KEY);
        assertThat(with(OWN).check().warnings())
                .extracting(Problem::code)
                .containsExactly(ProblemCode.SECRET_OTHER_RECIPIENTS);
    }

    @Test
    void dryRekeyPredictsTheLockOutAndWritesNothing() throws IOException {
        recipient(OTHER.recipient());
        String before = Files.readString(folder.resolve(FILE));

        assertThat(with(OWN).rekey(true).lockedOut()).isTrue();
        assertThat(folder.resolve(FILE)).hasContent(before);
    }

    @Test
    void rekeyHandsTheSecretsToTheNewRecipient() throws IOException {
        recipient(OTHER.recipient());
        with(OWN).rekey(false);

        assertThat(with(OTHER).decrypt(FILE, PASSWORD)).asString(UTF_8).isEqualTo("tr0ub4dor");
        assertThatThrownBy(() -> with(OWN).decrypt(FILE, PASSWORD)).isInstanceOf(SuilException.class);
    }

    @Test
    void editedSecretIsSavedEncrypted() throws IOException {
        DecryptedFile file = with(OWN).edit(FILE);

        assertThat(file.save(file.text().replace("tr0ub4dor", "new horse")))
                .isEqualTo(new DecryptedFile.Saved(true, 1, 0));
        assertThat(folder.resolve(FILE)).content().doesNotContain("new horse");
        assertThat(with(OWN).decrypt(FILE, PASSWORD)).asString(UTF_8).isEqualTo("new horse");
    }

    @Test
    void missingKeysNameTheMethodThatSetsThem() throws IOException {
        recipient("");

        assertThatThrownBy(() -> WorkspaceSecrets.of(folder).check()).hasMessageContaining("withAgeKeys");
        assertThatThrownBy(() -> with(OWN).encrypt(new byte[1])).hasMessageContaining("withRecipients");
    }

    @Test
    void privateKeyIsNeverShown() {
        assertThat(OWN.toString()).isEqualTo(OWN.recipient());
        assertThatThrownBy(() -> with(OWN).withRecipients(List.of(OWN.identity())))
                .isInstanceOf(SuilException.class)
                .hasMessageNotContaining(OWN.identity());
    }

    @Test
    void mistypedFolderIsRefused() {
        assertThatThrownBy(() -> WorkspaceSecrets.of(folder.resolve("typo"))).hasMessageContaining("does not exist");
    }
}
