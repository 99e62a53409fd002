package dev.suil.cli.process;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The terminal that this process was started from. The program {@code stty} reads and changes its settings. */
public final class Terminal {

    private static final File DEVICE = new File("/dev/tty");
    private static final int MOST = 10_000;

    /** The number of rows and columns. */
    public record Size(int rows, int columns) {}

    /** The current size of the terminal. It is updated until this object is closed. */
    public static final class CurrentSize implements Supplier<Size>, AutoCloseable {

        private final Runnable restore;
        private volatile Size size;

        /** @param env the environment; its LINES and COLUMNS override the terminal's size */
        public CurrentSize(Map<String, String> env) {
            size = Terminal.size(env);
            restore = SignalHandling.handle("WINCH", () -> size = Terminal.size(env));
        }

        @Override
        public Size get() {
            return size;
        }

        @Override
        public void close() {
            restore.run();
        }
    }

    private Terminal() {}

    /** The terminal's size: LINES and COLUMNS, else the size that the terminal reports, else 24 rows and 80 columns. */
    public static Size size(Map<String, String> env) {
        int rows = number(env.getOrDefault("LINES", ""));
        int columns = number(env.getOrDefault("COLUMNS", ""));
        if (rows == 0 || columns == 0) {
            String[] output = stty("size").orElse("").split(" ");
            rows = rows > 0 || output.length != 2 ? rows : number(output[0]);
            columns = columns > 0 || output.length != 2 ? columns : number(output[1]);
        }
        return new Size(rows == 0 ? 24 : rows, columns == 0 ? 80 : columns);
    }

    /** Runs {@code stty} and returns its output; empty if it fails, or if there is no terminal or no stty. */
    public static Optional<String> stty(String... arguments) {
        List<String> command = new ArrayList<>(List.of("stty"));
        command.addAll(List.of(arguments));
        try {
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectInput(DEVICE).redirectError(ProcessBuilder.Redirect.DISCARD);
            builder.environment().keySet().retainAll(Set.of("PATH")); // the rest may hold secrets
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return process.waitFor() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Parses a number of rows or columns; 0 if it is not valid. */
    private static int number(String text) {
        return text.matches("[1-9][0-9]{0,4}") ? Math.min(MOST, Integer.parseInt(text)) : 0;
    }
}
