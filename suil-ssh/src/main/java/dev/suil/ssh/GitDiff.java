package dev.suil.ssh;

import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceOptions;
import dev.suil.data.Origin;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.diff.ComparedWorkspaces;
import dev.suil.internal.diff.FleetComparison;
import dev.suil.internal.diff.UnseenInput;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Surroundings;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.internal.git.RevisionCopies;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares two Git revisions of a workspace, as {@code suil diff} does. It needs no host and no key, and does not touch
 * the checkout. It installs the Git modules of both revisions, and runs their modules in Java. Immutable.
 */
public final class GitDiff {

    private final Path workspace;
    private final @Nullable Path cache;
    private final Map<String, String> environment;

    private final WorkspaceOptions options;

    private GitDiff(Path workspace, @Nullable Path cache, Map<String, String> environment, WorkspaceOptions options) {
        this.options = options;
        this.workspace = workspace;
        this.cache = cache;
        this.environment = Map.copyOf(environment);
    }

    /** @throws SuilException if {@code workspace} is no folder */
    public static GitDiff of(Path workspace) {
        return new GitDiff(Rejections.requireFolder(workspace), null, System.getenv(), WorkspaceOptions.defaults());
    }

    /** Keeps Git modules in this folder. */
    public GitDiff withCache(Path folder) {
        return new GitDiff(workspace, folder.toAbsolutePath(), environment, options);
    }

    /** Runs {@code git} with these variables instead of those of this process. */
    public GitDiff withEnvironment(Map<String, String> variables) {
        return new GitDiff(workspace, cache, variables, options);
    }

    /**
     * Opens both revisions with these options, so that they have the program's nodes, modules and types. The folder of
     * {@link #withCache} wins over that of the options.
     */
    public GitDiff withOptions(WorkspaceOptions given) {
        return new GitDiff(workspace, cache, environment, Objects.requireNonNull(given, "options"));
    }

    /**
     * Compares the nodes of {@code run}, with the facts that are saved in the workspace.
     *
     * @param from a revision; or {@code A..B}; or {@code A...B} for what B has done since it left A
     * @param to a revision; null for the files as they are, or if {@code from} names both
     * @param os the OS of nodes without a saved one; see {@link WorkspaceDiff#of(OpenWorkspace, OpenWorkspace, Run, OsFacts)}
     * @throws SuilException if Git lacks a revision, the new one is no workspace, or neither has a node
     */
    public WorkspaceDiff between(String from, @Nullable String to, Run run, @Nullable OsFacts os) throws IOException {
        try (RevisionCopies copies = new RevisionCopies(workspace, environment, ChildEnvironment.of(workspace, run))) {
            String[] range = to == null ? from.split("\\.{2,3}", 2) : new String[] {from, to};
            String first = range[0].isEmpty() ? "HEAD" : range[0];
            String last = range.length == 1 ? null : range[1].isEmpty() ? "HEAD" : range[1];
            String older = last != null && from.contains("...") ? copies.base(first, last) : copies.commit(first);
            String commit = last == null ? null : copies.commit(last);
            Path newer = commit == null ? workspace : copies.copy(commit);
            Path empty = copies.newFolder();
            Files.createFile(Files.createDirectory(empty.resolve("data")).resolve("common.yaml"));
            Surroundings given =
                    WorkspaceFacade.layered(Suil.open(empty, options)).surroundings();
            Path modules = cache == null ? given.cache() : cache;
            WorkspaceOptions both =
                    options.withCache(modules).withState(given.state().equals(empty) ? workspace : given.state());
            SuilException.throwIfAny(install(newer, modules));
            OpenWorkspace after = Suil.open(newer, both);
            Path old = copies.copy(older);
            List<Problem> warnings = new ArrayList<>(install(old, modules));
            OpenWorkspace before;
            boolean broken = false;
            try {
                before = Suil.open(old, both);
            } catch (SuilException e) {
                // The first commit of a workspace adds everything.
                warnings.addAll(e.problems());
                broken = Files.isDirectory(old.resolve("data"));
                before = Suil.open(empty, both);
            }
            Predicate<String> ignored = copies.ignoredFolders(newer);
            WorkspaceFacade.layered(after).data().revision().ignore(ignored);
            // Files that have left Git have not left the hosts.
            WorkspaceFacade.layered(before).data().revision().ignore(ignored.or(copies.ignoredFolders(old)));
            ComparedWorkspaces diff = FleetComparison.of(
                    WorkspaceFacade.layered(before),
                    WorkspaceFacade.layered(after),
                    run,
                    os,
                    new UnseenInput(copies.leavingLinks(), () -> copies.changed(older, commit)));
            if (diff.problems().isEmpty()
                    && WorkspaceFacade.layered(before).nodeNames().isEmpty()
                    && WorkspaceFacade.layered(after).nodeNames().isEmpty()) {
                throw Rejections.usage(Messages.text("GitDiff.noNodes"), Messages.text("GitDiff.noNodesHint"));
            }
            warnings.addAll(diff.warnings());
            List<String> facts = copies.changedFacts(older, commit);
            if (!facts.isEmpty()) {
                String message = Messages.text("GitDiff.otherFacts", Messages.count(facts.size(), "file"));
                warnings.add(Problem.of(ProblemCode.WORKSPACE_UNUSED_FILE, Origin.file(facts.get(0)), message));
            }
            return (broken ? diff.doubted(Messages.text("GitDiff.wasBroken")) : diff)
                    .withWarnings(warnings.stream().distinct().toList());
        }
    }

    private List<Problem> install(Path folder, Path modules) {
        try {
            return GitModules.of(folder)
                    .withCache(modules)
                    .withEnvironment(environment)
                    .install()
                    .problems();
        } catch (SuilException e) {
            return e.problems();
        }
    }
}
