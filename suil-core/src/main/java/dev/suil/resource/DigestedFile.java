package dev.suil.resource;

import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.zip.CRC32C;

/**
 * The content that a local file had when it was digested. Each later read compares a CRC, which notices a change at a
 * fraction of the cost of another digest.
 */
final class DigestedFile {

    private static final int BUFFER = 1 << 16;

    /** Content that is read whole is copied several times, so it may fill only this fraction of the heap. */
    private static final int HEAP_SHARE = 10;

    private static final long LONGEST_ARRAY = Integer.MAX_VALUE - 8;

    final long length;
    final String sha256;
    final byte[] head;
    private final Path path;
    private final long crc;

    DigestedFile(Path path, MessageDigest digest, int headLength) throws IOException {
        this.path = path;
        BasicFileAttributes before = attributes();
        CRC32C sum = new CRC32C();
        byte[] buffer = new byte[(int) Math.min(BUFFER, before.size() + 1)];
        long count = 0;
        try (InputStream in = Files.newInputStream(path)) {
            int read = in.readNBytes(buffer, 0, buffer.length);
            head = Arrays.copyOf(buffer, Math.min(read, headLength));
            while (read > 0 && count <= before.size()) {
                digest.update(buffer, 0, read);
                sum.update(buffer, 0, read);
                count += read;
                read = in.readNBytes(buffer, 0, buffer.length);
            }
        }
        if (count != before.size() || !isAs(before)) {
            throw changed();
        }
        length = count;
        crc = sum.getValue();
        sha256 = HexFormat.of().formatHex(digest.digest());
    }

    byte[] whole() throws IOException {
        long limit = Math.min(LONGEST_ARRAY, Runtime.getRuntime().maxMemory() / HEAP_SHARE);
        if (length > limit) {
            throw failure(Messages.text(
                    "DigestedFile.tooLarge", Long.toString(((length - 1) >> 20) + 1), Long.toString(limit >> 20)));
        }
        byte[] all = new byte[(int) length];
        try (InputStream in = open()) {
            in.readNBytes(all, 0, all.length);
        }
        return all;
    }

    InputStream open() throws IOException {
        BasicFileAttributes now = attributes();
        if (now.size() != length) {
            throw changed();
        }
        return new Checked(Files.newInputStream(path), now);
    }

    private BasicFileAttributes attributes() throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class);
    }

    private boolean isAs(BasicFileAttributes before) throws IOException {
        BasicFileAttributes now = attributes();
        return now.size() == before.size() && now.lastModifiedTime().equals(before.lastModifiedTime());
    }

    private FileSystemException changed() {
        return failure(Messages.text("DigestedFile.changed"));
    }

    private FileSystemException failure(String reason) {
        return new FileSystemException(path.toString(), null, reason);
    }

    /** Throws instead of returning the last bytes if the file has changed, so wrong content is never complete. */
    private final class Checked extends InputStream {

        private final InputStream in;
        private final BasicFileAttributes opened;
        private final CRC32C sum = new CRC32C();
        private long left = length;

        Checked(InputStream in, BasicFileAttributes opened) {
            this.in = in;
            this.opened = opened;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int from, int most) throws IOException {
            Objects.checkFromIndexSize(from, most, into.length);
            if (most == 0 || left == 0) {
                return most == 0 ? 0 : -1;
            }
            int read = in.read(into, from, (int) Math.min(Math.min(most, BUFFER), left));
            if (read < 0) {
                throw changed();
            }
            sum.update(into, from, read);
            left -= read;
            if (left == 0 && (sum.getValue() != crc || !isAs(opened))) {
                throw changed();
            }
            return read;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
