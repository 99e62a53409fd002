package dev.suil;

import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.workspace.secrets.EditedSecrets;
import java.io.IOException;

/** A file that {@link WorkspaceSecrets#edit} has decrypted in memory. It holds plain text, so discard it soon. */
public final class DecryptedFile {

    private final String name;
    private final EditedSecrets secrets;
    private final Recipients recipients;
    private final SecretSyntax syntax;

    /**
     * The result of {@link #save}.
     *
     * @param written false if the file already had this content
     * @param encrypted how many secrets are new or changed
     * @param kept how many secrets kept their ciphertext
     */
    public record Saved(boolean written, int encrypted, int kept) {}

    DecryptedFile(String name, EditedSecrets secrets, Recipients recipients, SecretSyntax syntax) {
        this.syntax = syntax;
        this.name = name;
        this.secrets = secrets;
        this.recipients = recipients;
    }

    /** The file's name in messages. */
    public String name() {
        return name;
    }

    /** The file's text, with each secret as {@code !SECRET} and a YAML string. */
    public String text() {
        return secrets.text();
    }

    /** How many secrets stay encrypted in {@link #text}, for example because no key decrypts them. */
    public int hidden() {
        return secrets.hidden();
    }

    /**
     * Encrypts the {@code !SECRET} values in {@code edited}, and replaces the file.
     *
     * @throws SuilException if {@code edited} is invalid; locations refer to it
     * @throws IOException if the file cannot be written, or has changed since it was read
     */
    public Saved save(String edited) throws IOException {
        EditedSecrets.Encrypted result = secrets.encrypt(edited, recipients, syntax);
        boolean changed = !secrets.isUnchanged(result);
        if (changed) {
            secrets.write(result);
        }
        return new Saved(changed, result.encrypted(), result.kept());
    }
}
