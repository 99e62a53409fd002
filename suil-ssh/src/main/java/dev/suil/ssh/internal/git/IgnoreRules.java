package dev.suil.ssh.internal.git;

import dev.suil.ssh.internal.git.GitProgram.GitException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks which paths the patterns of a work tree ignore, whether they exist or not.
 *
 * @param folder where Git runs
 * @param copy the work tree that is asked in place of the one around {@code folder}; null for that one
 * @param prefix leads from there to the workspace
 */
record IgnoreRules(GitProgram git, Path folder, @Nullable Path copy, String prefix) {

    /** A name that only a pattern for all files of a folder matches. */
    private static final String ANY_FILE = "/any-new-file";

    IgnoreRules(GitProgram git, Path workspace) {
        this(git, workspace, null, "");
    }

    /** Those of {@code folders} in which Git ignores a new file, as with {@code dist}, {@code dist/} and {@code dist/*}. */
    Set<String> folders(Collection<String> folders) {
        return ignored(folders, ANY_FILE);
    }

    Set<String> files(Collection<String> files) {
        return ignored(files, "");
    }

    private Set<String> ignored(Collection<String> paths, String ending) {
        if (paths.isEmpty()) {
            return Set.of();
        }
        String start = "./" + prefix;
        String asked = paths.stream().map(path -> start + path + ending + "\0").collect(Collectors.joining());
        String[] words = Stream.concat(
                        Stream.ofNullable(copy).map(tree -> "--work-tree=" + tree),
                        Stream.of("check-ignore", "--no-index", "-z", "--stdin"))
                .toArray(String[]::new);
        try {
            return Stream.of(git.ask(folder, asked, words).split("\0", 0))
                    .map(path -> path.substring(start.length(), path.length() - ending.length()))
                    .collect(Collectors.toSet());
        } catch (GitException e) {
            return Set.of(); // Git fails if it ignores none of them, or if a path is behind a link
        }
    }
}
