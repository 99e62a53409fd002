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
    private final SecretValue.Ciphertext handle;
    private final String value;

    /** @param version the same version gives the same handle */
    public SuppliedSecret(KeyPath path, String value, String version) {
        this.path = path;
        this.value = value;
        this.handle = new SecretValue.Ciphertext((PREFIX + path + "\n" + version).getBytes(StandardCharsets.UTF_8));
    }

    public KeyPath path() {
        return path;
    }

    public Secret secret() {
        return new SecretValue(List.of(handle), Origin.file("withSecret " + path));
    }

    SecretValue.Ciphertext handle() {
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
