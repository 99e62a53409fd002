package dev.suil.internal.workspace.secrets;

import dev.suil.data.KeyPath;
import dev.suil.data.Written;
import dev.suil.internal.secret.PlainSecrets;
import dev.suil.internal.secret.SopsFiles;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.internal.yaml.ReadSecrets;
import dev.suil.internal.yaml.SecretSpan;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A file as it was read, with its secrets. */
public final class SecretFile {

    private static final String BYTE_ORDER_MARK = TextFiles.BYTE_ORDER_MARK;
    private static final String NOT_A_SECRET = "# not a secret";

    private final String name;
    private final Path path;
    private final byte[] bytes;
    private final ReadSecrets read;

    private SecretFile(String name, Path path, byte[] bytes) {
        this.name = name;
        this.path = path;
        this.bytes = bytes;
        this.read = YamlReader.readSecrets(bytes, name);
    }

    /**
     * Reads a file.
     *
     * @param path the file's path; links are resolved now, so that later the file is written, and not a link to it
     * @param name the file's name in messages
     */
    public static SecretFile read(Path path, String name) throws IOException {
        Path real = path.toRealPath();
        return new SecretFile(name, real, Files.readAllBytes(real));
    }

    /** The file's name in messages. */
    public String name() {
        return name;
    }

    /** The file's path, with links resolved. */
    Path path() {
        return path;
    }

    /** The secrets, in file order. */
    public List<SecretSpan> spans() {
        return read.spans();
    }

    /** The secrets that are encrypted. */
    public List<SecretSpan.Encrypted> encrypted() {
        return spans().stream()
                .filter(SecretSpan.Encrypted.class::isInstance)
                .map(SecretSpan.Encrypted.class::cast)
                .toList();
    }

    /** The secrets that come from the environment. */
    public List<SecretSpan.Variable> variables() {
        return spans().stream()
                .filter(SecretSpan.Variable.class::isInstance)
                .map(SecretSpan.Variable.class::cast)
                .toList();
    }

    /** The file's problems. If there are any, {@link #spans} may be incomplete. */
    public List<Problem> problems() {
        return read.problems();
    }

    /** Warnings for strings that look like secrets and are not encrypted, unless a comment on their line denies it. */
    public List<Problem> plain() {
        @Nullable Written root = read.root();
        if (root == null || SopsFiles.metadata(root).isPresent()) {
            return List.of();
        }
        List<String> lines = read.text().lines().toList();
        return PlainSecrets.find(root).stream()
                .filter(warning -> !lines.get(
                                Objects.requireNonNull(warning.place()).line() - 1)
                        .contains(NOT_A_SECRET))
                .toList();
    }

    /** The value at {@code path}, without merge tags; a number is a position in a list. */
    public Optional<Written> find(KeyPath path) {
        @Nullable Written at = read.root();
        for (String segment : path.segments()) {
            at = at == null ? null : Contents.child(untagged(at), segment);
        }
        return Optional.ofNullable(at).map(SecretFile::untagged);
    }

    private static Written untagged(Written value) {
        return value instanceof Tagged tagged ? tagged.value() : value;
    }

    /** The file's text, without a byte order mark. */
    String text() {
        return read.text();
    }

    /** A secret as it is written, including its tag. */
    String text(SecretSpan span) {
        return read.text().substring(span.from(), span.to());
    }

    /** The file's text without a byte order mark, with the secrets replaced. */
    String with(Function<SecretSpan, String> replacement) {
        StringBuilder text = new StringBuilder(read.text().length());
        int at = 0;
        for (SecretSpan span : read.spans()) {
            text.append(read.text(), at, span.from()).append(replacement.apply(span));
            at = span.to();
        }
        return text.append(read.text(), at, read.text().length()).toString();
    }

    /** The bytes of {@code text} in the encoding of this file: with a byte order mark if the file has one. */
    byte[] encode(String text) {
        boolean marked =
                new String(bytes, 0, Math.min(3, bytes.length), StandardCharsets.UTF_8).equals(BYTE_ORDER_MARK);
        return ((marked ? BYTE_ORDER_MARK : "") + text).getBytes(StandardCharsets.UTF_8);
    }

    /** The file's bytes when it was read. */
    byte[] bytes() {
        return bytes.clone();
    }

    /** Whether the file had {@code content} when it was read. */
    boolean holds(byte[] content) {
        return Arrays.equals(bytes, content);
    }

    /** Whether the file was changed since it was read. */
    boolean hasChanged() throws IOException {
        return !Arrays.equals(bytes, Files.readAllBytes(path));
    }

    @Override
    public String toString() {
        return name;
    }
}
