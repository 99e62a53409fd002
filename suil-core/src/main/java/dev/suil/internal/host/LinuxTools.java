package dev.suil.internal.host;

import dev.suil.internal.support.text.Messages;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What a machine needs to be a host. Any machine with Java can manage other hosts. */
public final class LinuxTools {

    /** The folders that a host's scripts add to the search path. */
    private static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private static final String NEEDED =
            "awk base64 cat chmod chown cmp cp cut date du env find flock grep head id ln ls"
                    + " mkdir mktemp mv readlink rm rmdir sed sha256sum sleep sort stat sync tail tr uname wc xargs";

    private LinuxTools() {}

    /** Prints the programs that every host needs and that this one lacks, one on each line. */
    public static Section missing() {
        return new Section(
                Messages.text("LinuxTools.programs"),
                "for one in " + NEEDED + "; do command -v \"$one\" >/dev/null || echo \"$one\"; done\n");
    }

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
