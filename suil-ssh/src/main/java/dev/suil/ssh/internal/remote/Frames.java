package dev.suil.ssh.internal.remote;

import dev.suil.internal.support.text.Messages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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

    private final InputStream in;
    private final byte[] mark;
    private int length;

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
        Line line = new Line();
        boolean newline = false;
        boolean start = true;
        while (true) {
            int b = in.read();
            if (++length > ANSWER) {
                throw BadAnswerException.endless();
            }
            if (b >= 0 && b != '\n') {
                line.write(b);
                if (line.size() == FRAME && start && line.startsWith(mark)) {
                    throw new BadAnswerException(Messages.text("Frames.statusLineTooLong", FRAME >> 10));
                } else if (line.size() >= PIECE) {
                    hand(line, newline, sink);
                    newline = false;
                    start = false;
                }
                continue;
            }
            if (b >= 0 && start && line.startsWith(mark)) {
                return Optional.of(line.text(mark.length));
            }
            if (b < 0 && line.size() == 0 && !newline) {
                return Optional.empty();
            }
            hand(line, newline, sink);
            newline = b >= 0;
            start = true;
            if (b < 0) {
                return Optional.empty();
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
            if (count < prefix.length) {
                return false;
            }
            for (int i = 0; i < prefix.length; i++) {
                if (buf[i] != prefix[i]) {
                    return false;
                }
            }
            return true;
        }

        byte[] bytes() {
            return buf;
        }

        String text(int from) {
            return new String(buf, from, count - from, StandardCharsets.UTF_8);
        }
    }
}
