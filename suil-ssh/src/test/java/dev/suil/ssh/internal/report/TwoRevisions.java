package dev.suil.ssh.internal.report;

import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.diff.WorkspaceDiff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Two workspaces, in the folders {@code old} and {@code new}. */
abstract class TwoRevisions {

    @TempDir
    Path folder;

    WorkspaceDiff diff() {
        return WorkspaceDiff.of(
                Suil.open(folder.resolve("old")),
                Suil.open(folder.resolve("new")),
                Run.all(),
                OsFacts.named("debian/12").orElseThrow());
    }

    void both(String name, String text) throws IOException {
        write("old", name, text);
        write("new", name, text);
    }

    void write(String side, String name, String text) throws IOException {
        Path file = folder.resolve(side).resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }
}
