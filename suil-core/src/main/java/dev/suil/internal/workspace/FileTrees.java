package dev.suil.internal.workspace;

import dev.suil.internal.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Stream;

/** Operations on whole folders that {@link Files} does not provide. */
public final class FileTrees {

    private FileTrees() {}

    /**
     * Whether only Nix reads this folder or link under {@code module}. A copy of nixpkgs is large, and has links, Java
     * files and YAML files.
     */
    public static boolean isNixTree(FileTree module, String below) {
        if (Set.of("data", "files", "templates", "tests").contains(below.split("/", 2)[0])) {
            return false;
        }
        return (below.equals("result") && module.entry(below).link() != null)
                || module.entry(below + "/default.nix").exists();
    }

    /** Deletes a folder and its content, if it exists. Does not follow links. */
    public static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
