package dev.suil.ssh;

import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceOptions;
import dev.suil.diff.Difference;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.check.diff.DifferenceCopies;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CacheFolder;
import dev.suil.problem.Problem;
import dev.suil.ssh.internal.git.RevisionCopies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compares two Git revisions of a workspace, as {@code suil diff} does. It needs no host and no key, and does not touch
 * the checkout. It installs the Git modules of both revisions, and runs their modules in Java. Immutable.
 */
public final class GitDiff {

    private final Path workspace;
    private final Path cache;
    private final Map<String, String> environment;

    private GitDiff(Path workspace, Path cache, Map<String, String> environment) {
        this.workspace = workspace;
        this.cache = cache;
        this.environment = Map.copyOf(environment);
    }

    /** @throws SuilException if {@code workspace} is no folder */
    public static GitDiff of(Path workspace) {
        return new GitDiff(Rejections.requireFolder(workspace), CacheFolder.standard(System.getenv()), System.getenv());
    }

    /** Keeps Git modules in this folder. */
    public GitDiff withCache(Path folder) {
        return new GitDiff(workspace, folder.toAbsolutePath(), environment);
    }

    /** Runs {@code git} with these variables instead of those of this process. */
    public GitDiff withEnvironment(Map<String, String> variables) {
        return new GitDiff(workspace, cache, variables);
    }

    /**
     * Compares the nodes of {@code run}, with the facts that are saved in the workspace.
     *
     * @param from a revision; or {@code A..B}; or {@code A...B} for what B has done since it left A
     * @param to a revision; null for the files as they are, or if {@code from} names both
     * @param os the OS of nodes without a saved one; see {@link WorkspaceDiff#of(OpenWorkspace, OpenWorkspace, Run, OsFacts)}
     * @throws SuilException if Git lacks a revision, or the new one is no workspace
     */
    public WorkspaceDiff between(String from, @Nullable String to, Run run, @Nullable OsFacts os) throws IOException {
        try (RevisionCopies copies = new RevisionCopies(workspace, environment)) {
            String[] range = to == null ? from.split("\\.{2,3}", 2) : new String[] {from, to};
            String first = range[0].isEmpty() ? "HEAD" : range[0];
            String last = range.length == 1 ? null : range[1].isEmpty() ? "HEAD" : range[1];
            String older = last != null && from.contains("...") ? copies.base(first, last) : copies.commit(first);
            Path newer = last == null ? workspace : copies.copy(copies.commit(last));
            SuilException.throwIfAny(install(newer));
            OpenWorkspace after = open(newer);
            Path old = copies.copy(older);
            List<Problem> warnings = new ArrayList<>(install(old));
            OpenWorkspace before;
            boolean broken = false;
            try {
                before = open(old);
            } catch (SuilException e) {
                // The first commit of a workspace adds everything.
                warnings.addAll(e.problems());
                broken = Files.isDirectory(old.resolve("data"));
                Path empty = copies.newFolder();
                Files.createFile(Files.createDirectory(empty.resolve("data")).resolve("common.yaml"));
                before = open(empty);
            }
            WorkspaceDiff diff = WorkspaceDiff.of(before, after, run, os);
            warnings.addAll(diff.warnings());
            List<Difference> differences = broken
                    ? diff.differences().stream()
                            .map(one -> DifferenceCopies.doubted(one, Messages.text("GitDiff.wasBroken")))
                            .toList()
                    : diff.differences();
            return new WorkspaceDiff(
                    diff.compared(),
                    differences,
                    diff.problems(),
                    warnings.stream().distinct().toList());
        }
    }

    private List<Problem> install(Path folder) {
        try {
            return GitModules.of(folder)
                    .withCache(cache)
                    .withEnvironment(environment)
                    .install()
                    .problems();
        } catch (SuilException e) {
            return e.problems();
        }
    }

    private OpenWorkspace open(Path folder) {
        return Suil.open(folder, WorkspaceOptions.defaults().withCache(cache).withState(workspace));
    }
}
