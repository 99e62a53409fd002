package dev.suil.cli.render;

import dev.suil.ssh.internal.report.text.Wrapping;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The last lines of a terminal, which show what is currently running and are repainted often. All other output goes
 * above them. One lock protects everything.
 */
final class LiveLines implements AutoCloseable {

    private static final long PAUSE_MILLIS = 200;

    private final PrintStream terminal;
    private final Supplier<List<String>> lines;
    private final IntSupplier columns;
    private final Thread painter;
    private List<String> painted = List.of();
    private boolean closed;

    /**
     * Creates the lines. {@link #start} begins to repaint them.
     *
     * @param lines called while holding this object's lock; no line may be wider than the terminal
     * @param columns the current width of the terminal
     */
    LiveLines(PrintStream terminal, Supplier<List<String>> lines, IntSupplier columns) {
        this.terminal = terminal;
        this.lines = lines;
        this.columns = columns;
        this.painter = new Thread(this::paintOn, "suil-live-lines");
        this.painter.setDaemon(true);
    }

    void start() {
        painter.start();
    }

    /** Runs {@code print}, which may write whole lines to the terminal. */
    synchronized void above(Runnable print) {
        erase();
        print.run();
        paint();
    }

    /** Removes the lines. */
    @Override
    public synchronized void close() {
        erase();
        terminal.flush();
        closed = true;
        notifyAll();
    }

    private synchronized void paintOn() {
        try {
            while (!closed) {
                wait(PAUSE_MILLIS);
                if (!closed && !lines.get().equals(painted)) {
                    erase();
                    paint();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // this never happens, and nothing would be lost
        }
    }

    private void paint() {
        if (closed) {
            return;
        }
        painted = List.copyOf(lines.get());
        // Write bytes, so that the stream does not wrap the lines. erase() must know the number of rows.
        painted.forEach(line -> terminal.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8)));
        terminal.flush();
    }

    private void erase() {
        if (!painted.isEmpty()) {
            terminal.print("\u001B[" + painted.stream().mapToInt(this::rows).sum() + "A\u001B[J");
            terminal.flush();
            painted = List.of();
        }
    }

    /** The number of rows that a line now occupies. If the terminal was narrowed, it may have wrapped the line. */
    private int rows(String line) {
        int width = Wrapping.width(line);
        return Math.max(1, (width + columns.getAsInt() - 1) / columns.getAsInt());
    }
}
