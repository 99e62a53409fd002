package dev.suil.resource;

import com.fasterxml.jackson.annotation.JsonValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Immutable bytes that are compared by value. They are in memory, or stay in a local file of any size. {@code toString}
 * does not show them, because they may be a secret.
 */
public final class Bytes {

    private static final int HEAD = 256;

    /** All bytes, or only the first ones of {@link #file}. */
    private final byte[] bytes;

    private final @Nullable DigestedFile file;

    /** The content of {@link #joining}, which leaves {@link #bytes} empty. */
    private final List<byte[]> more;

    /** Computed lazily and cached, because a resource is planned several times, and its content may be large. */
    private @Nullable String sha256;

    private Bytes(byte[] bytes) {
        this(bytes, List.of());
    }

    private Bytes(byte[] bytes, List<byte[]> more) {
        this.bytes = bytes;
        this.more = more;
        this.file = null;
    }

    private Bytes(DigestedFile file) {
        this.bytes = file.head;
        this.more = List.of();
        this.file = file;
        this.sha256 = file.sha256;
    }

    public static Bytes of(byte[] bytes) {
        return new Bytes(bytes.clone());
    }

    /** Encodes {@code text} as UTF-8. */
    public static Bytes of(String text) {
        return new Bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The current content of {@code file}. It is digested now, and read again at each use. */
    public static Bytes ofFile(Path file) throws IOException {
        return new Bytes(new DigestedFile(file, newDigest(), HEAD));
    }

    /**
     * The parts one after the other. Those in memory are not copied.
     *
     * @since 0.4.0
     */
    public static Bytes joining(List<Bytes> parts) {
        List<byte[]> arrays = new ArrayList<>();
        for (Bytes part : parts) {
            arrays.add(part.file == null ? part.bytes : part.toArray());
            arrays.addAll(part.more);
        }
        return new Bytes(new byte[0], arrays);
    }

    /** The bytes in memory. The caller must not change them. */
    private byte[] array() {
        if (more.isEmpty()) {
            return bytes;
        }
        ByteBuffer all = ByteBuffer.allocate(size());
        more.forEach(all::put);
        return all.array();
    }

    /** False if the bytes stay in a file. */
    public boolean isInMemory() {
        return file == null;
    }

    /**
     * Returns a copy of the bytes.
     *
     * @throws UncheckedIOException if they are in a file that has changed, or that is larger than a tenth of the heap
     */
    public byte[] toArray() {
        try {
            return file == null ? array().clone() : file.whole();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Reads the bytes. If they are in a file that has changed, the stream throws before it returns the last byte. */
    public InputStream open() throws IOException {
        return file == null ? new ByteArrayInputStream(array()) : file.open();
    }

    /** Returns a copy of the first 256 bytes, or of all if there are fewer. */
    public byte[] head() {
        return Arrays.copyOf(array(), Math.min(HEAD, size()));
    }

    /** The {@link #length}, but at most {@link Integer#MAX_VALUE}. */
    public int size() {
        return (int) Math.min(Integer.MAX_VALUE, length());
    }

    /** The number of bytes. */
    public long length() {
        long length = file == null ? bytes.length : file.length;
        for (int i = 0; i < more.size(); i++) {
            length += more.get(i).length;
        }
        return length;
    }

    /** The SHA-256 as 64 hex digits. */
    public String sha256() {
        String known = sha256;
        if (known == null) {
            known = HexFormat.of().formatHex(newDigest().digest(array()));
            sha256 = known;
        }
        return known;
    }

    private static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Bytes that
                && (file == null && that.file == null
                        ? Arrays.equals(array(), that.array())
                        : length() == that.length() && sha256().equals(that.sha256()));
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(head());
    }

    @JsonValue
    @Override
    public String toString() {
        return length() + " bytes";
    }
}
