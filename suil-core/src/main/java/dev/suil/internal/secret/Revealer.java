package dev.suil.internal.secret;

import dev.suil.data.Secret;
import dev.suil.internal.secret.SecretException.Kind;
import dev.suil.internal.support.text.Messages;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decrypts secrets, and remembers their plaintext values, so that they can be redacted. An apply uses one instance per
 * node and discards it when the node is done, so plain text is kept no longer than needed. Thread-safe.
 */
public final class Revealer implements Function<Secret, String>, Masking {

    private final Identities identities;
    private final Map<Secret.Ciphertext, String> revealed = new ConcurrentHashMap<>();
    private final Set<String> computed = ConcurrentHashMap.newKeySet();

    public Revealer(Identities identities) {
        this.identities = identities;
    }

    /**
     * The plain text of {@code secret}. If it has several parts, they are joined.
     *
     * @throws SecretException if a part cannot be decrypted, or is not valid UTF-8
     */
    @Override
    public String apply(Secret secret) {
        StringBuilder text = new StringBuilder();
        for (Secret.Part part : secret.parts()) {
            if (part instanceof Secret.Plain plain) {
                text.append(plain.text());
            } else if (part instanceof Secret.Ciphertext ciphertext) {
                text.append(revealed.computeIfAbsent(ciphertext, this::open));
            }
        }
        return text.toString();
    }

    @Override
    public void mask(String text) {
        computed.add(text);
    }

    /** The plaintext values that were decrypted or computed so far, for a {@link Redactor}. */
    public Collection<String> texts() {
        return Stream.concat(revealed.values().stream(), computed.stream()).toList();
    }

    /** The number of {@link #texts}. */
    public int count() {
        return revealed.size() + computed.size();
    }

    /** Shows how many secrets were decrypted, never their plaintext values. */
    @Override
    public String toString() {
        return revealed.size() + " revealed";
    }

    private String open(Secret.Ciphertext ciphertext) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(identities.decrypt(ciphertext.bytes())))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new SecretException(Kind.NOT_TEXT, Messages.text("Revealer.notUtf8"));
        }
    }
}
