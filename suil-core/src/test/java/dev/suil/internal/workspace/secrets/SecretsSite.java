package dev.suil.internal.workspace.secrets;

import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Files with secrets, and the key that decrypts them. */
record SecretsSite(Path root, Age.NewKey key) {

    static SecretsSite in(Path root) {
        return new SecretsSite(root, Age.newKey());
    }

    Recipients recipients() {
        return Recipients.parse(key.recipient());
    }

    Identities identities() {
        return Identities.parse(key.identity());
    }

    /** Encrypts {@code plain} as an {@code !ENC[...]} value. */
    String secret(String plain) {
        return SecretSyntax.BRACKETS.write(Age.encrypt(plain.getBytes(StandardCharsets.UTF_8), recipients()));
    }

    SecretFile file(String name, String text) {
        return file(name, text.getBytes(StandardCharsets.UTF_8));
    }

    SecretFile file(String name, byte[] bytes) {
        try {
            Path path = root.resolve(name);
            Files.createDirectories(Objects.requireNonNull(path.getParent()));
            Files.write(path, bytes);
            return SecretFile.read(path, name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String text(String name) {
        try {
            return Files.readString(root.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
