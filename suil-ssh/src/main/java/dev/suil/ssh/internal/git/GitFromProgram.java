package dev.suil.ssh.internal.git;

import dev.suil.internal.files.CheckoutGaps;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Answers by running {@code git}. It fetches nothing. */
public final class GitFromProgram implements CheckoutGaps.Git {

    private final GitProgram git;

    public GitFromProgram(ChildEnvironment children) {
        this.git = GitProgram.offline(children);
    }

    @Override
    public Map<String, String> moved(Path repository, List<String> submodules) throws IOException {
        List<String> words =
                new ArrayList<>(List.of("--literal-pathspecs", "diff-files", "--ignore-submodules=dirty", "-z", "--"));
        words.addAll(submodules);
        List<String> fields = fields(repository, "", words.toArray(String[]::new));
        Map<String, String> moved = new TreeMap<>();
        for (int at = 0; at + 1 < fields.size(); at += 2) {
            if (fields.get(at).startsWith(":160000 160000 ")) {
                moved.put(fields.get(at + 1), fields.get(at).split(" ", 4)[2]);
            }
        }
        return moved;
    }

    @Override
    public Optional<Boolean> descendsFrom(Path repository, String commit) {
        return Optional.of(git.isAncestor(repository, commit, "HEAD"));
    }

    @Override
    public List<String> skipped(Path repository) throws IOException {
        return fields(repository, "", "ls-files", "-t", "-z").stream()
                .filter(line -> line.startsWith("S "))
                .map(line -> line.substring(2))
                .toList();
    }

    @Override
    public Map<String, String> missingFilters(Path repository, Set<String> files) throws IOException {
        List<String> settings = fields(repository, "", "config", "--list", "--name-only", "-z");
        List<String> fields = fields(repository, String.join("\0", files), "check-attr", "--stdin", "-z", "filter");
        Map<String, String> missing = new TreeMap<>();
        for (int at = 0; at + 2 < fields.size(); at += 3) {
            String filter = fields.get(at + 2);
            if (!filter.matches("unspecified|unset|set")
                    && settings.stream().noneMatch(name -> name.startsWith("filter." + filter + "."))) {
                missing.put(fields.get(at), filter);
            }
        }
        return missing;
    }

    private List<String> fields(Path repository, String input, String... words) throws IOException {
        try {
            return List.of(git.ask(repository, input, words).split("\0", 0));
        } catch (GitException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
