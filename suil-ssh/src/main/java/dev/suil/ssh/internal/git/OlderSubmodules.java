package dev.suil.ssh.internal.git;

import dev.suil.internal.files.CheckoutGaps;
import dev.suil.internal.support.text.Message;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds a needed submodule that lacks the commit which an applied commit of the workspace records for it. Thread-safe. */
final class OlderSubmodules {

    private final GitProgram git;
    private final Map<List<Object>, Optional<Message>> answers = new HashMap<>();
    private final Path workspace;
    private final CheckoutGaps gaps;

    OlderSubmodules(Path workspace, CheckoutGaps gaps, GitProgram git) {
        this.git = git;
        this.workspace = workspace;
        this.gaps = gaps;
    }

    synchronized Optional<Message> thanIn(String commit) {
        Map<Path, Path> submodules = gaps.submodules();
        return answers.computeIfAbsent(List.of(commit, submodules), any -> {
            Optional<Path> top =
                    submodules.values().stream().filter(workspace::startsWith).max(Path::compareTo);
            try {
                return commit.matches("[0-9a-f]{40,64}") && top.isPresent()
                        ? thanIn(commit, top.get(), submodules)
                        : Optional.empty();
            } catch (GitException e) {
                return Optional.empty(); // the clone has only a rewritten form of the commit
            }
        });
    }

    private Optional<Message> thanIn(String commit, Path outer, Map<Path, Path> submodules) throws GitException {
        for (Path inner : submodules.keySet()) {
            if (!outer.equals(submodules.get(inner))) {
                continue;
            }
            String[] entry = git.run(
                            outer, "--literal-pathspecs", "ls-tree", commit, "--", CheckoutGaps.relative(outer, inner))
                    .split("\\s", 4);
            if (!entry[0].equals("160000")) {
                continue;
            }
            if (git.isAncestor(inner, entry[2], "HEAD")) {
                Optional<Message> nested = thanIn(entry[2], inner, submodules);
                if (nested.isPresent()) {
                    return nested;
                }
            } else if (!new CheckoutHistory(inner, git).isShallow()) { // a shallow one also lacks earlier commits
                return Optional.of(Message.of(
                        "CheckoutGaps.older",
                        CheckoutGaps.relative(workspace, inner),
                        new WorkspaceCommit(entry[2], false)));
            }
        }
        return Optional.empty();
    }
}
