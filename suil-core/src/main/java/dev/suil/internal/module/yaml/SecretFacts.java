package dev.suil.internal.module.yaml;

import dev.suil.data.Secret;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.secret.Masking;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.template.Variables;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes the values of secret facts behave like encrypted data. In place of a ciphertext, each has a handle that is made from
 * its name, so its digest says nothing about the value.
 */
final class SecretFacts implements Function<Secret, String>, Masking {

    /** The value of a secret fact. As text, it is only its name. */
    record Hidden(NamedFact fact, String value) {

        @Override
        public String toString() {
            return "<" + fact.path() + ">";
        }
    }

    private final Function<Secret, String> reveal;
    private final Map<Secret, String> values = new HashMap<>();

    /** @param reveal a fact gets its value only if this decrypts */
    SecretFacts(Function<Secret, String> reveal) {
        this.reveal = reveal;
    }

    /** Returns {@code variables}, which were made with this function, with other facts. */
    Variables define(Variables variables, Map<String, @Nullable Object> facts) {
        Map<String, @Nullable Object> open = new LinkedHashMap<>(facts);
        Map<String, @Nullable Object> revealed = new LinkedHashMap<>(facts);
        Variables defined = variables;
        for (Object value : facts.values()) {
            if (value instanceof Hidden hidden) {
                Secret handle = SecretValue.of(
                        hidden.toString().getBytes(StandardCharsets.UTF_8),
                        hidden.fact().place());
                values.put(handle, hidden.value());
                defined = defined.expecting(handle);
                open.put(hidden.fact().name(), handle.digest());
                revealed.put(hidden.fact().name(), defined.reveal(handle));
            }
        }
        return defined.with(Map.of(ModuleScope.FACTS, new Variables.Found(open, revealed)));
    }

    @Override
    public String apply(Secret secret) {
        @Nullable String value = values.get(secret);
        if (value == null || !(reveal instanceof Revealer)) {
            return reveal.apply(secret);
        }
        mask(value);
        return value;
    }

    @Override
    public void mask(String text) {
        if (reveal instanceof Masking masking) {
            masking.mask(text);
        }
    }
}
