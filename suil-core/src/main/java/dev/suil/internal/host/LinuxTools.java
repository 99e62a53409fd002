package dev.suil.internal.host;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Whether this machine can be a host itself. Any machine with Java can manage other hosts. */
public final class LinuxTools {

    /** The folders that a host's scripts add to the search path. */
    private static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private LinuxTools() {}

    /** Whether the scripts that read a host can run. They need {@code /proc} and Linux's {@code stat}. */
    public static boolean canRead() {
        return "Linux".equals(System.getProperty("os.name")) && Files.isDirectory(Path.of("/proc/self"));
    }

    /** Whether an apply can run. It also needs {@code flock}. */
    public static boolean canApply() {
        return canRead()
                && Stream.of((System.getenv().getOrDefault("PATH", "") + ":" + SYSTEM_PATH).split(":"))
                        .map(folder -> new File(folder, "flock"))
                        .anyMatch(flock -> flock.isFile() && flock.canExecute());
    }
}
