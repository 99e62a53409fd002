package dev.suil.internal.secret;

import dev.suil.data.Origin;
import dev.suil.data.Secret;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link Secret}. A secret usually has one part, the ciphertext. It has several parts
 * if a lookup's format inserts secrets into a longer string.
 */
public record SecretValue(List<Part> parts, Origin origin) implements Secret {

    public SecretValue {
        parts = List.copyOf(parts);
    }

    /** Creates a secret from a single ciphertext. */
    public static Secret of(byte[] ciphertext, Origin origin) {
        return new SecretValue(List.of(new Ciphertext(ciphertext)), origin);
    }

    /** The parts of {@code secret}. This class is its only implementation. */
    public static List<Part> parts(Secret secret) {
        return ((SecretValue) secret).parts;
    }

    /** The age file of a secret as it was read from one {@code !ENC}. */
    public static byte[] ciphertext(Secret secret) {
        return ((Ciphertext) parts(secret).get(0)).bytes();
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
     * For one ciphertext, it is the
     * digest of the encrypted bytes. For several parts, it is the digest of the string in which each ciphertext is
     * replaced by its own digest.
     */
    @Override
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

    @Override
    public String publicForm() {
        return EnvironmentSecret.name(this).map(name -> "env:" + name).orElseGet(this::digest);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SecretValue that && parts.equals(that.parts);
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
