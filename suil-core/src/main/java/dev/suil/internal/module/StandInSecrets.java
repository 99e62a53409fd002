package dev.suil.internal.module;

import dev.suil.data.Secret;
import dev.suil.internal.secret.SecretValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/** Values in place of secrets. A result that changes with them depends on a secret, which shows without a key. */
public final class StandInSecrets {

    /** A word that has nothing in common with a digest. */
    public static final String WORD = "x";

    /** All digests have the same length and start, and some filters fail on the word. So a check needs both. */
    public static final List<Function<Secret, String>> ALL = List.of(StandInSecrets::otherDigest, secret -> WORD);

    private StandInSecrets() {}

    public static String otherDigest(Secret secret) {
        return SecretValue.of(secret.digest().getBytes(StandardCharsets.UTF_8), secret.origin())
                .digest();
    }
}
