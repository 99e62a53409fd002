package dev.suil.internal.workspace.secrets;

import dev.suil.SuilException;
import dev.suil.data.Secret;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.yaml.SecretSpan;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Re-encrypts every secret in a workspace for new recipients. Secrets with the same ciphertext get the same new one.
 * Each secret is written on one line, and stays valid YAML if it was; nothing else in a file changes. Nothing is written before {@link #write}.
 */
public final class Rekey {

    private final List<SecretFile> files;
    private final Map<Secret, byte[]> renewed;
    private final SecretSyntax syntax;

    private Rekey(List<SecretFile> files, Map<Secret, byte[]> renewed, SecretSyntax syntax) {
        this.syntax = syntax;
        this.files = files;
        this.renewed = renewed;
    }

    /**
     * Decrypts all secrets in {@code found} and encrypts them again.
     *
     * @throws SuilException if a file is invalid or a secret cannot be decrypted, with all problems
     */
    public static Rekey of(SecretFiles found, Identities identities, Recipients recipients, SecretSyntax syntax) {
        List<SecretFile> files = found.files().stream()
                .filter(file -> !file.encrypted().isEmpty())
                .toList();
        List<Problem> problems = new ArrayList<>(found.problems());
        problems.addAll(found.check(identities));
        SuilException.throwIfAny(problems);
        Set<Secret> secrets = new LinkedHashSet<>();
        files.forEach(file -> file.encrypted().forEach(span -> secrets.add(span.secret())));
        Map<Secret, byte[]> renewed = secrets.parallelStream()
                .collect(Collectors.toMap(
                        secret -> secret,
                        secret -> Age.encrypt(identities.decrypt(SecretValue.ciphertext(secret)), recipients)));
        return new Rekey(files, renewed, syntax);
    }

    /** Whether a key in {@code identities} can decrypt the new secrets. */
    public boolean opensWith(Identities identities) {
        return renewed.isEmpty() || identities.opens(renewed.values().iterator().next());
    }

    /**
     * Writes all files, or none. If this is interrupted, each file has either its old content or its new one.
     *
     * @throws IOException if one cannot be written, or if another process changed it; then none is written
     */
    public void write() throws IOException {
        Replacements.put(
                files,
                files.stream()
                        .map(file -> file.encode(file.with(span -> renewed(file, span))))
                        .toList());
    }

    private String renewed(SecretFile file, SecretSpan span) {
        if (!(span instanceof SecretSpan.Encrypted old)) {
            return file.text(span);
        }
        return (old.syntax() == SecretSyntax.YAML ? old.syntax() : syntax)
                .write(Objects.requireNonNull(renewed.get(old.secret())), old.afterTag());
    }

    @Override
    public String toString() {
        return renewed.size() + " secrets in " + files.size() + " files";
    }
}
