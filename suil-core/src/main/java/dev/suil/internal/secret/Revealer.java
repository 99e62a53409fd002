package dev.suil.internal.secret;

import dev.suil.SuilException;
import dev.suil.data.Secret;
import dev.suil.internal.secret.SecretException.Kind;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.Utf8;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.Collection;
import java.util.List;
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
    private final Map<SecretValue.Ciphertext, String> revealed = new ConcurrentHashMap<>();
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
        for (SecretValue.Part part : SecretValue.parts(secret)) {
            if (part instanceof SecretValue.Plain plain) {
                text.append(plain.text());
            } else if (part instanceof SecretValue.Ciphertext ciphertext) {
                text.append(revealed.computeIfAbsent(ciphertext, this::open));
            }
        }
        return text.toString();
    }

    /**
     * Like {@link #apply}, for a program that has asked for the plain text.
     *
     * @throws SuilException if the secret has no value that can be read
     */
    public String forProgram(Secret secret) {
        try {
            return apply(secret);
        } catch (SecretException e) {
            ProblemCode code = e.code().orElse(ProblemCode.SECRET_WRONG_KEY);
            throw new SuilException(List.of(Problem.of(code, secret.origin(), String.valueOf(e.getMessage()))
                    .withHint(
                            switch (code) {
                                case SECRET_NO_VALUE -> Messages.text("Revealer.noValueHint");
                                case SECRET_NO_KEY -> Messages.text("Revealer.noKeyHint");
                                default -> null;
                            })));
        }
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

    private String open(SecretValue.Ciphertext ciphertext) {
        return Utf8.text(identities.decrypt(ciphertext.bytes()))
                .orElseThrow(() -> new SecretException(Kind.NOT_TEXT, Messages.text("Revealer.notUtf8")));
    }
}
