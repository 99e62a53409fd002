package dev.suil.internal.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the few files in {@code .git} that say what a checkout is at, without the cost of starting Git. */
public record GitFolder(Path folder) {

    private static final String POINTER = "gitdir: ";
    private static final String SYMBOLIC = "ref: ";

    /** The folder of the repository that contains {@code workspace}; empty if there is none. */
    public static Optional<GitFolder> of(Path workspace) {
        try {
            for (Path above = DiskFolder.isReal(workspace) ? workspace.toRealPath() : null;
                    above != null;
                    above = above.getParent()) {
                Path git = above.resolve(".git");
                if (git.toFile().exists()) {
                    String pointer = Files.isDirectory(git) ? "" : text(git);
                    return Optional.of(new GitFolder(
                            pointer.startsWith(POINTER) ? above.resolve(pointer.substring(POINTER.length())) : git));
                }
            }
        } catch (IOException | InvalidPathException e) {
            // reading the workspace reports it
        }
        return Optional.empty();
    }

    /** The commit that is checked out; empty if there is none, or Git stores it in another way. */
    Optional<String> head() {
        String head = text(folder.resolve("HEAD"));
        if (head.startsWith(SYMBOLIC)) {
            Path shared = folder.resolve(text(folder.resolve("commondir")));
            String branch = head.substring(SYMBOLIC.length());
            String loose = text(shared.resolve(branch));
            head = loose.isEmpty() ? packed(shared, branch) : loose;
        }
        return head.length() == 40 || head.length() == 64 ? Optional.of(head) : Optional.empty();
    }

    private static String packed(Path shared, String branch) {
        return text(shared.resolve("packed-refs"))
                .lines()
                .filter(line -> line.endsWith(" " + branch))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .findFirst()
                .orElse("");
    }

    /** The bytes in the id of a commit: those of SHA-1, or of SHA-256. */
    int idLength() {
        String config = text(folder.resolve(text(folder.resolve("commondir"))).resolve("config"));
        return config.lines().anyMatch(line -> line.matches("(?i)\\s*objectformat\\s*=\\s*sha256\\s*")) ? 32 : 20;
    }

    /** The file stays after {@code git sparse-checkout disable}. */
    public boolean mayBeSparse() {
        return folder.resolve("info/sparse-checkout").toFile().exists();
    }

    /** Git replaces this file whenever it has written to the checkout. */
    FileEntry index() {
        return new DiskFolder(folder).entry("index");
    }

    /** This file exists, and is empty, while Git writes to the checkout. */
    FileEntry lock() {
        return new DiskFolder(folder).entry("index.lock");
    }

    private static String text(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            return "";
        }
    }
}
