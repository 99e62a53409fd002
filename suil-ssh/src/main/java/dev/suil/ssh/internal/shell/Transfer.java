package dev.suil.ssh.internal.shell;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Sends the large input of one operation to {@code feed} of {@code feed.sh}, in pieces that the host asks for. Each
 * answer is a line with the mark: a length, after which that many bytes follow, or {@code end}, or {@code stop}. A
 * piece takes about a second, so the host sees progress on a slow network too.
 */
public final class Transfer implements AutoCloseable {

    private static final int BUFFER = 1 << 16;
    private static final int LONGEST_PIECE = 32 << 20;
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    /** Receives the progress of a transfer, at most once a second and at its end. */
    @FunctionalInterface
    public interface Progress {
        void sent(long bytes, long total);
    }

    private final Bytes content;
    private final Mark mark;
    private final Progress progress;
    private final byte[] buffer = new byte[BUFFER];
    private @Nullable InputStream in;
    private @Nullable String failure;
    private long sent;
    private long piece = BUFFER;
    private long asked;
    private long reported;

    Transfer(Bytes content, Mark mark, Progress progress) {
        this.content = content;
        this.mark = mark;
        this.progress = progress;
    }

    /**
     * Answers a request of the host.
     *
     * @param wanted false if the operation reads no more
     * @param moved called whenever some bytes were sent
     * @throws IOException if the connection is lost
     */
    void answer(boolean wanted, OutputStream out, Runnable moved) throws IOException {
        pace();
        long left = content.length() - sent;
        // The last byte is a piece of its own, and is read first. So the host never has all of a file that changed.
        long length = left == 1 ? 1 : Math.min(piece, left - 1);
        int ready = wanted && left > 0 ? read(length) : 0;
        if (failure != null || ready == 0) {
            line(failure == null ? "end" : "stop", out);
            return;
        }
        line(Long.toString(length), out);
        for (long rest = length; rest > 0; ready = read(rest)) {
            out.write(buffer, 0, ready);
            rest -= ready;
            sent += ready;
            moved.run();
        }
        out.flush();
    }

    /** Adapts the length of a piece to the time that the last one took, and reports the progress. */
    private void pace() {
        long now = System.nanoTime();
        if (sent == 0) {
            reported = now;
        } else {
            long perSecond = piece * SECOND / Math.max(1, now - asked);
            piece = Math.max(BUFFER, Math.min(LONGEST_PIECE, Math.min(perSecond, 4 * piece)));
        }
        asked = now;
        long left = content.length() - sent;
        if (failure == null && (left == 0 || (left > 1 && now - reported >= SECOND))) {
            reported = now;
            progress.sent(sent, content.length());
        }
    }

    /** Fills the buffer with at most {@code most} bytes. After a failure, zeros complete the announced piece. */
    private int read(long most) {
        int length = (int) Math.min(BUFFER, most);
        if (failure == null) {
            try {
                if (in == null) {
                    in = content.open();
                }
                in.readNBytes(buffer, 0, length);
            } catch (IOException e) {
                failure = reason(e);
                Arrays.fill(buffer, (byte) 0);
            }
        }
        return length;
    }

    private void line(String word, OutputStream out) throws IOException {
        out.write((mark.text() + " " + word + "\n").getBytes(StandardCharsets.US_ASCII));
        out.flush();
    }

    /** Why the content could not be read; null if it could. */
    @Nullable
    String failure() {
        return failure;
    }

    static String reason(IOException cause) {
        return cause instanceof NoSuchFileException
                ? Messages.text("Transfer.deleted", cause.getMessage())
                : Messages.text("Transfer.cannotSend", cause.getMessage());
    }

    @Override
    public void close() {
        try {
            if (in != null) {
                in.close();
            }
        } catch (IOException e) {
            // The file was only read, so nothing is lost.
        }
    }
}
