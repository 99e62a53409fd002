package dev.suil;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.data.Written;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.EncryptedValue;
import dev.suil.internal.secret.EnvironmentSecret;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretException;
import dev.suil.internal.secret.SecretVariables;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.SecretSyntaxKey;
import dev.suil.internal.workspace.secrets.EditedSecrets;
import dev.suil.internal.workspace.secrets.RecipientChecks;
import dev.suil.internal.workspace.secrets.Rekey;
import dev.suil.internal.workspace.secrets.SecretFile;
import dev.suil.internal.workspace.secrets.SecretFiles;
import dev.suil.internal.yaml.SecretSpan;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts, decrypts and checks the secrets of a workspace. Immutable. Each call reads the files again, and the rest of
 * the workspace need not be valid. Keys never come from the environment.
 *
 * <pre>{@code
 * WorkspaceSecrets secrets = WorkspaceSecrets.of(folder).withAgeKeys(List.of(key));
 * String forYaml = secrets.encrypt(password.getBytes(UTF_8));
 * }</pre>
 */
public final class WorkspaceSecrets {

    /** The file with the public keys of a workspace, one per line. */
    public static final String RECIPIENTS_FILE = Recipients.FILE;

    private final Path workspace;
    private final Supplier<Identities> keys;
    private final @Nullable Recipients added;
    private final SecretVariables variables;

    /**
     * An age key. {@code toString} and Jackson show only the public key.
     *
     * @param recipient the public key, {@code age1...}
     * @param identity the private key, {@code AGE-SECRET-KEY-1...}
     */
    public record Key(String recipient, @JsonIgnore String identity) {
        @Override
        public String toString() {
            return recipient;
        }
    }

    /**
     * A secret in a file.
     *
     * @param recipients how many keys can decrypt it; 0 for {@code !ENV}
     * @param digest what suil shows instead of the value
     */
    public record Stored(Origin place, KeyPath path, int recipients, String digest) {}

    /**
     * The secrets of a workspace.
     *
     * @param problems the errors; if there are any, {@code secrets} may be incomplete
     * @param leftovers temporary files of interrupted writes, which can be deleted
     */
    public record Report(List<Stored> secrets, List<Problem> problems, List<Problem> warnings, List<String> leftovers) {
        public Report {
            secrets = List.copyOf(secrets);
            problems = List.copyOf(problems);
            warnings = List.copyOf(warnings);
            leftovers = List.copyOf(leftovers);
        }
    }

    /**
     * The result of {@link #rekey}.
     *
     * @param secrets the secrets as they were before
     * @param extraRecipients how many of the new recipients are missing from an existing {@link #RECIPIENTS_FILE}
     * @param lockedOut whether the caller's keys cannot decrypt the new secrets
     * @param leftovers temporary files of interrupted writes, which can be deleted
     */
    public record Rekeyed(List<Stored> secrets, int extraRecipients, boolean lockedOut, List<String> leftovers) {
        public Rekeyed {
            secrets = List.copyOf(secrets);
            leftovers = List.copyOf(leftovers);
        }
    }

    private WorkspaceSecrets(
            Path workspace, Supplier<Identities> keys, @Nullable Recipients added, SecretVariables variables) {
        this.variables = variables;
        this.workspace = workspace;
        this.keys = keys;
        this.added = added;
    }

    /**
     * The secrets in a workspace folder, without a private key.
     *
     * @throws SuilException if the folder does not exist
     */
    public static WorkspaceSecrets of(Path workspace) {
        return new WorkspaceSecrets(Rejections.requireFolder(workspace), Identities::none, null, SecretVariables.NONE);
    }

    /** Creates a key, and stores it nowhere. */
    public static Key keygen() {
        Age.NewKey key = Age.newKey();
        return new Key(key.recipient(), key.identity());
    }

    /**
     * Returns a copy that decrypts with these private keys.
     *
     * @throws SuilException if a key is invalid
     */
    public WorkspaceSecrets withAgeKeys(List<String> keys) {
        Identities identities = parse(keys);
        return new WorkspaceSecrets(workspace, () -> identities, added, variables);
    }

    /** Like {@link #withAgeKeys(List)}, but asks for the keys only in calls that have something to decrypt. */
    public WorkspaceSecrets withAgeKeys(Supplier<List<String>> keys) {
        return new WorkspaceSecrets(workspace, () -> parse(keys.get()), added, variables);
    }

    /**
     * Returns a copy that encrypts to these public keys, in addition to those in {@link #RECIPIENTS_FILE}.
     *
     * @throws SuilException if a key is invalid
     */
    public WorkspaceSecrets withRecipients(List<String> recipients) {
        try {
            return new WorkspaceSecrets(
                    workspace, keys, Recipients.ofKeys(recipients).orElse(null), variables);
        } catch (SecretException e) {
            throw Rejections.of(ProblemCode.SECRET_BAD_RECIPIENT, String.valueOf(e.getMessage()), null);
        }
    }

    /**
     * Returns a copy whose {@link #check} asks {@code values} for the variables of {@code !ENV}. By default none is set.
     */
    public WorkspaceSecrets withEnvironment(Function<String, @Nullable String> values) {
        return new WorkspaceSecrets(
                workspace, keys, added, new SecretVariables(Objects.requireNonNull(values, "values")));
    }

    /** Whether there is a private key. A key file may have only comments. */
    public boolean hasAgeKeys() {
        return !keys.get().isEmpty();
    }

    /**
     * The public keys that new secrets are encrypted to.
     *
     * @throws SuilException if {@link #RECIPIENTS_FILE} is invalid
     */
    public List<String> recipients() {
        return allRecipients().map(Recipients::keys).orElse(List.of());
    }

    /**
     * Encrypts a value for a data file: {@code !ENC ...} if {@code data/common.yaml} has {@code secret_syntax: yaml},
     * else {@code !ENC[...]}.
     *
     * @throws SuilException if there is no recipient
     */
    public String encrypt(byte[] plain) {
        return SecretSyntaxKey.of(workspace).write(Age.encrypt(plain, requireRecipients()));
    }

    /**
     * Decrypts {@code !ENC ...} or {@code !ENC[...]}.
     *
     * @throws SuilException if it is not a secret, or no key decrypts it
     */
    public byte[] decrypt(String encrypted) {
        Identities identities = requireKeys();
        byte[] ciphertext = EncryptedValue.read(encrypted)
                .orElseThrow(() -> Rejections.usage(Messages.text("WorkspaceSecrets.notEncrypted"), null));
        try {
            return identities.decrypt(ciphertext);
        } catch (SecretException e) {
            throw Rejections.of(e.code().orElseThrow(), String.valueOf(e.getMessage()), null);
        }
    }

    /**
     * Decrypts the secret at {@code path} in a file.
     *
     * @param file absolute, or relative to the workspace
     * @throws SuilException if the file is invalid, has no secret there, or no key decrypts it
     * @throws IOException if the file cannot be read
     */
    public byte[] decrypt(Path file, KeyPath path) throws IOException {
        SecretFile read = read(file);
        SuilException.throwIfAny(read.problems());
        Written value = read.find(path)
                .orElseThrow(() -> Rejections.failed(
                        Messages.text("WorkspaceSecrets.noValue", path, read.name()),
                        Messages.text("WorkspaceSecrets.listHint")));
        if (!(value instanceof Secret secret)) {
            throw Rejections.failed(
                    Messages.text("WorkspaceSecrets.notSecret", value.origin(), path, Kinds.of(value)),
                    Messages.text("WorkspaceSecrets.listHint"));
        }
        Optional<String> variable = EnvironmentSecret.name(secret);
        if (variable.isPresent()) {
            throw Rejections.failed(
                    secret.origin() + ": " + Messages.text("Secret.fromEnvironment", variable.get()), null);
        }
        Identities identities = requireKeys();
        SuilException.throwIfAny(Secrets.checkWhole(List.of(new Secrets.Use(null, secret, path)), identities));
        return identities.decrypt(((Secret.Ciphertext) secret.parts().get(0)).bytes());
    }

    /**
     * Decrypts a file in memory, to change it.
     *
     * @param file absolute, or relative to the workspace
     * @throws SuilException if the file is invalid, there is no recipient, or there is a secret but no key
     * @throws IOException if the file cannot be read
     */
    public DecryptedFile edit(Path file) throws IOException {
        Recipients recipients = requireRecipients();
        SecretFile read = read(file);
        Identities identities = read.encrypted().isEmpty() ? Identities.none() : requireKeys();
        return new DecryptedFile(
                read.name(), EditedSecrets.open(read, identities), recipients, SecretSyntaxKey.of(workspace));
    }

    /** Finds all secrets. Needs no key, and gives no warnings. */
    public Report list() {
        SecretFiles found = SecretFiles.read(workspace);
        return new Report(stored(found), found.problems(), List.of(), found.leftovers());
    }

    /**
     * The warnings of {@link #check} about values that look like secrets but are not encrypted. Needs no key.
     */
    public List<Problem> findPlain() {
        return SecretFiles.read(workspace).plain();
    }

    /**
     * Finds all secrets and tries to decrypt them, or to read their variables. Warns about outdated recipients, and about values that look like
     * secrets but are not encrypted.
     *
     * @throws SuilException if there is a secret but no key, or {@link #RECIPIENTS_FILE} is invalid
     */
    public Report check() {
        SecretFiles found = SecretFiles.read(workspace);
        List<Stored> secrets = stored(found);
        boolean encrypted = secrets.stream().anyMatch(secret -> secret.recipients() > 0);
        Identities identities = encrypted ? requireKeys() : Identities.none();
        List<Problem> problems = new ArrayList<>(found.problems());
        problems.addAll(found.check(identities));
        boolean decrypted = encrypted && problems.isEmpty();
        problems.addAll(found.checkVariables(variables));
        List<Problem> warnings = new ArrayList<>(found.plain());
        allRecipients()
                .flatMap(recipients -> RecipientChecks.otherRecipients(found, recipients.count())
                        .or(() -> decrypted
                                ? RecipientChecks.removedRecipient(identities, recipients)
                                : Optional.empty()))
                .ifPresent(warnings::add);
        return new Report(secrets, problems, warnings, found.leftovers());
    }

    /**
     * Encrypts every secret again, to the current {@link #recipients}. Writes all files or none.
     *
     * @param dryRun whether to write nothing
     * @throws SuilException if there is no recipient, a file is invalid, or a secret cannot be decrypted
     * @throws IOException if a file cannot be written, or another process changed it
     */
    public Rekeyed rekey(boolean dryRun) throws IOException {
        Recipients recipients = requireRecipients();
        SecretFiles found = SecretFiles.read(workspace);
        List<Stored> secrets =
                stored(found).stream().filter(secret -> secret.recipients() > 0).toList();
        if (secrets.isEmpty() && found.problems().isEmpty()) {
            return new Rekeyed(secrets, 0, false, found.leftovers());
        }
        int shared = Recipients.ofWorkspace(workspace).orElse(recipients).count();
        Identities identities = requireKeys();
        Rekey rekey = Rekey.of(found, identities, recipients, SecretSyntaxKey.of(workspace));
        if (!dryRun) {
            rekey.write();
        }
        return new Rekeyed(secrets, recipients.count() - shared, !rekey.opensWith(identities), found.leftovers());
    }

    private static List<Stored> stored(SecretFiles found) {
        return found.files().stream()
                .flatMap(file -> file.spans().stream())
                .flatMap(span -> stored(span).stream())
                .toList();
    }

    private static Optional<Stored> stored(SecretSpan span) {
        if (span instanceof SecretSpan.Encrypted encrypted) {
            return Optional.of(new Stored(
                    span.place(),
                    span.path(),
                    RecipientChecks.recipients(encrypted),
                    encrypted.secret().publicForm()));
        }
        return span instanceof SecretSpan.Variable variable
                ? Optional.of(new Stored(
                        span.place(), span.path(), 0, variable.secret().publicForm()))
                : Optional.empty();
    }

    private SecretFile read(Path file) throws IOException {
        Path path = workspace.resolve(file).normalize();
        return SecretFile.read(
                path,
                path.startsWith(workspace)
                        ? workspace.relativize(path).toString().replace('\\', '/')
                        : path.toString());
    }

    Optional<Recipients> allRecipients() {
        return Stream.concat(Recipients.ofWorkspace(workspace).stream(), Stream.ofNullable(added))
                .reduce(Recipients::and);
    }

    Recipients requireRecipients() {
        return allRecipients()
                .orElseThrow(() -> Rejections.of(
                        ProblemCode.SECRET_BAD_RECIPIENT,
                        Messages.text("WorkspaceSecrets.noRecipient"),
                        Messages.text("WorkspaceSecrets.noRecipientHint", RECIPIENTS_FILE)));
    }

    private Identities requireKeys() {
        Identities identities = keys.get();
        if (identities.isEmpty()) {
            throw Rejections.of(
                    ProblemCode.SECRET_NO_KEY,
                    Messages.text("WorkspaceSecrets.noKey"),
                    Messages.text("WorkspaceSecrets.keyHint"));
        }
        return identities;
    }

    private static Identities parse(List<String> keys) {
        try {
            return Identities.parse(String.join("\n", keys));
        } catch (SecretException e) {
            throw Rejections.of(
                    ProblemCode.SECRET_WRONG_KEY,
                    String.valueOf(e.getMessage()),
                    Messages.text("WorkspaceSecrets.keyHint"));
        }
    }
}
