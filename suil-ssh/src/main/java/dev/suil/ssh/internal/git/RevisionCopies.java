package dev.suil.ssh.internal.git;

import dev.suil.SuilException;
import dev.suil.internal.files.Revision;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes revisions of a workspace to a temporary folder, which {@link #close} deletes. The checkout is not touched. */
public final class RevisionCopies implements AutoCloseable {

    private static final String LINK = "120000";
    private static final String SUBMODULE = "160000";
    private static final String PATTERNS = ".gitignore";

    private final Path workspace;
    private final GitProgram git;
    private final Path scratch;
    private int copies;
    private final Set<String> leaving = new TreeSet<>();

    /** By the folder of a copied workspace. */
    private final Map<Path, IgnoreRules> rules = new HashMap<>();

    public RevisionCopies(Path workspace, Map<String, String> environment, ChildEnvironment children)
            throws IOException {
        this.workspace = workspace;
        Map<String, String> own = new HashMap<>(environment);
        own.putIfAbsent("GIT_SSH_COMMAND", "ssh"); // saves asking Git for it at each call
        this.git = new GitProgram(own, children);
        this.scratch = Files.createTempDirectory("suil-diff");
    }

    /** @throws SuilException if Git does not have the revision */
    public String commit(String revision) {
        try {
            return git.run(workspace, "rev-parse", "--verify", "--end-of-options", revision + "^{commit}")
                    .strip();
        } catch (GitException e) {
            throw missing(Messages.text("RevisionCopies.unknown", revision));
        }
    }

    /** The last commit that both revisions have. */
    public String base(String one, String other) {
        try {
            return git.run(workspace, "merge-base", commit(one), commit(other)).strip();
        } catch (GitException e) {
            throw missing(Messages.text("RevisionCopies.noBase", one, other));
        }
    }

    private SuilException missing(String message) {
        return Rejections.usage(
                message,
                required("rev-parse", "--is-shallow-repository").equals("true")
                        ? Messages.text("RevisionCopies.shallowHint")
                        : Messages.text("RevisionCopies.unknownHint"));
    }

    private String required(String... arguments) {
        try {
            return git.run(workspace, arguments).strip();
        } catch (GitException e) {
            throw Rejections.usage(
                    Messages.text("RevisionCopies.noRepository", e.getMessage()),
                    String.valueOf(e.getMessage()).matches("(?s).*(safe\\.directory|dubious ownership).*")
                            ? Messages.text("RevisionCopies.ownerHint")
                            : Messages.text("RevisionCopies.noRepositoryHint"));
        }
    }

    /** The folder of the workspace as {@code commit} has it. It is empty if the commit has none. */
    public Path copy(String commit) throws IOException {
        Path target = newFolder();
        String prefix = required("rev-parse", "--show-prefix");
        try {
            Path top = Path.of(required("rev-parse", "--show-toplevel"));
            List<Path> links = new ArrayList<>();
            write(
                    top,
                    commit,
                    path -> path.startsWith(prefix) && Revision.covers(path.substring(prefix.length()))
                            || path.endsWith(PATTERNS)
                                    && (prefix + "modules/")
                                            .startsWith(path.substring(0, path.length() - PATTERNS.length())),
                    target,
                    links);
            redirect(links, top, target, prefix);
            rules.put(target.resolve(prefix), new IgnoreRules(git, top, target, prefix));
        } catch (GitException e) {
            throw Rejections.failed(
                    Messages.text("RevisionCopies.failed", commit, e.getMessage()),
                    Messages.text("RevisionCopies.failedHint"));
        }
        return Files.createDirectories(target.resolve(prefix));
    }

    /**
     * Finds the folders whose files Git does not have, by the patterns of that revision.
     *
     * @param folder the workspace, or a {@link #copy}
     */
    public Predicate<String> ignoredFolders(Path folder) {
        return new IgnoredFolders(folder, rules.getOrDefault(folder, new IgnoreRules(git, workspace)));
    }

    public Path newFolder() throws IOException {
        return Files.createDirectory(scratch.resolve(Integer.toString(copies++)));
    }

    /** Lets each link that leaves the repository lead to the same place as it does from the checkout. */
    private void redirect(List<Path> links, Path top, Path copy, String prefix) throws IOException {
        for (Path link : links) {
            if (!Files.isSymbolicLink(link)) {
                continue;
            }
            Path real = top.resolve(copy.relativize(link))
                    .resolveSibling(Files.readSymbolicLink(link))
                    .normalize();
            if (link.resolveSibling(Files.readSymbolicLink(link)).normalize().startsWith(copy)) {
                continue;
            }
            Files.delete(link);
            Files.createSymbolicLink(link, real.startsWith(top) ? copy.resolve(top.relativize(real)) : real);
            String path = slashed(copy.resolve(prefix).relativize(link));
            if (!real.startsWith(top) && Revision.covers(path)) {
                leaving.add(path);
            }
        }
    }

    private static String slashed(Path path) {
        return path.toString().replace(File.separatorChar, '/');
    }

    /** The links of the copied workspaces that leave the repository. */
    public Set<String> leavingLinks() {
        return Set.copyOf(leaving);
    }

    /**
     * The files of the repository that differ, relative to the workspace, except for its data and what runs write.
     *
     * @param to null for the files as they are
     */
    public List<String> changed(String from, @Nullable String to) {
        Path prefix = Path.of(required("rev-parse", "--show-prefix"));
        String names = to != null
                ? required("diff-tree", "-r", "--name-only", "-z", from, to, "--", ":/")
                : required(
                                "--no-optional-locks",
                                "-c",
                                "diff.relative=false",
                                "diff",
                                "--no-renames",
                                "--name-only",
                                "-z",
                                from,
                                "--")
                        + required("ls-files", "--others", "--exclude-standard", "--full-name", "-z", "--", ":/");
        return Stream.of(names.split("\0", 0))
                .filter(name -> !name.isEmpty())
                .map(name -> slashed(prefix.relativize(Path.of(name))))
                .filter(name -> !name.matches("(?s)(data|facts|\\.runs)/.*|(.*/)?result"))
                .sorted()
                .toList();
    }

    /** The files of saved facts that both commits have, with different content. */
    public List<String> changedFacts(String from, @Nullable String to) {
        String diff = "--no-optional-locks diff --relative --no-renames --diff-filter=M --name-only -z " + from;
        String names = required((diff + (to == null ? "" : " " + to) + " -- facts/*.yaml").split(" "));
        return names.isEmpty() ? List.of() : List.of(names.split("\0", 0));
    }

    /**
     * @param input the paths that a workspace can read; null for a whole submodule
     * @param links receives the links that are written
     */
    private void write(Path top, String commit, @Nullable Predicate<String> input, Path target, List<Path> links)
            throws GitException, IOException {
        Path index = newFolder().resolve("index");
        git.withIndex(index, top, "", "read-tree", commit);
        List<String> all = entries(index, top);
        List<String> entries = all.stream()
                .filter(entry -> input == null || input.test(entry.substring(entry.indexOf('\t') + 1)))
                .toList();
        // A link can lead to any part of the repository.
        if (entries.stream().anyMatch(entry -> entry.startsWith(LINK))) {
            entries = all;
        }
        StringBuilder files = new StringBuilder();
        for (String entry : entries) {
            String path = entry.substring(entry.indexOf('\t') + 1);
            if (entry.startsWith(LINK)) {
                links.add(target.resolve(path));
            }
            if (!entry.startsWith(SUBMODULE)) {
                files.append(path).append('\0');
            } else if (Files.exists(top.resolve(path).resolve(".git"))) {
                write(top.resolve(path), entry.split(" ", 3)[1], null, target.resolve(path), links);
            } else if (input != null && input.test(path)) {
                String now = git.run(top, "--literal-pathspecs", "ls-files", "--stage", "-z", "--", path);
                if (now.startsWith(SUBMODULE) && !now.equals(entry + '\0')) {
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

    /** A submodule that is at the checkout's commit, or was removed, hides no change. It is an error only if a node needs it. */
    private void leaveEmpty(Path submodule) throws IOException {
        Files.createDirectories(submodule);
        String path = scratch.relativize(submodule).toString().replace(File.separatorChar, '/');
        Files.writeString(
                scratch.resolve(".gitmodules"),
                "path = " + path + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private List<String> entries(Path index, Path top) throws GitException {
        return Stream.of(git.withIndex(index, top, "", "ls-files", "--stage", "-z")
                        .split("\0", 0))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(scratch);
    }
}
