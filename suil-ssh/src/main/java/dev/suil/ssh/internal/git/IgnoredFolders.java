package dev.suil.ssh.internal.git;

import dev.suil.internal.files.FileTree;
import dev.suil.internal.resolve.Lazy;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The folders of one revision whose files Git does not have, because it ignores them. A folder whose files were all
 * committed in spite of a pattern is not one of them. Thread-safe.
 */
final class IgnoredFolders implements Predicate<String> {

    private final Path workspace;
    private final IgnoreRules rules;
    private final Lazy<Untracked> untracked = new Lazy<>(this::list);
    private final Map<String, Boolean> known = new ConcurrentHashMap<>();

    /**
     * @param paths the ignored files that exist; a folder stands for all that is in it
     * @param above the folders that have one of them, at any depth
     */
    private record Untracked(Set<String> paths, Set<String> above) {}

    IgnoredFolders(Path workspace, IgnoreRules rules) {
        this.workspace = workspace;
        this.rules = rules;
    }

    @Override
    public boolean test(String folder) {
        return known.computeIfAbsent(
                folder,
                any -> (hasIgnoredFiles(folder) || isBare(folder))
                        && !rules.folders(List.of(folder)).isEmpty());
    }

    /** Whether it is missing, or has only what keeps an empty folder in Git. */
    private boolean isBare(String folder) {
        Path top = workspace.resolve(folder);
        if (!Files.exists(top, LinkOption.NOFOLLOW_LINKS)) {
            return true;
        }
        try (Stream<Path> all = Files.walk(top)) {
            return all.allMatch(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                    || String.valueOf(path.getFileName()).matches("\\.git.+|\\.keep"));
        } catch (IOException | UncheckedIOException e) {
            return false; // whoever needs the folder reports it
        }
    }

    private boolean hasIgnoredFiles(String folder) {
        return untracked.get().above().contains(folder)
                || Stream.iterate(folder, path -> !path.isEmpty(), FileTree::parent)
                        .anyMatch(untracked.get().paths()::contains);
    }

    private Untracked list() {
        Untracked found = new Untracked(new HashSet<>(), new HashSet<>());
        if (rules.copy() != null) {
            return found;
        }
        try {
            String words = "ls-files --others --ignored --exclude-standard --directory -z -- modules";
            for (String path : rules.git().run(workspace, words.split(" ")).split("\0", 0)) {
                found.paths().add(path.endsWith("/") ? FileTree.parent(path) : path);
                Stream.iterate(FileTree.parent(path), folder -> !folder.isEmpty(), FileTree::parent)
                        .forEach(found.above()::add);
            }
        } catch (GitException e) {
            // The files are then compared as any others.
        }
        return found;
    }
}
