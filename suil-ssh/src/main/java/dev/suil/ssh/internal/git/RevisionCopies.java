package dev.suil.ssh.internal.git;

import dev.suil.SuilException;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes revisions of a workspace to a temporary folder, which {@link #close} deletes. The checkout is not touched. */
public final class RevisionCopies implements AutoCloseable {

    private static final List<String> INPUT = List.of("data", "modules", "modules.yaml", "modules.yml");
    private static final String LINK = "120000";
    private static final String SUBMODULE = "160000";

    private final Path workspace;
    private final GitProgram git;
    private final Path scratch;
    private int copies;

    public RevisionCopies(Path workspace, Map<String, String> environment) throws IOException {
        this.workspace = workspace;
        Map<String, String> own = new HashMap<>(environment);
        own.putIfAbsent("GIT_SSH_COMMAND", "ssh"); // saves asking Git for it at each call
        this.git = new GitProgram(own);
        this.scratch = Files.createTempDirectory("suil-diff");
    }

    /** @throws SuilException if Git does not have the revision */
    public String commit(String revision) {
        String shallow = required("rev-parse", "--is-shallow-repository");
        try {
            return git.run(workspace, "rev-parse", "--verify", "--end-of-options", revision + "^{commit}")
                    .strip();
        } catch (GitException e) {
            throw missing(Messages.text("RevisionCopies.unknown", revision), shallow);
        }
    }

    /** The last commit that both revisions have. */
    public String base(String one, String other) {
        String shallow = required("rev-parse", "--is-shallow-repository");
        try {
            return git.run(workspace, "merge-base", commit(one), commit(other)).strip();
        } catch (GitException e) {
            throw missing(Messages.text("RevisionCopies.noBase", one, other), shallow);
        }
    }

    private static SuilException missing(String message, String shallow) {
        return Rejections.usage(
                message,
                shallow.equals("true")
                        ? Messages.text("RevisionCopies.shallowHint")
                        : Messages.text("RevisionCopies.unknownHint"));
    }

    private String required(String... arguments) {
        try {
            return git.run(workspace, arguments).strip();
        } catch (GitException e) {
            throw Rejections.usage(
                    Messages.text("RevisionCopies.noRepository", e.getMessage()),
                    Messages.text("RevisionCopies.noRepositoryHint"));
        }
    }

    /** The folder of the workspace as {@code commit} has it. It is empty if the commit has none. */
    public Path copy(String commit) throws IOException {
        Path target = newFolder();
        String prefix = required("rev-parse", "--show-prefix");
        try {
            write(
                    Path.of(required("rev-parse", "--show-toplevel")),
                    commit,
                    INPUT.stream().map(path -> prefix + path).toList(),
                    target);
        } catch (GitException e) {
            throw Rejections.failed(
                    Messages.text("RevisionCopies.failed", commit, e.getMessage()),
                    Messages.text("RevisionCopies.failedHint"));
        }
        return Files.createDirectories(target.resolve(prefix));
    }

    public Path newFolder() throws IOException {
        return Files.createDirectory(scratch.resolve(Integer.toString(copies++)));
    }

    private void write(Path top, String commit, List<String> paths, Path target) throws GitException, IOException {
        Path index = newFolder().resolve("index");
        git.withIndex(index, top, "", "read-tree", commit);
        List<String> entries = entries(index, top, paths);
        // A link can lead to any part of the repository.
        if (entries.stream().anyMatch(entry -> entry.startsWith(LINK))) {
            entries = entries(index, top, List.of());
        }
        StringBuilder files = new StringBuilder();
        for (String entry : entries) {
            String path = entry.substring(entry.indexOf('\t') + 1);
            if (!entry.startsWith(SUBMODULE)) {
                files.append(path).append('\0');
            } else if (Files.exists(top.resolve(path).resolve(".git"))) {
                write(top.resolve(path), entry.split(" ", 3)[1], List.of(), target.resolve(path));
            } else if (paths.stream().anyMatch(wanted -> (path + "/").startsWith(wanted + "/"))) {
                if (!git.run(top, "--literal-pathspecs", "ls-files", "--stage", "-z", "--", path)
                        .equals(entry + '\0')) {
                    throw new GitException(Messages.text("RevisionCopies.submodule", path));
                }
                leaveEmpty(target.resolve(path));
            }
        }
        // With the checkout as its work tree, Git would use the checkout's .gitattributes.
        git.withIndex(
                index,
                top,
                files.toString(),
                "--work-tree=" + Files.createDirectories(target),
                "checkout-index",
                "-z",
                "--stdin");
    }

    /** A submodule that is at the checkout's commit hides no change. It is an error only if a node needs it. */
    private void leaveEmpty(Path submodule) throws IOException {
        Files.createDirectories(submodule);
        String path = scratch.relativize(submodule).toString().replace(File.separatorChar, '/');
        Files.writeString(
                scratch.resolve(".gitmodules"),
                "path = " + path + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private List<String> entries(Path index, Path top, List<String> paths) throws GitException {
        String[] arguments = Stream.concat(
                        Stream.of("--literal-pathspecs", "ls-files", "--stage", "-z", "--"), paths.stream())
                .toArray(String[]::new);
        return Stream.of(git.withIndex(index, top, "", arguments).split("\0", 0))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(scratch);
    }
}
