package dev.suil.internal.workspace.secrets;

import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.Redactor;
import dev.suil.internal.secret.SecretException;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.support.text.Utf8;
import dev.suil.internal.yaml.ReadSecrets;
import dev.suil.internal.yaml.SecretSpan;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A file decrypted for editing. Each secret is written as {@code !SECRET} and a YAML string. After editing, changed
 * secrets are encrypted again. A secret with the same text keeps its ciphertext, even if it was moved. A secret that no
 * key can decrypt, or that is not text, stays encrypted in the editor too. This object contains plaintext
 * values, so discard it soon.
 */
public final class EditedSecrets {

    private static final String TAG = "!SECRET ";

    private final SecretFile file;
    private final List<Opened> opened;
    private final String plain;

    /** A secret in the original file. */
    private record Opened(
            SecretSpan.Encrypted span,
            String written,
            @Nullable String text) {
        @Override
        public String toString() {
            return "secret at " + span.place();
        }
    }

    /**
     * The result of encrypting the edited text.
     *
     * @param bytes the new content of the file
     * @param encrypted how many secrets are new or changed
     * @param kept how many secrets did not change
     */
    public record Encrypted(byte[] bytes, int encrypted, int kept) {
        @Override
        public String toString() {
            return encrypted + " encrypted, " + kept + " kept";
        }
    }

    private EditedSecrets(SecretFile file, List<Opened> opened, String plain) {
        this.file = file;
        this.opened = opened;
        this.plain = plain;
    }

    /**
     * Decrypts the secrets in a file.
     *
     * @throws SuilException if the file is invalid
     */
    public static EditedSecrets open(SecretFile file, Identities identities) {
        SuilException.throwIfAny(file.problems());
        List<Opened> opened = new ArrayList<>();
        for (SecretSpan.Encrypted span : file.encrypted()) {
            // An anchor after the tag cannot follow '!SECRET' and a string, so this secret stays encrypted.
            boolean anchored = !span.afterTag().isEmpty();
            opened.add(new Opened(span, file.text(span), anchored ? null : text(span, identities)));
        }
        String plain = plain(file, opened, true);
        return new EditedSecrets(file, opened, isFaithful(file, plain, opened) ? plain : plain(file, opened, false));
    }

    private static @Nullable String text(SecretSpan.Encrypted span, Identities identities) {
        try {
            return Utf8.text(identities.decrypt(SecretValue.ciphertext(span.secret())))
                    .orElse(null);
        } catch (SecretException e) {
            return null;
        }
    }

    private static String plain(SecretFile file, List<Opened> opened, boolean blocks) {
        Map<SecretSpan, Opened> bySpan = new HashMap<>();
        opened.forEach(secret -> bySpan.put(secret.span, secret));
        String lineEnd = file.text().contains("\r\n") ? "\r\n" : "\n";
        return file.with(span -> {
            @Nullable Opened secret = bySpan.get(span);
            @Nullable String text = secret == null ? null : secret.text;
            if (text == null) {
                return file.text(span);
            }
            @Nullable
            String block = blocks && hasLineToItself(file.text(), span)
                    ? PlainText.block(text, indent(file.text(), span.from()), lineEnd)
                    : null;
            return TAG + (block != null ? block : PlainText.quoted(text));
        });
    }

    /** Whether a block scalar can replace {@code span}. The span must be outside brackets and last on its line. */
    private static boolean hasLineToItself(String text, SecretSpan span) {
        int end = span.to();
        while (end < text.length() && (text.charAt(end) == ' ' || text.charAt(end) == '\t')) {
            end++;
        }
        return span instanceof SecretSpan.Encrypted encrypted
                && !encrypted.inFlow()
                && (end == text.length() || text.charAt(end) == '\n' || text.charAt(end) == '\r');
    }

    /** The block indentation: two columns past the first key or value on the line. */
    private static int indent(String text, int at) {
        int start = Math.max(text.lastIndexOf('\n', at - 1), text.lastIndexOf('\r', at - 1)) + 1;
        int column = start;
        while (column < at && (text.charAt(column) == ' ' || text.startsWith("- ", column))) {
            column++;
        }
        return column - start + 2;
    }

    /** Whether every secret would be read back unchanged. For example, a comment may have become a line of a block. */
    private static boolean isFaithful(SecretFile file, String plain, List<Opened> opened) {
        ReadSecrets read = YamlReader.readSecrets(plain.getBytes(StandardCharsets.UTF_8), file.name());
        Map<SecretSpan, Opened> bySpan = new HashMap<>();
        opened.forEach(secret -> bySpan.put(secret.span, secret));
        List<String> expected = file.spans().stream()
                .map(span ->
                        Optional.ofNullable(bySpan.get(span)).map(Opened::text).orElseGet(() -> text(span)))
                .toList();
        return read.problems().isEmpty()
                && read.spans().stream().map(EditedSecrets::text).toList().equals(expected);
    }

    /** Returns a secret's text, or its path if it stays encrypted. The path is enough to compare two files. */
    private static String text(SecretSpan span) {
        return span instanceof SecretSpan.Plain plainSpan ? plainSpan.text() : String.valueOf(span.path());
    }

    /** The file's text with its secrets in plain text, without a byte order mark. */
    public String text() {
        return plain;
    }

    /** How many secrets stay encrypted in the text. */
    public int hidden() {
        return (int) opened.stream().filter(secret -> secret.text == null).count();
    }

    /**
     * Encrypts the values that are marked as secrets in {@code edited}.
     *
     * @param preferred the syntax of new secrets, unless the file has one in valid YAML already
     * @throws SuilException if the edited text is invalid; locations refer to {@code edited}
     */
    public Encrypted encrypt(String edited, Recipients recipients, SecretSyntax preferred) {
        boolean valid = opened.stream().anyMatch(secret -> secret.span.syntax() == SecretSyntax.YAML);
        SecretSyntax syntax = valid ? SecretSyntax.YAML : preferred;
        ReadSecrets read = YamlReader.readSecrets(edited.getBytes(StandardCharsets.UTF_8), file.name());
        if (!read.problems().isEmpty()) {
            throw new SuilException(redacted(read.problems()));
        }
        Map<SecretSpan.Plain, Opened> same = unchanged(read.spans());
        StringBuilder text = new StringBuilder(edited.length());
        int at = 0;
        int encrypted = 0;
        int kept = 0;
        for (SecretSpan span : read.spans()) {
            text.append(read.text(), at, span.from());
            @Nullable Opened before = span instanceof SecretSpan.Plain plainSpan ? same.get(plainSpan) : null;
            if (before != null) {
                text.append(before.written);
                kept++;
            } else if (span instanceof SecretSpan.Plain plainSpan) {
                byte[] bytes = plainSpan.text().getBytes(StandardCharsets.UTF_8);
                text.append(syntax.write(Age.encrypt(bytes, recipients)));
                encrypted++;
            } else {
                text.append(read.text(), span.from(), span.to());
                kept += span instanceof SecretSpan.Encrypted ? 1 : 0;
            }
            at = span.to();
        }
        text.append(read.text(), at, read.text().length());
        return new Encrypted(file.encode(text.toString()), encrypted, kept);
    }

    /** Maps each unchanged secret to its original, preferring one at the same path over one elsewhere in the file. */
    private Map<SecretSpan.Plain, Opened> unchanged(List<SecretSpan> spans) {
        List<Opened> left = new ArrayList<>(opened);
        Map<SecretSpan.Plain, Opened> same = new HashMap<>();
        for (boolean samePath : new boolean[] {true, false}) {
            for (SecretSpan span : spans) {
                if (span instanceof SecretSpan.Plain plainSpan && !same.containsKey(plainSpan)) {
                    @Nullable Opened before = find(left, plainSpan.text(), samePath ? plainSpan.path() : null);
                    if (before != null) {
                        same.put(plainSpan, before);
                        left.remove(before);
                    }
                }
            }
        }
        return same;
    }

    private static @Nullable Opened find(List<Opened> secrets, String text, @Nullable KeyPath path) {
        for (Opened secret : secrets) {
            if (text.equals(secret.text) && (path == null || path.equals(secret.span.path()))) {
                return secret;
            }
        }
        return null;
    }

    /** Redacts the problems, because their messages quote invalid YAML that may contain a secret. */
    private List<Problem> redacted(List<Problem> problems) {
        Redactor redactor = Redactor.of(opened.stream()
                .flatMap(secret -> Stream.ofNullable(secret.text))
                .toList());
        return problems.stream()
                .map(problem -> problem.withMessage(redactor.redact(problem.message()))
                        .withHint(problem.hint() == null ? null : redactor.redact(problem.hint())))
                .toList();
    }

    /** Whether the file already has the content of {@code result}. */
    public boolean isUnchanged(Encrypted result) {
        return file.holds(result.bytes());
    }

    /**
     * Replaces the file with a result.
     *
     * @throws IOException if the file cannot be written, or if another process changed it; the file is then left
     *     unchanged
     */
    public void write(Encrypted result) throws IOException {
        Replacements.put(List.of(file), List.of(result.bytes()));
    }

    /** Omits the text, because it contains secrets. */
    @Override
    public String toString() {
        return file.name() + ": " + opened.size() + " secrets";
    }
}
