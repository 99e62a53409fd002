package dev.suil.internal.secret;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A secret that the program holds in memory. In the data it has a handle where other secrets have their ciphertext.
 * The handle says nothing about the value, and so neither does its digest.
 */
public final class SuppliedSecret {

    private static final String PREFIX = "supplied\n";

    private final KeyPath path;
    private final Secret.Ciphertext handle;
    private final String value;

    /** @param version the same version gives the same handle */
    public SuppliedSecret(KeyPath path, String value, String version) {
        this.path = path;
        this.value = value;
        this.handle = new Secret.Ciphertext((PREFIX + path + "\n" + version).getBytes(StandardCharsets.UTF_8));
    }

    /** Whether a part of {@code secret} is a handle, which no key decrypts. */
    public static boolean isIn(Secret secret) {
        return secret.parts().stream()
                .anyMatch(part -> part instanceof Secret.Ciphertext text
                        && new String(text.bytes(), StandardCharsets.UTF_8).startsWith(PREFIX));
    }

    public KeyPath path() {
        return path;
    }

    public Secret secret() {
        return new Secret(List.of(handle), Origin.file("withSecret " + path));
    }

    Secret.Ciphertext handle() {
        return handle;
    }

    byte[] plain() {
        return value.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
