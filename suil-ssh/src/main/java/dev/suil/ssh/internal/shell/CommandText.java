package dev.suil.ssh.internal.shell;

import dev.suil.internal.support.text.Messages;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The output of a command as text: keeps its end, and passes on whole lines, so that no secret is split. Thread-safe. */
public final class CommandText extends OutputStream {
    /** The length of the end, and of the longest line. */
    private static final int LIMIT = 1 << 20;

    private final Tail tail = new Tail(LIMIT);
    private final @Nullable Consumer<String> lines;
    private final ByteArrayOutputStream waiting = new ByteArrayOutputStream();
    private boolean skipping;
    private boolean skipped;

    /** @param lines gets one or more lines at a time; null to keep only the end */
    public CommandText(@Nullable Consumer<String> lines) {
        this.lines = lines;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        tail.add(bytes, offset, length);
        if (lines == null) {
            return;
        }
        int from = offset;
        int end = offset + length;
        while (skipping && from < end) {
            skipping = bytes[from++] != '\n';
        }
        int whole = end;
        while (whole > from && bytes[whole - 1] != '\n') {
            whole--;
        }
        if (whole > from) {
            waiting.write(bytes, from, whole - from);
            passOn();
        }
        waiting.write(bytes, whole, end - whole);
        if (waiting.size() > LIMIT) {
            waiting.reset();
            skipping = true;
            skipped = true;
        }
    }

    private void passOn() {
        if (lines != null && waiting.size() > 0) {
            lines.accept(waiting.toString(StandardCharsets.UTF_8));
            waiting.reset();
        }
    }

    public String end() {
        return tail.text();
    }

    /** Says what the caller does not get; empty if it gets all. */
    public synchronized Optional<String> loss() {
        return skipped
                ? Optional.of(Messages.text("CommandText.longLine"))
                : lines == null && tail.isCut() ? Optional.of(Messages.text("CommandText.cut")) : Optional.empty();
    }

    /** Passes on a last line that has no line break. */
    @Override
    public synchronized void close() {
        passOn();
    }
}
