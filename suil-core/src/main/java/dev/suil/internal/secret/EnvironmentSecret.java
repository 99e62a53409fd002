package dev.suil.internal.secret;

import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.data.Value;
import dev.suil.internal.support.data.Contents;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A secret that is written as {@code !ENV NAME}. It has the variable's name where others have their ciphertext. */
public final class EnvironmentSecret {

    private static final String PREFIX = "env\n";

    private EnvironmentSecret() {}

    public static Secret of(String name, Origin place) {
        return SecretValue.of((PREFIX + name).getBytes(StandardCharsets.UTF_8), place);
    }

    /** The variable that {@code part} names; empty if it is another kind of secret, or text. */
    public static Optional<String> name(SecretValue.Part part) {
        String text =
                part instanceof SecretValue.Ciphertext handle ? new String(handle.bytes(), StandardCharsets.UTF_8) : "";
        return text.startsWith(PREFIX) ? Optional.of(text.substring(PREFIX.length())) : Optional.empty();
    }

    /** The variable that is the whole of {@code secret}. */
    public static Optional<String> name(Secret secret) {
        return SecretValue.parts(secret).size() == 1
                ? name(SecretValue.parts(secret).get(0))
                : Optional.empty();
    }

    /** The public forms of the secrets from the environment in {@code data}, by their digests. */
    public static Map<String, String> byDigest(Value data) {
        Map<String, String> forms = new HashMap<>();
        Contents.leaves(data).forEach(leaf -> {
            if (leaf instanceof Secret secret && name(secret).isPresent()) {
                forms.put(secret.digest(), secret.publicForm());
            }
        });
        return forms;
    }

    /** Templates render a secret as its digest. This shows it by its name instead. */
    public static String named(String rendered, Map<String, String> byDigest) {
        String text = rendered;
        for (Map.Entry<String, String> form : byDigest.entrySet()) {
            text = text.replace(form.getKey(), form.getValue());
        }
        return text;
    }
}
