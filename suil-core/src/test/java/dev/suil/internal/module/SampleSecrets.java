package dev.suil.internal.module;

import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import java.nio.charset.StandardCharsets;

/** Real ciphertexts. Their key was discarded. */
final class SampleSecrets {

    private SampleSecrets() {}

    /** A secret as it appears in a data file. */
    static String payload() {
        Recipients recipients = Recipients.parse(Age.newKey().recipient());
        return SecretSyntax.BRACKETS.write(Age.encrypt("irrelevant".getBytes(StandardCharsets.UTF_8), recipients));
    }

    /** A configuration with one secret. */
    static String yaml(String key) {
        return key + ": " + payload() + "\n";
    }
}
