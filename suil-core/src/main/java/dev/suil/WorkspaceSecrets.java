package dev.suil;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.open.SecretsFacade;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts, decrypts and checks the secrets of a workspace. Immutable. Each call reads the files again, and the rest of
 * the workspace need not be valid. Keys never come from the environment. Only suil implements this interface.
 *
 * <pre>{@code
 * WorkspaceSecrets secrets = WorkspaceSecrets.of(folder).withAgeKeys(List.of(key));
 * String forYaml = secrets.encrypt(password.getBytes(UTF_8));
 * }</pre>
 */
public interface WorkspaceSecrets {

    /** The file with the public keys of a workspace, one per line. */
    String RECIPIENTS_FILE = Recipients.FILE;

    /** An age key. {@code toString} and Jackson show only the public key. */
    interface Key {
        /** The public key, {@code age1...}. */
        String recipient();

        /** The private key, {@code AGE-SECRET-KEY-1...}. */
        String identity();
    }

    /** The secrets that a call has found in the workspace. */
    interface Found {
        /** The location of each secret, with its path in that file. */
        Map<Origin, KeyPath> paths();

        /** The errors. If there are any, secrets may be missing. */
        List<Problem> problems();

        List<Problem> warnings();

        /** Temporary files of interrupted writes, which can be deleted. */
        List<String> leftovers();

        /** Whether the caller's keys cannot decrypt the result of {@link #rekey}. False for the other calls. */
        boolean lockedOut();

        /** The document of {@code secrets --json} or {@code rekey --json}, in plain maps and lists. */
        Map<String, @Nullable Object> toJava();

        /** Writes that document, and flushes {@code out}, which stays open. */
        void write(OutputStream out) throws IOException;
    }

    /**
     * The secrets in a workspace folder, without a private key.
     *
     * @throws SuilException if the folder does not exist
     */
    static WorkspaceSecrets of(Path workspace) {
        return new SecretsFacade(workspace);
    }

    /** Creates a key, and stores it nowhere. */
    static Key keygen() {
        return Age.newKey();
    }

    /**
     * Returns a copy that decrypts with these private keys.
     *
     * @throws SuilException if a key is invalid
     */
    WorkspaceSecrets withAgeKeys(List<String> keys);

    /** Like {@link #withAgeKeys(List)}, but asks for the keys only in calls that have something to decrypt. */
    WorkspaceSecrets withAgeKeys(Supplier<List<String>> keys);

    /**
     * Returns a copy that encrypts to these public keys, in addition to those in {@link #RECIPIENTS_FILE}.
     *
     * @throws SuilException if a key is invalid
     */
    WorkspaceSecrets withRecipients(List<String> recipients);

    /**
     * Returns a copy whose {@link #check} asks {@code values} for the variables of {@code !ENV}. By default none is set.
     */
    WorkspaceSecrets withEnvironment(Function<String, @Nullable String> values);

    /** Whether there is a private key. A key file may have only comments. */
    boolean hasAgeKeys();

    /**
     * The public keys that new secrets are encrypted to.
     *
     * @throws SuilException if {@link #RECIPIENTS_FILE} is invalid
     */
    List<String> recipients();

    /**
     * Encrypts a value for a data file: {@code !ENC ...} if {@code data/common.yaml} has {@code secret_syntax: yaml},
     * else {@code !ENC[...]}.
     *
     * @throws SuilException if there is no recipient
     */
    String encrypt(byte[] plain);

    /**
     * Decrypts {@code !ENC ...} or {@code !ENC[...]}.
     *
     * @throws SuilException if it is not a secret, or no key decrypts it
     */
    byte[] decrypt(String encrypted);

    /**
     * Decrypts the secret at {@code path} in a file.
     *
     * @param file absolute, or relative to the workspace
     * @throws SuilException if the file is invalid, has no secret there, or no key decrypts it
     * @throws IOException if the file cannot be read
     */
    byte[] decrypt(Path file, KeyPath path) throws IOException;

    /** Finds all secrets. Needs no key, and gives no warnings. */
    Found list();

    /** The warnings of {@link #check} about values that look like secrets but are not encrypted. Needs no key. */
    List<Problem> findPlain();

    /**
     * Finds all secrets and tries to decrypt them, or to read their variables. Warns about outdated recipients, and about values that look like
     * secrets but are not encrypted.
     *
     * @throws SuilException if there is a secret but no key, or {@link #RECIPIENTS_FILE} is invalid
     */
    Found check();

    /**
     * Encrypts every secret again, to the current {@link #recipients}. Writes all files or none.
     *
     * @param dryRun whether to write nothing
     * @throws SuilException if there is no recipient, a file is invalid, or a secret cannot be decrypted
     * @throws IOException if a file cannot be written, or another process changed it
     */
    Found rekey(boolean dryRun) throws IOException;
}
