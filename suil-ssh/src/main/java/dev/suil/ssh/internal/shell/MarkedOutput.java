package dev.suil.ssh.internal.shell;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Separates the bytes of a command from the lines that {@code tell} of {@code exec.sh} puts among them. Unlike
 * {@link Frames}, it has no limit, and holds back only what may be the start of the mark.
 */
final class MarkedOutput {
    private static final int LONGEST_LINE = 64;

    private final byte[] mark;
    private final OutputStream target;
    private final Consumer<String> lines;
    private final StringBuilder line = new StringBuilder();
    private int matched;
    private boolean open;

    /** @param target gets the bytes between the lines {@code begin} and {@code ended} */
    MarkedOutput(Mark mark, OutputStream target, Consumer<String> lines) {
        this.mark = ("\1" + mark.text() + " ").getBytes(StandardCharsets.US_ASCII);
        this.target = target;
        this.lines = lines;
    }

    void add(byte[] bytes, int length) throws IOException {
        int from = 0;
        for (int i = 0; i < length; i++) {
            if (matched == mark.length) {
                addToLine(bytes[i]);
                from = i + 1;
                continue;
            } else if (matched > 0 && bytes[i] != mark[matched]) {
                pass(mark, 0, matched);
                matched = 0;
            }
            if (bytes[i] == mark[matched] && (matched > 0 || i + 1 == length || bytes[i + 1] == mark[1])) {
                pass(bytes, from, i);
                from = i + 1;
                matched++;
            }
        }
        pass(bytes, from, length);
    }

    private void addToLine(byte next) {
        if (next != '\n' && line.length() < LONGEST_LINE) {
            line.append((char) next);
            return;
        }
        String text = line.toString();
        line.setLength(0);
        matched = 0;
        open = !text.startsWith("ended");
        lines.accept(text);
    }

    private void pass(byte[] bytes, int from, int to) throws IOException {
        if (open && from < to) {
            target.write(bytes, from, to - from);
            target.flush();
        }
    }
}
