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
import java.util.Iterator;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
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

    /** The arrays of {@link #joining} and {@link #computed}, which leave {@link #bytes} empty. */
    private final @Nullable List<Supplier<byte[]>> parts;

    /** The parts of {@link #streaming}, which leaves {@link #bytes} empty too. */
    private final @Nullable Streamed streamed;

    private final long length;

    private record Streamed(LongSupplier length, Iterable<Bytes> parts) {}

    /** Computed lazily and cached, because a resource is planned several times, and its content may be large. */
    private @Nullable String sha256;

    private Bytes(byte[] bytes) {
        this.bytes = bytes;
        this.length = bytes.length;
        this.parts = null;
        this.streamed = null;
        this.file = null;
    }

    private Bytes(long length, @Nullable List<Supplier<byte[]>> parts, @Nullable Streamed streamed) {
        this.bytes = new byte[0];
        this.length = length;
        this.parts = parts;
        this.streamed = streamed;
        this.file = null;
    }

    private Bytes(DigestedFile file) {
        this.bytes = file.head;
        this.length = file.length;
        this.parts = null;
        this.streamed = null;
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

    /** The parts one after the other. Those in memory are not copied. */
    public static Bytes joining(List<Bytes> parts) {
        List<Supplier<byte[]>> all = new ArrayList<>(parts.size());
        long length = 0;
        for (Bytes part : parts) {
            if (part.parts != null) {
                all.addAll(part.parts);
            } else {
                byte[] array = part.isInMemory() ? part.bytes : part.toArray();
                all.add(() -> array);
            }
            length += part.length();
        }
        return new Bytes(length, all, null);
    }

    /**
     * Bytes that are computed only when they are read, such as the input of an operation that a dry run never sends.
     *
     * @param content must return the same {@code length} bytes at each call
     */
    public static Bytes computed(int length, Supplier<Bytes> content) {
        return new Bytes(
                length,
                List.of(() -> {
                    Bytes result = content.get();
                    if (result.length() != length) {
                        throw new IllegalStateException("computed " + result + " instead of " + length);
                    }
                    return result.toArray();
                }),
                null);
    }

    /**
     * The parts one after the other, of any size. Each is opened only when {@link #open} reaches it.
     *
     * @param length is asked only when it is needed, which a dry run avoids
     * @param parts must give the same bytes of that length each time
     */
    public static Bytes streaming(LongSupplier length, Iterable<Bytes> parts) {
        return new Bytes(0, null, new Streamed(length, parts));
    }

    private List<byte[]> arrays() {
        return parts == null
                ? List.of(bytes)
                : parts.stream().map(Supplier::get).toList();
    }

    /** The bytes in memory. The caller must not change them. */
    private byte[] array() {
        if (streamed != null) {
            return toArray();
        } else if (parts == null) {
            return bytes;
        }
        ByteBuffer all = ByteBuffer.allocate(size());
        arrays().forEach(all::put);
        return all.array();
    }

    /** False if the bytes may stay in files. */
    public boolean isInMemory() {
        return file == null && streamed == null;
    }

    /**
     * Returns a copy of the bytes.
     *
     * @throws UncheckedIOException if they are in a file that has changed, or that is larger than a tenth of the heap
     */
    public byte[] toArray() {
        try {
            if (streamed != null) {
                try (InputStream in = open()) {
                    return in.readAllBytes();
                }
            }
            return file != null ? file.whole() : parts == null ? bytes.clone() : array();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Reads the bytes. If they are in a file that has changed, the stream throws before it returns the last byte. */
    public InputStream open() throws IOException {
        if (streamed != null) {
            return new JoinedStream(streamed.parts().iterator());
        }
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
        return streamed == null ? length : streamed.length().getAsLong();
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
        return this == other
                || (other instanceof Bytes that
                        && length() == that.length()
                        && (isInMemory() && that.isInMemory()
                                ? areSame(arrays(), that.arrays())
                                : sha256().equals(that.sha256())));
    }

    /** Compares equally many bytes without joining them, and skips the arrays that both sides share. */
    private static boolean areSame(List<byte[]> left, List<byte[]> right) {
        Iterator<byte[]> others = right.iterator();
        byte[] other = {};
        int at = 0;
        for (byte[] own : left) {
            for (int from = 0, count; from < own.length; from += count, at += count) {
                if (at == other.length) {
                    other = others.next();
                    at = 0;
                }
                count = Math.min(own.length - from, other.length - at);
                if ((own != other || from != at) && !Arrays.equals(own, from, from + count, other, at, at + count)) {
                    return false;
                }
            }
        }
        return true;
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
