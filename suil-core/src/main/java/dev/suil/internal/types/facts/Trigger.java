package dev.suil.internal.types.facts;

import dev.suil.resource.Bytes;

/**
 * A value that makes an operation run again when it changes. After the operation succeeds, the host stores a salted
 * digest of the value, which the next run compares with the current value.
 *
 * @param name the name of the operation, public and the same in every run
 * @param value may be a secret
 */
public record Trigger(String name, Bytes value) {

    /**
     * The key under which the host stores the digest. The key is itself a digest, because a name may contain line
     * breaks.
     */
    public static String key(String name) {
        return Bytes.of(name).sha256().substring(0, 32);
    }

    /**
     * The salted digest of the value. Without {@code salt}, it reveals neither the value nor which other hosts share
     * it.
     */
    public String digest(String salt) {
        return Bytes.of(salt + value.sha256()).sha256();
    }
}
