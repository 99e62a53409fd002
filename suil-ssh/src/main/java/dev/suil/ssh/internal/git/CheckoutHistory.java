package dev.suil.ssh.internal.git;

import dev.suil.internal.workspace.revision.Revision;
import dev.suil.resource.Bytes;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks Git about the checkout of a workspace. It fetches nothing, and writes nothing. */
final class CheckoutHistory {

    /** What decides the state of a host. */
    private static final List<String> INPUT = List.of("data", "modules", "modules.yaml", "modules.yml");

    /** How many of the latest commits are compared by their content. */
    private static final int COMPARED = 1000;

    private final Path workspace;
    private final GitProgram git;

    CheckoutHistory(Path workspace) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        // No connection is made, so skip the git call that looks up the ssh command.
        environment.put("GIT_SSH_COMMAND", "false");
        environment.put("GIT_NO_LAZY_FETCH", "1");
        this.workspace = workspace;
        this.git = new GitProgram(environment);
    }

    /** The commit of what {@code revision} has read, also if the checkout has moved on; empty if there is none yet. */
    Optional<WorkspaceCommit> of(Revision revision) throws GitException {
        Optional<WorkspaceCommit> now = head();
        boolean sameCommit = revision.commit().isEmpty() || revision.commit().equals(now.map(WorkspaceCommit::id));
        if (now.isEmpty() || sameCommit && revision.isCurrent()) {
            return now;
        }
        // A workspace that is opened at the end of a checkout has the new files, and Git still has the old commit.
        String opened = revision.commit().orElse(now.get().id());
        for (String commit : new LinkedHashSet<>(List.of(opened, now.get().id()))) {
            if (new CommitTree(onInput("ls-tree", "-r", "-t", "-z", commit)).has(revision)) {
                return Optional.of(new WorkspaceCommit(commit, false));
            }
        }
        return Optional.of(new WorkspaceCommit(opened, true));
    }

    private Optional<WorkspaceCommit> head() throws GitException {
        return WorkspaceCommit.parse(
                onInput("--no-optional-locks", "status", "--porcelain=v2", "--branch", "--no-ahead-behind"));
    }

    /** The commit and its ancestors. A shallow clone also knows the parents of its oldest commits. */
    Set<String> ancestors(String commit) throws GitException {
        Set<String> commits = new HashSet<>();
        StringBuilder oldest = new StringBuilder();
        for (String line : git.run(workspace, "rev-list", "--parents", commit, "--")
                .lines()
                .toList()) {
            commits.add(line.split(" ", 2)[0]);
            oldest.append(line.contains(" ") ? "" : line + "\n");
        }
        Pattern.compile("(?m)^tree \\w+\n((?:parent \\w+\n)+)")
                .matcher(git.ask(workspace, oldest.toString(), "cat-file", "--batch"))
                .results()
                .flatMap(header -> header.group(1).lines())
                .forEach(parent -> commits.add(parent.substring("parent ".length())));
        return commits;
    }

    /** The digest of the workspace as {@code commit} has it. */
    String content(String commit) throws GitException {
        return contents(List.of(commit)).iterator().next();
    }

    /** The {@link #content} of the commit, and those that its ancestors had. */
    Set<String> earlierContents(String commit) throws GitException {
        return contents(onInput("rev-list", "--full-history", "--max-count=" + COMPARED, commit)
                .lines()
                .toList());
    }

    private Set<String> contents(List<String> commits) throws GitException {
        String asked = commits.stream()
                .flatMap(commit -> INPUT.stream().map(path -> commit + ":./" + path + "\n"))
                .collect(Collectors.joining());
        List<String> ids = git.ask(workspace, asked, "cat-file", "--batch-check=%(objectname)")
                .lines()
                .map(line -> line.endsWith(" missing") ? "" : line)
                .toList();
        Set<String> digests = new HashSet<>();
        for (int at = 0; at + INPUT.size() <= ids.size(); at += INPUT.size()) {
            digests.add(digest(String.join(" ", ids.subList(at, at + INPUT.size()))));
        }
        return digests;
    }

    /** False also if the repository does not have {@code other}. */
    boolean isOlder(String commit, String other) {
        try {
            git.run(workspace, "merge-base", "--is-ancestor", commit, other);
            return !commit.equals(other);
        } catch (GitException e) {
            return false;
        }
    }

    static String digest(String text) {
        return Bytes.of(text).sha256().substring(0, 16);
    }

    private String onInput(String... arguments) throws GitException {
        return git.run(
                workspace,
                Stream.of(List.of(arguments), List.of("--"), INPUT)
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }
}
