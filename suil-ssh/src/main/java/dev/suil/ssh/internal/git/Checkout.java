package dev.suil.ssh.internal.git;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CacheFolder;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.internal.workspace.ModuleSource;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One version of a repository in the cache. Its folder is created atomically, so concurrent installations do not
 * conflict.
 *
 * @param cache suil's cache folder
 * @param source the repository and the version
 */
record Checkout(GitProgram git, Path cache, ModuleSource.Git source) {

    private static final String MARK = ModuleSource.Git.MARK;

    /** Thrown if a checkout fails because of an error in {@code modules.yaml}. */
    static final class Refused extends Exception {
        private static final long serialVersionUID = 1L;
        private final transient Problem problem;

        Refused(ModuleSource source, String message, String hint) {
            this(ProblemCode.MODULE_SOURCE, source, message, hint);
        }

        Refused(ProblemCode code, ModuleSource source, String message, String hint) {
            super(message);
            problem = Problem.of(code, source.place(), message).withHint(hint);
        }

        Problem problem() {
            return problem;
        }
    }

    /** The commit that is checked out; empty if there is none. */
    Optional<String> commit() throws IOException {
        return source.installed(cache);
    }

    /** Checks out the version and returns its commit. */
    String make() throws IOException, GitException, Refused {
        Path parent = CacheFolder.make(cache, "git");
        Path made = Files.createTempDirectory(parent, ".new-");
        try {
            String commit = fill(made);
            deleteRepositories(made);
            Files.writeString(made.resolve(MARK), commit + "\n");
            CacheFolder.putInPlace(made, source.checkout(cache));
            return commit;
        } finally {
            FileTrees.delete(made);
        }
    }

    /**
     * Replaces Git LFS pointers in the installed checkout with their files, each atomically. The cache keeps no
     * repository, so this clones {@code commit} again.
     *
     * @param pointers real paths
     */
    void replacePointers(String commit, Set<Path> pointers) throws IOException, GitException, Refused {
        Path installed = source.checkout(cache).toRealPath();
        Path made = Files.createTempDirectory(CacheFolder.make(cache, "git"), ".new-");
        try {
            new Checkout(git, cache, new ModuleSource.Git(source.url(), commit, null, null, source.place())).fill(made);
            Set<Path> fetched = new HashSet<>();
            for (Path pointer : pointers) {
                Path file = made.resolve(installed.relativize(pointer));
                Path repository = file;
                while (!Files.exists(repository.resolve(MARK))) { // a submodule has its own LFS server
                    repository = Objects.requireNonNull(repository.getParent());
                }
                if (fetched.add(repository)) {
                    git.fetchLfsFiles(repository);
                }
                Files.move(file, pointer, StandardCopyOption.ATOMIC_MOVE);
            }
        } finally {
            FileTrees.delete(made);
        }
    }

    private String fill(Path made) throws IOException, GitException, Refused {
        git.run(made, "init", "-q", "--template=", ".");
        git.run(made, "remote", "add", "--", "origin", source.url());
        String commit = ModuleSource.Git.isCommit(source.version()) ? fetchCommit(made) : fetchTag(made);
        // The user's core.autocrlf would put CRLF into files that go to hosts.
        git.run(made, "config", "core.autocrlf", "false");
        git.run(made, "-c", "advice.detachedHead=false", "checkout", "-q", "--detach", commit);
        if (Files.exists(made.resolve(".gitmodules"))) {
            fetchSubmodules(made);
        }
        return commit;
    }

    private void fetchSubmodules(Path made) throws GitException, Refused {
        try {
            git.fetchSubmodules(made);
        } catch (GitException e) {
            if (String.valueOf(e.getMessage()).matches("transport '.*' not allowed")) {
                throw new Refused(
                        source,
                        Messages.text("Checkout.forbiddenSubmodule", e.getMessage()),
                        Messages.text("Checkout.submoduleHint"));
            }
            throw e;
        }
    }

    private String fetchCommit(Path made) throws GitException, Refused {
        String commit = source.version();
        try {
            git.run(made, "fetch", "-q", "--no-tags", "--depth=1", "origin", commit);
        } catch (GitException e) {
            // not every server allows fetching a single commit
            git.run(made, "fetch", "-q", "origin", "+refs/heads/*:refs/remotes/origin/*", "+refs/tags/*:refs/tags/*");
        }
        try {
            return git.run(made, "rev-parse", "--verify", "-q", commit + "^{commit}")
                    .strip();
        } catch (GitException e) {
            throw new Refused(
                    source,
                    Messages.text("Checkout.unknownCommit", commit),
                    Messages.text("Checkout.unknownCommitHint"));
        }
    }

    private String fetchTag(Path made) throws GitException, Refused {
        String version = source.version();
        Remote remote = Remote.read(git, made, source.url());
        String commit = remote.tags().get(version);
        if (commit == null) {
            boolean branch = remote.branches().contains(version);
            throw new Refused(
                    source,
                    branch
                            ? Messages.text("Checkout.isBranch", version)
                            : Messages.text("Checkout.unknownTag", version),
                    branch ? Messages.text("Checkout.isBranchHint") : hint(remote));
        }
        if (source.commit() != null && !source.commit().equals(commit)) {
            throw new Refused(
                    ProblemCode.MODULE_MOVED,
                    source,
                    Messages.text("Checkout.tagMoved", version, commit, source.commit()),
                    Messages.text("Checkout.tagMovedHint"));
        }
        String ref = "refs/tags/" + version;
        git.run(made, "fetch", "-q", "--no-tags", "--depth=1", "origin", ref + ":" + ref);
        String fetched =
                git.run(made, "rev-parse", "--verify", "-q", ref + "^{commit}").strip();
        if (!fetched.equals(commit)) {
            throw new GitException(Messages.text("Checkout.tagMovedDuringFetch", version));
        }
        return commit;
    }

    private String hint(Remote remote) {
        if (source.version().matches("[0-9a-f]{7,39}")) {
            return Messages.text("Checkout.useFullCommitId");
        }
        String prefix = SemanticVersion.prefix(source.version());
        List<String> versions = SemanticVersion.sorted(remote.tags().keySet(), prefix);
        return versions.isEmpty()
                ? Messages.text("Checkout.noVersionsHint")
                : Messages.text("Checkout.highest", prefix + versions.get(versions.size() - 1));
    }

    /** Deletes the {@code .git} folder, and the {@code .git} files of submodules. */
    private static void deleteRepositories(Path made) throws IOException {
        List<Path> found;
        try (Stream<Path> files = Files.walk(made)) {
            found = files.filter(file -> file.endsWith(MARK)).toList();
        }
        for (Path repository : found) {
            FileTrees.delete(repository);
        }
    }
}
