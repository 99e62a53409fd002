package dev.suil.internal.open;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.SuilException;
import dev.suil.WorkspaceSecrets;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.data.Written;
import dev.suil.internal.json.DirectoryJson;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.EncryptedValue;
import dev.suil.internal.secret.EnvironmentSecret;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretException;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.secret.SecretValue;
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
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link WorkspaceSecrets}. It also has the details that only the commands show. */
public final class SecretsFacade implements WorkspaceSecrets {

    private final Path workspace;
    private final Supplier<Identities> keys;
    private final @Nullable Recipients added;
    private final SecretVariables variables;

    /**
     * A secret in a file.
     *
     * @param recipients how many keys can decrypt it; 0 for {@code !ENV}
     * @param digest what suil shows instead of the value
     */
    public record Stored(Origin place, KeyPath path, int recipients, String digest) {}

    /** The call that gave a result. It decides the form of the JSON. */
    public enum Call {
        LIST,
        CHECK,
        REKEY,
        DRY_REKEY
    }

    public record Result(
            @JsonIgnore Call call,
            List<Stored> secrets,
            List<Problem> problems,
            List<Problem> warnings,
            List<String> leftovers,
            boolean lockedOut)
            implements Found {

        public Result {
            secrets = List.copyOf(secrets);
            problems = List.copyOf(problems);
            warnings = List.copyOf(warnings);
            leftovers = List.copyOf(leftovers);
        }

        public static Result of(Found found) {
            return (Result) found;
        }

        public Result withWarnings(List<Problem> others) {
            return new Result(call, secrets, problems, others, leftovers, lockedOut);
        }

        @Override
        public Map<Origin, KeyPath> paths() {
            Map<Origin, KeyPath> paths = new LinkedHashMap<>();
            secrets.forEach(secret -> paths.put(secret.place(), secret.path()));
            return Collections.unmodifiableMap(paths);
        }

        @Override
        public Map<String, @Nullable Object> toJava() {
            return JsonTrees.object(this::fields);
        }

        @Override
        public void write(OutputStream out) throws IOException {
            JsonOutput.object(out, this::fields);
        }

        private void fields(JsonGenerator json) throws IOException {
            if (call == Call.CHECK) {
                json.writeNumberField("secrets", secrets.size());
                ProblemsJson.write("problems", problems, json);
                ProblemsJson.write("warnings", warnings, json);
                return;
            } else if (call != Call.LIST) {
                json.writeBooleanField("dry_run", call == Call.DRY_REKEY);
            }
            json.writeArrayFieldStart("secrets");
            for (Stored secret : secrets) {
                json.writeStartObject();
                DirectoryJson.place(secret.place(), json);
                json.writeStringField("path", secret.path().toString());
                if (call == Call.LIST) {
                    json.writeNumberField("recipients", secret.recipients());
                    json.writeStringField("digest", secret.digest());
                }
                json.writeEndObject();
            }
            json.writeEndArray();
            ProblemsJson.writeBeside("problems", problems, json);
        }
    }

    /** A file that {@link #edit} has decrypted in memory. It holds plain text, so discard it soon. */
    public record DecryptedFile(String name, EditedSecrets secrets, Recipients recipients, SecretSyntax syntax) {

        /**
         * The result of {@link #save}.
         *
         * @param written false if the file already had this content
         * @param encrypted how many secrets are new or changed
         * @param kept how many secrets kept their ciphertext
         */
        public record Saved(boolean written, int encrypted, int kept) {}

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

    private SecretsFacade(
            Path workspace, Supplier<Identities> keys, @Nullable Recipients added, SecretVariables variables) {
        this.variables = variables;
        this.workspace = workspace;
        this.keys = keys;
        this.added = added;
    }

    public SecretsFacade(Path workspace) {
        this(Rejections.requireFolder(workspace), Identities::none, null, SecretVariables.NONE);
    }

    /** Casts {@code secrets} to this class, its only implementation. */
    public static SecretsFacade of(WorkspaceSecrets secrets) {
        return (SecretsFacade) secrets;
    }

    @Override
    public SecretsFacade withAgeKeys(List<String> keys) {
        Identities identities = parse(keys);
        return new SecretsFacade(workspace, () -> identities, added, variables);
    }

    @Override
    public SecretsFacade withAgeKeys(Supplier<List<String>> keys) {
        return new SecretsFacade(workspace, () -> parse(keys.get()), added, variables);
    }

    @Override
    public SecretsFacade withRecipients(List<String> recipients) {
        try {
            return new SecretsFacade(
                    workspace, keys, Recipients.ofKeys(recipients).orElse(null), variables);
        } catch (SecretException e) {
            throw Rejections.of(ProblemCode.SECRET_BAD_RECIPIENT, String.valueOf(e.getMessage()), null);
        }
    }

    @Override
    public SecretsFacade withEnvironment(Function<String, @Nullable String> values) {
        return new SecretsFacade(workspace, keys, added, new SecretVariables(Objects.requireNonNull(values, "values")));
    }

    @Override
    public boolean hasAgeKeys() {
        return !keys.get().isEmpty();
    }

    @Override
    public List<String> recipients() {
        return allRecipients().map(Recipients::keys).orElse(List.of());
    }

    @Override
    public String encrypt(byte[] plain) {
        return SecretSyntaxKey.of(workspace).write(Age.encrypt(plain, requireRecipients()));
    }

    @Override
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

    @Override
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
        return identities.decrypt(SecretValue.ciphertext(secret));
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

    @Override
    public Result list() {
        SecretFiles found = SecretFiles.read(workspace);
        return new Result(Call.LIST, stored(found), found.problems(), List.of(), found.leftovers(), false);
    }

    @Override
    public List<Problem> findPlain() {
        return SecretFiles.read(workspace).plain();
    }

    @Override
    public Result check() {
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
        return new Result(Call.CHECK, secrets, problems, warnings, found.leftovers(), false);
    }

    @Override
    public Result rekey(boolean dryRun) throws IOException {
        Call call = dryRun ? Call.DRY_REKEY : Call.REKEY;
        Recipients recipients = requireRecipients();
        SecretFiles found = SecretFiles.read(workspace);
        List<Stored> secrets =
                stored(found).stream().filter(secret -> secret.recipients() > 0).toList();
        if (secrets.isEmpty() && found.problems().isEmpty()) {
            return new Result(call, secrets, List.of(), List.of(), found.leftovers(), false);
        }
        List<String> unlisted = new ArrayList<>(recipients.keys());
        unlisted.removeAll(Recipients.ofWorkspace(workspace).orElse(recipients).keys());
        if (!unlisted.isEmpty()) {
            // It may be that of a person who has left.
            throw Rejections.of(
                    ProblemCode.SECRET_OTHER_RECIPIENTS,
                    Messages.text("WorkspaceSecrets.unlistedRecipient", RECIPIENTS_FILE, String.join(", ", unlisted)),
                    Messages.text("WorkspaceSecrets.unlistedRecipientHint", RECIPIENTS_FILE));
        }
        Identities identities = requireKeys();
        Rekey rekey = Rekey.of(found, identities, recipients, SecretSyntaxKey.of(workspace));
        if (!dryRun) {
            rekey.write();
        }
        return new Result(call, secrets, List.of(), List.of(), found.leftovers(), !rekey.opensWith(identities));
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

    public Optional<Recipients> allRecipients() {
        return Stream.concat(Recipients.ofWorkspace(workspace).stream(), Stream.ofNullable(added))
                .reduce(Recipients::and);
    }

    public Recipients requireRecipients() {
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
