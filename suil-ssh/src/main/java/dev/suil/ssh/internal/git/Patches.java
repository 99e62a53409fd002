package dev.suil.ssh.internal.git;

import dev.suil.ssh.internal.git.GitProgram.GitException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognises the work of a checkout after a rebase, a cherry-pick or a squash. The commits themselves may never be pushed,
 * so a host stores a summary: the commits below the latest ones, and a digest of each change since, with dots between.
 */
record Patches(CheckoutHistory history) {

    private static final int SUMMARISED = 16;
    private static final int COMPARED = 300;

    /** Beyond this many digests a commit gets only one, which a squash does not keep. */
    private static final int DETAILED = 24;

    private static final int DIGITS = 6;

    /** @param edited whether the uncommitted edits of tracked files count too */
    String summary(String commit, boolean edited) throws GitException {
        Set<String> bases = new LinkedHashSet<>(List.of(commit));
        List<String> latest = new ArrayList<>();
        for (String line : history.commits("--topo-order", "--parents", "--max-count=" + SUMMARISED, commit)) {
            List<String> ids = List.of(line.split(" ", 0));
            if (ids.size() > 1) {
                latest.add(ids.get(0));
                bases.addAll(ids);
            }
        }
        latest.forEach(bases::remove);
        List<String> digests = new ArrayList<>();
        String edits = edited ? history.diff("", "diff-index", commit) : "";
        for (List<String> changes :
                Stream.concat(changes(edits), changes(latest)).toList()) {
            digests.addAll(digests.size() + changes.size() > DETAILED ? List.of(digest(changes)) : changes);
        }
        return digests.isEmpty() || edited && edits.isEmpty()
                ? ""
                : String.join(".", bases) + "." + String.join(".", digests);
    }

    /** Whether the history of {@code commit} has the bases of the summary, and each change as often as the summary. */
    boolean isIn(String summary, String commit, Set<String> ancestors) {
        List<String> missing = new ArrayList<>(List.of(summary.split("\\.", 0)));
        List<String> bases = missing.stream().filter(id -> id.length() > DIGITS).toList();
        if (bases.isEmpty() || !ancestors.containsAll(bases)) {
            return false;
        }
        missing.removeAll(bases);
        try {
            List<String> since = history.commits(Stream.concat(Stream.of("--reverse", commit, "--not"), bases.stream())
                    .toArray(String[]::new));
            changes(since.subList(0, Math.min(since.size(), COMPARED))).forEach(changes -> {
                if (!missing.remove(digest(changes))) {
                    changes.forEach(missing::remove);
                }
            });
        } catch (GitException e) {
            return false; // a shallow or partial clone lacks a base, or older files
        }
        return missing.isEmpty();
    }

    private Stream<List<String>> changes(List<String> commits) throws GitException {
        return changes(
                commits.isEmpty()
                        ? ""
                        : history.diff(String.join("\n", commits) + "\n", "diff-tree", "--stdin", "--cc"));
    }

    /** The digests of the changes, for each commit that has some. */
    private static Stream<List<String>> changes(String patches) {
        return Stream.of(patches.split("(?dm)^[0-9a-f]{40,64}\n", 0))
                .filter(patch -> !patch.isBlank())
                .map(patch -> Stream.of(patch.stripLeading().split("\n(?=diff --)", 0))
                        .flatMap(file -> inFile(file).stream())
                        .toList());
    }

    /**
     * A change is a block of added and removed lines. Its place is the line before it and the less indented lines above,
     * such as the keys in YAML. Unlike Git's three lines of context, that survives an edit nearby.
     */
    private static List<String> inFile(String patch) {
        String[] parts = patch.split("\n@@ [^\n]*\n", 2);
        if (parts.length == 1 || parts[0].contains("\nold mode ")) {
            return List.of(digest(List.of(patch.strip()))); // a binary file, a mode, or the edits of a merge
        }
        List<String> digests = new ArrayList<>();
        Deque<String> place = new ArrayDeque<>();
        List<String> block = new ArrayList<>();
        for (String line : (parts[1] + "\n ").split("\n", 0)) {
            if (line.startsWith("+") || line.startsWith("-")) {
                block.add(line);
                continue;
            } else if (!block.isEmpty()) {
                block.add(parts[0].split("\n", 2)[0]);
                block.addAll(place);
                digests.add(digest(block));
                block.clear();
            }
            while (!line.isBlank() && !place.isEmpty() && indent(place.getFirst()) >= indent(line)) {
                place.pop();
            }
            if (!line.isBlank()) {
                place.push(line);
            }
        }
        return digests;
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    private static String digest(Collection<String> lines) {
        return CheckoutHistory.digest(String.join("\n", lines)).substring(0, DIGITS);
    }
}
