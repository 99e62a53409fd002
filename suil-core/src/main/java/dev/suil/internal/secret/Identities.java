package dev.suil.internal.secret;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.format.StandardPayloadKeyReader;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import dev.suil.SuilException;
import dev.suil.internal.secret.SecretException.Kind;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys that decrypt secrets: any number of age identities ({@code AGE-SECRET-KEY-1...}). Thread-safe. Create it
 * once, because preparing a key takes longer than a decryption. Keys are never shown, not even by {@code toString}.
 */
public final class Identities {

    private static final Identities NONE = new Identities(List.of(), 0, SecretVariables.NONE);

    /** A private key in PEM form, such as an SSH key, which {@code age} accepts too. */
    private static final String PEM = "(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?-----END [A-Z ]*PRIVATE KEY-----";

    /** The word that stands for such a key. */
    private static final String SSH_KEY = "ssh-private-key";

    private final List<RecipientStanzaReader> readers;

    /** How many keys were left out because of their type. */
    private final int unsupported;

    private final Map<SecretValue.Ciphertext, SuppliedSecret> supplied = new HashMap<>();

    private final SecretVariables variables;

    /** Each variable is read once, so that all nodes of a run get the same value. */
    private final Map<String, String> values = new ConcurrentHashMap<>();

    private Identities(List<RecipientStanzaReader> readers, int unsupported, SecretVariables variables) {
        this.variables = variables;
        this.unsupported = unsupported;
        this.readers = List.copyOf(readers);
    }

    /** No keys: every decryption fails with {@link Kind#NO_KEY}. */
    public static Identities none() {
        return NONE;
    }

    /**
     * Reads keys that are separated by spaces, commas or line endings. {@code #} starts a comment, as in age's files.
     * Post-quantum, plugin and SSH keys are left out.
     *
     * @throws SecretException {@link Kind#BAD_KEY} if a key is invalid, or if all keys are left out
     */
    public static Identities parse(String text) {
        List<RecipientStanzaReader> readers = new ArrayList<>();
        String keys = text.contains("-----BEGIN") ? text.replaceAll(PEM, " " + SSH_KEY + " ") : text;
        List<String> words = List.copyOf(new LinkedHashSet<>(Recipients.words(keys)));
        for (int i = 0; i < words.size(); i++) {
            if (isUnsupported(words.get(i))) {
                continue;
            }
            try {
                readers.add(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(words.get(i)));
            } catch (GeneralSecurityException | RuntimeException e) {
                throw new SecretException(Kind.BAD_KEY, wrong(words.get(i), i + 1));
            }
        }
        if (readers.isEmpty() && !words.isEmpty()) {
            throw new SecretException(Kind.BAD_KEY, Messages.text("Identities.unsupportedKeyType", 1));
        }
        return new Identities(readers, words.size() - readers.size(), SecretVariables.NONE);
    }

    private static boolean isUnsupported(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        return lower.equals(SSH_KEY) || lower.startsWith("age-plugin-") || lower.matches("age-secret-key-[a-z]+-.*");
    }

    /** The message for a secret that none of the keys can decrypt. */
    String noMatch() {
        return unsupported == 0
                ? Messages.text("Identities.noMatchingKey")
                : Messages.text("Identities.noMatchingSupportedKey");
    }

    /**
     * Reads the keys that the user set.
     *
     * @throws SuilException if a key is invalid
     */
    public static Identities of(List<String> keys) {
        try {
            return parse(String.join("\n", keys));
        } catch (SecretException e) {
            throw new SuilException(
                    List.of(Problem.of(ProblemCode.SECRET_WRONG_KEY, null, String.valueOf(e.getMessage()))
                            .withHint(Messages.text("Identities.keysHint"))));
        }
    }

    /** Returns these keys together with the secrets that the program holds, and those of the environment. */
    public Identities with(List<SuppliedSecret> secrets, SecretVariables environment) {
        Identities more = new Identities(readers, unsupported, environment);
        secrets.forEach(secret -> more.supplied.put(secret.handle(), secret));
        return more;
    }

    boolean holds(SecretValue.Ciphertext handle) {
        return supplied.containsKey(handle);
    }

    public boolean isEmpty() {
        return readers.isEmpty();
    }

    /**
     * Decrypts a binary age file, completely or not at all. For the handle of another secret, it returns that value.
     *
     * @throws SecretException {@link Kind#NO_KEY}, {@link Kind#NO_VALUE}, {@link Kind#WRONG_KEY} or {@link Kind#MALFORMED}
     */
    public byte[] decrypt(byte[] ciphertext) {
        SecretValue.Ciphertext handle = new SecretValue.Ciphertext(ciphertext);
        SuppliedSecret held = supplied.get(handle);
        Optional<String> variable = EnvironmentSecret.name(handle);
        if (held != null) {
            return held.plain();
        } else if (variable.isPresent()) {
            return values.computeIfAbsent(variable.get(), variables::get).getBytes(StandardCharsets.UTF_8);
        }
        return opening(() -> {
            ByteArrayOutputStream plain = new ByteArrayOutputStream(ciphertext.length);
            try (ReadableByteChannel channel = new StandardDecryptingChannelFactory()
                    .newDecryptingChannel(Channels.newChannel(new ByteArrayInputStream(ciphertext)), readers)) {
                ByteBuffer buffer = ByteBuffer.allocate(Math.max(512, Math.min(ciphertext.length, 65_536)));
                while (channel.read(buffer) >= 0) {
                    plain.write(buffer.array(), 0, buffer.position());
                    buffer.clear();
                }
            }
            return plain.toByteArray();
        });
    }

    /**
     * Whether a key can decrypt a binary age file. This reads and authenticates the header, not the payload.
     *
     * @throws SecretException {@link Kind#MALFORMED} if it is not an age file or its header is damaged
     */
    public boolean opens(byte[] ciphertext) {
        if (isEmpty()) {
            return false;
        }
        try {
            opening(() -> {
                new StandardPayloadKeyReader()
                        .getPayloadKey(ByteBuffer.wrap(ciphertext), readers)
                        .destroy();
                return true;
            });
            return true;
        } catch (SecretException e) {
            if (e.kind() == Kind.WRONG_KEY) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public String toString() {
        return readers.size() + (readers.size() == 1 ? " key" : " keys");
    }

    private interface Opening<T> {
        T run() throws GeneralSecurityException, IOException;
    }

    private <T> T opening(Opening<T> opening) {
        if (isEmpty()) {
            throw new SecretException(Kind.NO_KEY, Messages.text("Identities.noKey"));
        }
        try {
            return opening.run();
        } catch (UnsupportedRecipientStanzaException e) {
            throw new SecretException(Kind.WRONG_KEY, noMatch());
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw new SecretException(Kind.MALFORMED, Messages.text("Identities.invalidSecret"));
        }
    }

    private static String wrong(String word, int position) {
        String lower = word.toLowerCase(Locale.ROOT);
        if (lower.startsWith("age1")) {
            return Messages.text("Identities.isPublicKey", position);
        } else if (lower.startsWith("age-secret-key-1")) {
            return Messages.text("Identities.invalidKey", position);
        }
        return Messages.text("Identities.notPrivateKey", position);
    }
}
