package dev.suil.internal.secret;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Removes secrets from strings before they are shown or recorded: every occurrence of a secret's plain text becomes
 * {@code ***}.
 *
 * <p>It finds the plain text itself, and its forms in base64 (also inside a longer base64 string), URLs, shells, JSON
 * and YAML. For a multiline secret, it also finds each line of at least four characters. Shorter lines, such as a brace
 * or {@code ---}, are in every output: replacing them all would hide the output and not the secret. For the same
 * reason, a secret of one to three characters is replaced only if there is no letter or digit next to it. An empty
 * string is not a secret.
 *
 * <p>It does not find a secret that was hashed, compressed, encrypted or encoded twice, or that is inside a longer
 * base64 string with line breaks. Immutable and thread-safe.
 */
public final class Redactor {

    /** The replacement for a secret. */
    public static final String MARK = "***";

    /** The shortest secret prefix to redact at the end of a truncated string. Shorter prefixes match by chance. */
    private static final int BEGUN = 8;

    /** A program that cuts a secret at a space or a {@code $} prints such a part. */
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]{5,}");

    private final Set<String> texts;
    private final SecretPatterns patterns;

    /** The same with the words of each secret; made when output is first searched. */
    private volatile @Nullable SecretPatterns withWords;

    private Redactor(Set<String> texts) {
        this.texts = texts;
        List<SecretPattern> all = new ArrayList<>();
        for (String text : texts) {
            Spellings.of(text, all);
        }
        this.patterns = new SecretPatterns(all);
    }

    /** Redacts each of {@code texts}. */
    public static Redactor of(Collection<String> texts) {
        return new Redactor(new LinkedHashSet<>(texts));
    }

    /** Redacts nothing. */
    public static Redactor none() {
        return of(List.of());
    }

    /** Returns {@code text} with secrets redacted. Overlapping secrets are replaced by a single mark. */
    public String redact(String text) {
        return texts.isEmpty() ? text : marked(text, patterns.find(text));
    }

    /**
     * Like {@link #redact}, for a string that may end in the middle of a secret, such as the output of a command that
     * was stopped. If it ends with the first eight or more characters of a secret, these are replaced too, and so
     * is each word of a secret that has at least five letters or digits.
     */
    public String redactCut(String text) {
        SecretPatterns all = withWords;
        if (all == null) {
            List<SecretPattern> known = new ArrayList<>();
            for (String secret : texts) {
                Spellings.of(secret, known);
                WORD.matcher(secret).results().forEach(word -> known.add(new SecretPattern(word.group(), 0, 0, true)));
            }
            all = new SecretPatterns(known);
            withWords = all;
        }
        return marked(text, all.findCut(text, BEGUN));
    }

    private static String marked(String text, List<int[]> found) {
        if (found.isEmpty()) {
            return text;
        }
        StringBuilder redacted = new StringBuilder(text.length());
        int at = 0;
        for (int[] range : found) {
            redacted.append(text, at, range[0]).append(MARK);
            at = range[1];
        }
        return redacted.append(text, at, text.length()).toString();
    }

    /** Shows how many strings are redacted, never the strings. */
    @Override
    public String toString() {
        return texts.size() + " redacted";
    }
}
