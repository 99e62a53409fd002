package dev.suil.cli.render;

import dev.suil.ssh.internal.report.text.Wrapping;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** A stream for human-readable text. It word-wraps strings and passes bytes through unchanged. */
public final class WrappingStream extends PrintStream {
    private final IntSupplier columns;
    private volatile int width;

    /** @param columns called only if there is something to print, because asking the terminal takes time */
    public WrappingStream(PrintStream target, IntSupplier columns) {
        super(target, false, StandardCharsets.UTF_8);
        this.columns = columns;
    }

    @Override
    public void print(@Nullable String text) {
        if ("".equals(text)) {
            return;
        }
        if (width == 0) {
            width = columns.getAsInt();
        }
        super.print(Wrapping.indented(String.valueOf(text), width));
    }

    @Override
    public void println(@Nullable String text) {
        print(text + "\n");
    }
}
