package dev.suil.internal.secret;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.secret.SecretException.Kind;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The recipients of a secret: age public keys ({@code age1...}). Each recipient can decrypt the secret alone. */
public final class Recipients {

    /** The file with the recipients of a workspace, one per line, in the format of {@code age -R}. */
    public static final String FILE = "data/recipients.txt";

    private static final int X25519_LENGTH = 62;

    private final List<String> texts;
    private final List<RecipientStanzaWriter> writers;

    private Recipients(List<String> texts, List<RecipientStanzaWriter> writers) {
        this.texts = List.copyOf(texts);
        this.writers = List.copyOf(writers);
    }

    /**
     * Reads recipients that are separated by spaces, commas or line endings.
     *
     * @throws SecretException {@link Kind#BAD_RECIPIENT} if there is none or one is invalid
     */
    public static Recipients parse(String text) {
        List<RecipientStanzaWriter> writers = new ArrayList<>();
        List<String> words = List.copyOf(new LinkedHashSet<>(words(text)));
        for (int i = 0; i < words.size(); i++) {
            writers.add(writer(words.get(i), Messages.text("Recipients.numbered", i + 1)));
        }
        if (writers.isEmpty()) {
            throw new SecretException(Kind.BAD_RECIPIENT, Messages.text("Recipients.noRecipient"));
        }
        return new Recipients(words, writers);
    }

    /**
     * Reads the recipients of a workspace.
     *
     * @return empty if the file does not exist or has no recipient
     * @throws SuilException with a problem for each line that is not a recipient
     */
    public static Optional<Recipients> ofWorkspace(Path workspace) {
        List<String> lines;
        try {
            lines = TextFiles.read(workspace.resolve(FILE)).lines().toList();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (TextFiles.NotUtf8Exception e) {
            throw new SuilException(List.of(
                    Problem.of(ProblemCode.WORKSPACE_UNREADABLE, Origin.file(FILE), String.valueOf(e.getMessage()))));
        } catch (IOException e) {
            throw new SuilException(List.of(Problem.of(
                            ProblemCode.WORKSPACE_UNREADABLE, Origin.file(FILE), Messages.text("Recipients.unreadable"))
                    .withHint(Messages.text("Recipients.unreadableHint"))));
        }
        List<String> words = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            Origin place = new Origin(FILE, i + 1, 1);
            for (String word : words(lines.get(i))) {
                try {
                    writer(word, "this");
                    words.add(word);
                } catch (SecretException e) {
                    problems.add(Problem.of(ProblemCode.SECRET_BAD_RECIPIENT, place, String.valueOf(e.getMessage())));
                    break; // one problem per line: an SSH key has several words
                }
            }
        }
        SuilException.throwIfAny(problems);
        return words.isEmpty() ? Optional.empty() : Optional.of(parse(String.join(" ", words)));
    }

    /** Like {@link #parse}, but empty for an empty list. */
    public static Optional<Recipients> ofKeys(List<String> keys) {
        return keys.isEmpty() ? Optional.empty() : Optional.of(parse(String.join("\n", keys)));
    }

    private static RecipientStanzaWriter writer(String word, String subject) {
        try {
            return X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(word);
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new SecretException(Kind.BAD_RECIPIENT, wrong(word, subject));
        }
    }

    /** Returns these recipients combined with {@code others}. */
    public Recipients and(Recipients others) {
        return parse(this + " " + others);
    }

    public List<String> keys() {
        return texts;
    }

    public int count() {
        return texts.size();
    }

    List<RecipientStanzaWriter> writers() {
        return writers;
    }

    /** The recipients, separated by spaces. */
    @Override
    public String toString() {
        return String.join(" ", texts);
    }

    /** The message for an invalid recipient. Omits the input if it could be a private key pasted by mistake. */
    private static String wrong(String word, String subject) {
        String lower = word.toLowerCase(Locale.ROOT);
        if (lower.startsWith("age-secret-key-") || lower.startsWith("age-plugin-")) {
            return Messages.text("Recipients.isPrivateKey", subject);
        } else if (lower.startsWith("age1pq1")) {
            return Messages.text("Recipients.postQuantum", subject);
        } else if (lower.matches("age1[a-z][a-z0-9.+_-]*1[a-z0-9]{6,}") && lower.length() != X25519_LENGTH) {
            // a plugin puts its name before a second 1, which the data of a key never contains
            return Messages.text("Recipients.plugin", subject);
        } else if (lower.matches("(sk-)?(ssh|ecdsa)-.*")) {
            return Messages.text("Recipients.ssh", subject);
        } else if (lower.startsWith("age1")) {
            return Messages.text("Recipients.invalidKey", word);
        }
        return Messages.text("Recipients.notPublicKey", subject);
    }

    /** Splits {@code text} at whitespace and commas, ignoring comments from {@code #} to the end of the line. */
    static List<String> words(String text) {
        List<String> words = new ArrayList<>();
        text.lines().forEach(line -> {
            int comment = line.indexOf('#');
            String keys = TextFiles.withoutMark(comment < 0 ? line : line.substring(0, comment));
            for (String word : keys.split("[\\s,]+")) {
                if (!word.isEmpty()) {
                    words.add(word);
                }
            }
        });
        return words;
    }
}
