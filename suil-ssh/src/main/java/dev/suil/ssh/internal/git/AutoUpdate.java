package dev.suil.ssh.internal.git;

import dev.suil.SuilException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.ModuleSource;
import dev.suil.internal.workspace.ModulesFile;
import dev.suil.internal.workspace.ModulesFileEdit;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.GitModules;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Updates Git modules to their newest versions. */
public final class AutoUpdate {

    private AutoUpdate() {}

    /**
     * Updates each tagged module to the tag with the highest semantic version, and updates its pinned commit.
     * A tag such as {@code nginx-1.2.0} keeps its prefix. Pre-releases are considered only if the module already uses
     * one. If a repository cannot be read, nothing is written.
     *
     * @param environment the environment variables for git
     * @throws SuilException if {@code modules.yaml} is invalid or cannot be edited
     */
    public static GitModules.Result of(Path workspace, Map<String, String> environment) {
        ModulesFile file = ModulesFile.read(workspace);
        SuilException.throwIfAny(file.problems());
        GitProgram git = new GitProgram(environment, ChildEnvironment.of(workspace));
        Map<String, @Nullable Remote> remotes = new HashMap<>();
        Map<String, ModulesFileEdit.Move> moves = new LinkedHashMap<>();
        List<Map<String, Object>> moved = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        file.all().forEach((name, source) -> {
            if (!(source instanceof ModuleSource.Git repository) || ModuleSource.Git.isCommit(repository.version())) {
                return;
            }
            if (!remotes.containsKey(repository.url())) {
                remotes.put(repository.url(), ask(git, workspace, name, repository, problems));
            }
            Remote remote = remotes.get(repository.url());
            if (remote == null) {
                return;
            }
            highest(repository.version(), remote).ifPresent(tag -> {
                String commit = Objects.requireNonNull(remote.tags().get(tag));
                moves.put(name, new ModulesFileEdit.Move(tag, commit, false));
                moved.add(GitResult.row(
                        "name", ModulesFile.module(name), "from", repository.version(), "to", tag, "commit", commit));
            });
        });
        if (!problems.isEmpty()) {
            return new GitResult(true, List.of(), problems, List.of());
        }
        ModulesFileEdit.move(workspace, moves);
        return new GitResult(true, moved, List.of(), List.of());
    }

    private static @Nullable Remote ask(
            GitProgram git, Path workspace, String name, ModuleSource.Git source, List<Problem> problems) {
        try {
            return Remote.read(git, workspace, source.url());
        } catch (GitException e) {
            problems.add(Problem.of(
                            ProblemCode.MODULE_UNREACHABLE,
                            source.place(),
                            Messages.text("AutoUpdate.unreadableRepository", name, e.getMessage()))
                    .withHint(Messages.text("AutoUpdate.accessHint")));
            return null;
        }
    }

    /** The tag to update to; empty if none is newer than {@code current}. */
    static Optional<String> highest(String current, Remote remote) {
        String prefix = SemanticVersion.prefix(current);
        Optional<SemanticVersion> now = SemanticVersion.parse(current.substring(prefix.length()));
        boolean releasesOnly = now.isEmpty() || now.get().isRelease();
        List<String> tags = SemanticVersion.sorted(remote.tags().keySet(), prefix).stream()
                .filter(tag -> !releasesOnly
                        || SemanticVersion.parse(tag).orElseThrow().isRelease())
                .toList();
        if (tags.isEmpty()) {
            return Optional.empty();
        }
        String last = tags.get(tags.size() - 1);
        boolean higher =
                now.isEmpty() || SemanticVersion.parse(last).orElseThrow().compareTo(now.get()) > 0;
        return higher ? Optional.of(prefix + last) : Optional.empty();
    }
}
