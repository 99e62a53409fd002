package dev.suil.data;

import dev.suil.SuilException;
import dev.suil.internal.secret.EnvironmentSecret;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.secret.SecretException;
import dev.suil.internal.secret.SuppliedSecret;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An encrypted value, or one from the environment. A secret usually has one part, the ciphertext. It has several parts
 * if a lookup's format inserts secrets into a longer string.
 */
public record Secret(List<Part> parts, Origin origin) implements Value {

    public Secret {
        parts = List.copyOf(parts);
    }

    /** Creates a secret from a single ciphertext. */
    public static Secret of(byte[] ciphertext, Origin origin) {
        return new Secret(List.of(new Ciphertext(ciphertext)), origin);
    }

    /**
     * Returns the plain text. A value of {@code !ENV} or {@code WorkspaceOptions.withSecret} is not encrypted, so no key
     * decrypts it: {@link dev.suil.OpenWorkspace#reveal(Secret, String...)} reads every kind.
     *
     * @param ageKeys a private key, or the text of a key file; null is an error, as for a variable that is not set
     * @throws SuilException if no key decrypts the secret, or it is not UTF-8
     */
    public String decrypt(@Nullable String ageKeys) {
        if (SuppliedSecret.isIn(this)) {
            throw new SuilException(
                    List.of(Problem.of(ProblemCode.SECRET_NO_KEY, origin, Messages.text("Secret.supplied"))));
        }
        Optional<String> variable = parts.stream()
                .flatMap(part -> EnvironmentSecret.name(part).stream())
                .findFirst();
        if (variable.isPresent()) {
            throw new SuilException(List.of(Problem.of(
                    ProblemCode.SECRET_NO_VALUE, origin, Messages.text("Secret.fromEnvironment", variable.get()))));
        }
        try {
            return new Revealer(Identities.parse(ageKeys == null ? "" : ageKeys)).apply(this);
        } catch (SecretException e) {
            throw new SuilException(List.of(
                    Problem.of(e.code().orElse(ProblemCode.SECRET_WRONG_KEY), origin, String.valueOf(e.getMessage()))));
        }
    }

    /** A part of the decrypted string. */
    public sealed interface Part permits Ciphertext, Plain {}

    /** The bytes of a binary age file. */
    public record Ciphertext(byte[] bytes) implements Part {
        public Ciphertext {
            bytes = bytes.clone();
        }

        @Override
        public byte[] bytes() {
            return bytes.clone();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Ciphertext that && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }

        @Override
        public String toString() {
            return sha256(bytes);
        }
    }

    /** Text that is not secret. */
    public record Plain(String text) implements Part {}

    /**
     * A digest that says nothing about the value: {@code sha256:} and 64 hex digits. For one ciphertext, it is the
     * digest of the encrypted bytes. For several parts, it is the digest of the string in which each ciphertext is
     * replaced by its own digest.
     */
    public String digest() {
        if (parts.size() == 1 && parts.get(0) instanceof Ciphertext only) {
            return sha256(only.bytes);
        }
        StringBuilder text = new StringBuilder();
        for (Part part : parts) {
            text.append(part instanceof Plain plain ? plain.text() : part.toString());
        }
        return sha256(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * What suil shows instead of the secret: {@code env:NAME} for {@code !ENV NAME}, else the {@link #digest}.
     */
    public String publicForm() {
        return EnvironmentSecret.name(this).map(name -> "env:" + name).orElseGet(this::digest);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Secret that && parts.equals(that.parts);
    }

    @Override
    public int hashCode() {
        return parts.hashCode();
    }

    @Override
    public String toString() {
        return publicForm();
    }

    private static String sha256(byte[] bytes) {
        try {
            return "sha256:"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }
}
