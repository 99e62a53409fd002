package dev.suil.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/** A terminal in tmux that runs {@code suil}. Tests send keys to it and read its screen. */
final class Screen implements AutoCloseable {

    /** An apply waits for the disk, which other tests can keep busy for most of a minute. */
    private static final long PATIENCE_SECONDS = 180;

    private final Path folder;
    private final Path socket;

    private String seen = "";

    private Screen(Path folder) {
        this.folder = folder;
        this.socket = folder.resolve("tmux");
    }

    /**
     * Starts suil in {@code workspace}.
     *
     * @param folder for the terminal's files, which go into a new folder under it
     * @param term the terminal type
     */
    static Screen start(Path folder, int columns, int rows, String term, Path workspace, String... arguments)
            throws IOException {
        return start(folder, columns, rows, term, Map.of(), workspace, arguments);
    }

    /** Starts suil with additional environment variables. */
    static Screen start(
            Path folder,
            int columns,
            int rows,
            String term,
            Map<String, String> settings,
            Path workspace,
            String... arguments)
            throws IOException {
        Path own = Files.createTempDirectory(folder, "screen");
        Screen screen = new Screen(own);
        List<String> words = new ArrayList<>(List.of(
                "env",
                "-i",
                "PATH=" + System.getenv("PATH"),
                "HOME=" + own,
                "LC_ALL=C.UTF-8",
                "TERM=" + term,
                "SUIL_PAGER=cat"));
        settings.forEach((name, value) -> words.add(name + "=" + value));
        words.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dsuil.terminal=true",
                "-Dsuil.terminal.err=true",
                "-Dsuil.terminal.in=true",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.suil.cli.Main"));
        words.addAll(List.of(arguments));
        StringBuilder script = new StringBuilder("cd '" + workspace + "'\ntrap : INT\n");
        words.forEach(word -> script.append('\'').append(word).append("' "));
        script.append("\necho \"(exit $?)\"\nexec sleep 600\n");
        Path file = Files.writeString(own.resolve("start.sh"), script);
        screen.tmux("-f", "/dev/null", "new-session", "-d", "-x", columns + "", "-y", rows + "", "sh '" + file + "'");
        return screen;
    }

    /** Waits until {@code text} is on the screen. */
    Screen showing(String text) {
        return showing(Pattern.compile(text, Pattern.LITERAL));
    }

    Screen showing(Pattern text) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        seen = text();
        while (!text.matcher(seen).find()) {
            assertThat(System.nanoTime())
                    .as("time until '%s'; the screen: %s", text, seen)
                    .isLessThan(end);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            seen = text();
        }
        return this;
    }

    /** Sends keys. Each is a string, or a tmux key name, such as {@code Enter}. */
    Screen send(String... keys) {
        for (String key : keys) {
            tmux("send-keys", key);
        }
        return this;
    }

    /** The screen when the last expected text appeared. */
    String seen() {
        return seen;
    }

    /** All text that was shown, including lines that scrolled off the screen. Lines have no trailing spaces. */
    String text() {
        return tmux("capture-pane", "-p", "-J", "-S", "-")
                        .replaceAll(" +\n", "\n")
                        .stripTrailing() + "\n";
    }

    int columns() {
        return Integer.parseInt(tmux("display-message", "-p", "#{pane_width}").strip());
    }

    /** Saves the text in {@code target/screens}, and fails if the terminal had to break a line at its edge. */
    void check(String name) throws IOException {
        int columns = columns();
        Path saved = Files.createDirectories(Path.of("target/screens"));
        Files.writeString(saved.resolve(name + "-" + columns + ".txt"), seen);
        assertThat(seen.lines()).allMatch(line -> line.length() <= columns, "fits " + columns + " columns");
    }

    /** All text with its colours, as escape sequences. */
    String coloured() {
        return tmux("capture-pane", "-p", "-e", "-S", "-");
    }

    @Override
    public void close() {
        tmux("kill-server");
    }

    private String tmux(String... arguments) {
        try {
            List<String> command = new ArrayList<>(List.of("tmux", "-u", "-S", socket.toString()));
            command.addAll(List.of(arguments));
            Process process = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
            return output;
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
