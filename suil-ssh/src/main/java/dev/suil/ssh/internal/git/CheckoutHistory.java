package dev.suil.ssh.internal.git;

import dev.suil.internal.files.Revision;
import dev.suil.resource.Bytes;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Asks Git about the checkout of a workspace. It fetches nothing, and writes nothing. */
record CheckoutHistory(Path workspace, GitProgram git) {

    /** What decides the state of a host. */
    private static final List<String> INPUT = List.of("data", "modules", "modules.yaml", "modules.yml");

    /** How many of the latest commits are compared by their content. */
    private static final int COMPARED = 1000;

    /**
     * @param content the digest of the workspace, as a commit of it has it or would have it; empty if that is unknown
     * @param tracked whether {@code git diff} shows all its edits
     */
    record State(WorkspaceCommit commit, String content, boolean tracked) {}

    /** The commit of what {@code revision} has read, also if the checkout has moved on; empty if there is none yet. */
    Optional<State> of(Revision revision) throws GitException {
        String now = git.run(workspace, "rev-list", "--max-count=1", "--ignore-missing", "HEAD", "--")
                .strip();
        String opened = revision.commit().orElse(now);
        if (now.isEmpty()) {
            return Optional.empty();
        }
        SyncedSources synced = new SyncedSources(revision, git);
        String inSources = synced.listing();
        Set<String> ignored = synced.ignored(inSources);
        if (opened.equals(now) && revision.isCurrent(ignored)) {
            LocalEdits edits = new LocalEdits(revision, git, ignored);
            String changed = onInput("diff-index", "--relative", "--ignore-submodules=none", "-z", now);
            String listed =
                    onInput(words(List.of("ls-files", "-v", "--cached", "--others", "-z"), synced.exclusions()));
            Map<String, CommitTree.Item> edited = edits.find(changed, listed + inSources, now);
            if (edited.isEmpty()) {
                return clean(now);
            }
            CommitTree tree = tree(now);
            return edited.entrySet().stream()
                            .allMatch(
                                    edit -> !edits.isInput(edit.getKey()) || tree.holds(edit.getKey(), edit.getValue()))
                    ? clean(now)
                    : Optional.of(new State(
                            new WorkspaceCommit(now, true),
                            digest(String.join(" ", tree.idsWith(edited, INPUT))),
                            edited.keySet().stream().allMatch(path -> changed.contains("\0" + path + "\0"))));
        }
        // A workspace that is opened at the end of a checkout has the new files, and Git still has the old commit.
        for (String commit : new LinkedHashSet<>(List.of(opened, now))) {
            if (tree(commit).has(revision, ignored)) {
                return clean(commit);
            }
        }
        return Optional.of(new State(new WorkspaceCommit(opened, true), "", false));
    }

    private Optional<State> clean(String commit) throws GitException {
        return Optional.of(new State(
                new WorkspaceCommit(commit, false), contents(List.of(commit)).get(0), true));
    }

    private CommitTree tree(String commit) throws GitException {
        return new CommitTree(onInput("ls-tree", "-r", "-t", "-z", commit));
    }

    boolean isShallow() throws GitException {
        return git.run(workspace, "rev-parse", "--is-shallow-repository")
                .strip()
                .equals("true");
    }

    /** The commit and its ancestors. A shallow clone also knows the parents of its oldest commits. */
    Set<String> ancestors(String commit) throws GitException {
        Set<String> commits = new HashSet<>();
        StringBuilder oldest = new StringBuilder();
        for (String line : commits("--parents", commit)) {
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

    List<String> commits(String... selection) throws GitException {
        return git.run(workspace, words(List.of("rev-list"), List.of(selection), List.of("--")))
                .lines()
                .toList();
    }

    /** Patches with whole files as their context. A large file counts as binary. */
    String diff(String input, String... command) throws GitException {
        List<String> options = List.of("-p", "-U99999", "--full-index", "--ignore-submodules=none", "--");
        return git.ask(
                workspace,
                input,
                words(
                        List.of("-c", "core.bigFileThreshold=512k", "-c", "core.quotePath=false"),
                        List.of(command),
                        options,
                        INPUT));
    }

    /** The commits that this clone has amended, and whose replacement is one of {@code commits}. */
    Set<String> amendedTo(Set<String> commits) throws GitException {
        List<String> moves = git.run(
                        workspace,
                        "log",
                        "--walk-reflogs",
                        "--no-show-signature",
                        "--format=%H %gs",
                        "--max-count=" + COMPARED,
                        "HEAD",
                        "--")
                .lines()
                .toList();
        Set<String> amended = new HashSet<>();
        for (int at = 0; at + 1 < moves.size(); at++) {
            String[] move = moves.get(at).split(" ", 2);
            if (move[1].startsWith("commit (amend)") && (commits.contains(move[0]) || amended.contains(move[0]))) {
                amended.add(moves.get(at + 1).split(" ", 2)[0]);
            }
        }
        return amended;
    }

    /** The digest of the workspace after each change up to {@code commit}, without the history of the commits {@code after}. */
    List<String> earlierContents(String commit, List<String> after) throws GitException {
        List<String> words = new ArrayList<>(
                List.of("rev-list", "--full-history", "--ignore-missing", "--max-count=" + COMPARED, commit));
        after.stream().filter(other -> other.matches("[0-9a-f]{40,64}")).forEach(other -> words.add("^" + other));
        return contents(onInput(words.toArray(String[]::new)).lines().toList());
    }

    private List<String> contents(List<String> commits) throws GitException {
        String asked = commits.stream()
                .flatMap(commit -> INPUT.stream().map(path -> commit + ":./" + path + "\n"))
                .collect(Collectors.joining());
        List<String> ids = git.ask(workspace, asked, "cat-file", "--batch-check=%(objectname)")
                .lines()
                .map(line -> line.endsWith(" missing") ? "" : line)
                .toList();
        List<String> digests = new ArrayList<>();
        for (int at = 0; at + INPUT.size() <= ids.size(); at += INPUT.size()) {
            digests.add(digest(String.join(" ", ids.subList(at, at + INPUT.size()))));
        }
        return digests;
    }

    /** Empty if the repository lacks the commit, or the commit lacks the file. */
    Optional<byte[]> file(String commit, String path) {
        try {
            return commit.matches("[0-9a-f]{40,64}")
                    ? Optional.of(git.run(workspace, "cat-file", "blob", commit + ":./" + path)
                            .getBytes(StandardCharsets.UTF_8))
                    : Optional.empty();
        } catch (GitException e) {
            return Optional.empty();
        }
    }

    /** False also if the repository does not have {@code other}. */
    boolean isOlder(String commit, String other) {
        return !commit.equals(other) && git.isAncestor(workspace, commit, other);
    }

    static String digest(String text) {
        return Bytes.of(text).sha256().substring(0, 16);
    }

    private String onInput(String... arguments) throws GitException {
        return git.run(workspace, words(List.of(arguments), List.of("--"), INPUT));
    }

    @SafeVarargs
    private static String[] words(List<String>... parts) {
        List<String> words = new ArrayList<>();
        for (List<String> part : parts) {
            words.addAll(part);
        }
        return words.toArray(String[]::new);
    }
}
