package dev.suil.internal.files;

import dev.suil.internal.support.text.Messages;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Answers from the files in {@code .git}, because the core starts no process. It notes what only Git itself can tell. */
public final class GitFromFiles implements CheckoutGaps.Git {

    private final Set<String> unchecked = new LinkedHashSet<>();

    /** What it could not answer, one sentence each. */
    public List<String> unchecked() {
        return List.copyOf(unchecked);
    }

    @Override
    public Map<String, String> moved(Path repository, List<String> submodules) {
        Map<String, String> moved = new TreeMap<>();
        index(repository).submodules().forEach((path, recorded) -> {
            if (submodules.contains(path)) {
                Optional<String> head = GitFolder.of(repository.resolve(path)).flatMap(GitFolder::head);
                if (head.isEmpty()) {
                    unchecked.add(Messages.text("GitFromFiles.format"));
                } else if (!head.get().equals(recorded)) {
                    moved.put(path, recorded);
                }
            }
        });
        return moved;
    }

    @Override
    public Optional<Boolean> descendsFrom(Path repository, String commit) {
        return Optional.empty();
    }

    @Override
    public List<String> skipped(Path repository) {
        return index(repository).skipped();
    }

    @Override
    public Map<String, String> missingFilters(Path repository, Set<String> files) {
        unchecked.add(Messages.text("GitFromFiles.filters"));
        return Map.of();
    }

    private GitIndex index(Path repository) {
        GitIndex index = GitIndex.of(repository);
        if (!index.complete()) {
            unchecked.add(Messages.text("GitFromFiles.format"));
        }
        return index;
    }
}
