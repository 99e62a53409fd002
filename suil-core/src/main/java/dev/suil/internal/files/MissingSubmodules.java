package dev.suil.internal.files;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Finds the Git submodules that are not checked out. Git's files are read only if a folder is empty. Thread-safe. */
public final class MissingSubmodules {

    private static final String GIT = ".git";

    /** What a folder can contain after a failed checkout, or after it was opened on a Mac. */
    private static final Set<String> NO_CONTENT = Set.of(GIT, ".DS_Store");

    private final FileTree tree;
    private final String shown;
    private final Map<String, Optional<Problem>> folders = new ConcurrentHashMap<>();
    private final Map<Path, String> gitFiles = new ConcurrentHashMap<>();
    private final Map<Path, GitIndex> indexes = new ConcurrentHashMap<>();

    /** @param shown the top of {@code tree} as shown in messages */
    public MissingSubmodules(FileTree tree, String shown) {
        this.tree = tree;
        this.shown = shown;
    }

    /** Returns a problem if {@code folder} is such a submodule, or would be inside one. */
    public Optional<Problem> at(String folder) {
        Optional<Problem> known = folders.get(folder);
        if (known == null) {
            known = folder.isEmpty() || tree.entry(folder).exists() ? check(folder) : at(FileTree.parent(folder));
            folders.put(folder, known);
        }
        return known;
    }

    private Optional<Problem> check(String folder) {
        try {
            return isEmpty(folder) && tree.location(folder).isPresent()
                    ? hint(tree.target(folder))
                            .map(hint -> Problem.of(
                                            ProblemCode.WORKSPACE_INCOMPLETE,
                                            Origin.file(FileTree.join(shown, folder)),
                                            Messages.text("MissingSubmodules.found"))
                                    .withHint(hint))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // reading the folder reports it
        }
    }

    private boolean isEmpty(String folder) throws IOException {
        return tree.isFolder(folder)
                && !(tree instanceof DiskFolder disk && disk.hasMore(folder, NO_CONTENT.size()))
                && NO_CONTENT.containsAll(tree.names(folder));
    }

    /** How to fill an empty folder; empty if it is not a missing submodule. */
    private Optional<String> hint(Path folder) {
        if (Files.exists(folder.resolve(GIT)) && hasIndex(folder)) {
            return Optional.empty(); // it is checked out, and has no files
        }
        for (Path top = folder.getParent(); top != null; top = top.getParent()) {
            String relative = top.relativize(folder)
                    .toString()
                    .replace(top.getFileSystem().getSeparator(), "/");
            String path = oneCharPerByte(relative.getBytes(StandardCharsets.UTF_8));
            if (isListed(read(top.resolve(".gitmodules")), path)) {
                return Optional.of(Messages.text("MissingSubmodules.hint"));
            } else if (Files.exists(top.resolve(GIT))) {
                // 'git add' of a folder with its own repository makes a submodule that only the index knows.
                return indexes.computeIfAbsent(top, GitIndex::of).submodules().containsKey(relative)
                        ? Optional.of(Messages.text("MissingSubmodules.unlistedHint"))
                        : Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static boolean isListed(String gitmodules, String path) {
        return gitmodules.contains(path)
                && Pattern.compile("(?m)^\\s*path\\s*=\\s*\"?" + Pattern.quote(path) + "/?\"?\\s*([#;].*)?$")
                        .matcher(gitmodules)
                        .find();
    }

    private static boolean hasIndex(Path repository) {
        return GitFolder.of(repository).filter(git -> git.index().exists()).isPresent();
    }

    private String read(Path file) {
        return gitFiles.computeIfAbsent(file, path -> {
            try {
                return oneCharPerByte(Files.readAllBytes(path));
            } catch (IOException e) {
                return "";
            }
        });
    }

    private static String oneCharPerByte(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
