package dev.suil.ssh.internal.records;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The folders of past runs under {@code .runs/}. */
public final class RunFolders {

    /** How far the clock of another machine may be ahead. */
    private static final Duration AHEAD = Duration.ofMinutes(5);

    private RunFolders() {}

    /**
     * Returns the folders, newest first, or an empty list if {@code .runs/} is missing or unreadable. Runs dated in the
     * future by a wrong clock come last. Otherwise they could count as the newest for years.
     */
    public static List<Path> newestFirst(Path workspace) {
        String now = RunFolder.name(Instant.now().plus(AHEAD));
        Path runs = RunFolder.runs(workspace);
        if (!Files.isDirectory(runs)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(runs)) {
            return folders.filter(folder -> !folder.getFileName().toString().startsWith("."))
                    .filter(Files::isDirectory)
                    .sorted(Comparator.comparing((Path folder) -> order(folder).compareTo(now) <= 0)
                            .thenComparing(RunFolders::order)
                            .reversed())
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** The sort key: the time, and then the suffix as a number, so that {@code -10} comes after {@code -9}. */
    private static String order(Path folder) {
        String name = folder.getFileName().toString();
        int dash = name.indexOf('-');
        String suffix = dash < 0 ? "1" : name.substring(dash + 1);
        return (dash < 0 ? name : name.substring(0, dash)) + "-" + "0".repeat(Math.max(0, 20 - suffix.length()))
                + suffix;
    }
}
