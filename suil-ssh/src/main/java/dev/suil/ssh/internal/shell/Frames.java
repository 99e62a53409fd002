package dev.suil.ssh.internal.shell;

import dev.suil.internal.support.text.Messages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Splits a shell's response into frames and the output between them. A frame is a line that starts with the mark. The
 * newline before it belongs to the frame, so the output between frames is exactly what was printed. The length of a
 * frame and of the whole response is limited, because the host is not trusted.
 */
final class Frames {

    /** Long output lines are passed on in chunks of this size, to limit memory use. */
    private static final int PIECE = 1 << 16;

    /** The maximum frame size, in bytes. */
    private static final int FRAME = 4 << 10;

    /** The maximum response size, in bytes. */
    static final int ANSWER = 16 << 20;

    /** An answer needs several times its size while it is parsed. */
    private static final int HEAP_SHARE = 8;

    private final InputStream in;
    private final byte[] buffer = new byte[FRAME];
    private final byte[] mark;
    private long length;

    /** @param in must support {@code mark}, because what follows a frame stays in it */
    Frames(InputStream in, Mark mark) {
        this.in = in;
        this.mark = (mark.text() + " ").getBytes(StandardCharsets.US_ASCII);
    }

    /** Receives the output between two frames. */
    @FunctionalInterface
    interface Sink {
        void add(byte[] bytes, int length) throws IOException;
    }

    /**
     * Reads up to the next frame.
     *
     * @return the frame's text after the mark; empty at the end of the stream
     * @throws BadAnswerException if the frame or the answer is too long
     */
    Optional<String> next(Sink sink) throws IOException {
        return next(sink, 0);
    }

    /** @param free how many bytes up to that frame do not count, as far as the heap has room for them */
    Optional<String> next(Sink sink, int free) throws IOException {
        long allowance = Math.min(free, Runtime.getRuntime().maxMemory() / HEAP_SHARE);
        long limit = ANSWER + allowance;
        long before = length;
        Line line = new Line();
        boolean newline = false;
        boolean start = true;
        while (true) {
            in.mark(buffer.length);
            int read = in.read(buffer);
            if (read < 0) {
                if (newline || line.size() > 0) {
                    hand(line, newline, sink);
                }
                return Optional.empty();
            }
            for (int from = 0, next; from < read; from = next) {
                int end = from;
                while (end < read && buffer[end] != '\n') {
                    end++;
                }
                boolean complete = end < read;
                next = complete ? end + 1 : end;
                length += next - from;
                line.write(buffer, from, end - from);
                boolean frame = start && line.startsWith(mark);
                if (length > limit) {
                    throw allowance < free ? BadAnswerException.aboveHeap(limit) : BadAnswerException.larger(limit);
                } else if (frame && line.size() >= FRAME) {
                    throw new BadAnswerException(Messages.text("Frames.statusLineTooLong", FRAME >> 10));
                } else if (frame && complete) {
                    in.reset();
                    in.skipNBytes(next);
                    length = Math.max(before, length - allowance);
                    return Optional.of(line.text(mark.length));
                } else if (complete || line.size() >= PIECE) {
                    hand(line, newline, sink);
                    newline = complete;
                    start = complete;
                }
            }
        }
    }

    private static void hand(Line line, boolean newlineBefore, Sink sink) throws IOException {
        if (newlineBefore) {
            sink.add(new byte[] {'\n'}, 1);
        }
        sink.add(line.bytes(), line.size());
        line.reset();
    }

    /** A line buffer that exposes its bytes without copying them. */
    private static final class Line extends ByteArrayOutputStream {
        boolean startsWith(byte[] prefix) {
            return count >= prefix.length && Arrays.equals(buf, 0, prefix.length, prefix, 0, prefix.length);
        }

        byte[] bytes() {
            return buf;
        }

        String text(int from) {
            return new String(buf, from, count - from, StandardCharsets.UTF_8);
        }
    }
}
