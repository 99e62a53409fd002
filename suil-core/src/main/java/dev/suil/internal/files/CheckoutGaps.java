package dev.suil.internal.files;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the {@linkplain Revision#needed needed} files are those of the commit. A checkout without submodules,
 * sparse patterns and filters asks nothing of {@link Git}. Thread-safe.
 */
public final class CheckoutGaps {

    /** The files of LFS and git-crypt show by themselves that the filter has not run. */
    private static final Pattern OTHER_FILTER = Pattern.compile("filter=(?!(lfs|git-crypt\\S*)(\\s|$))");

    private static final int SHORT_COMMIT = 7;

    private final Revision revision;
    private final Git git;
    private final Set<String> seen = new HashSet<>();
    private final Map<String, Path> realFolders = new HashMap<>();
    private final Map<Path, Place> places = new HashMap<>();
    private final Map<Path, Path> submodules = new HashMap<>();

    private final Map<Object, Problem> errors = new LinkedHashMap<>();
    private final Map<Object, Problem> warnings = new LinkedHashMap<>();

    /**
     * @param repository the top of the innermost work tree that contains a folder; null if there is none
     * @param filtered whether a file in the folder may have another filter
     */
    private record Place(@Nullable Path repository, boolean filtered) {}

    /** Answers questions about a work tree. Paths are relative to its top. */
    public interface Git {

        /** Those of {@code submodules} that are not at the commit which the index records, each with that commit. */
        Map<String, String> moved(Path repository, List<String> submodules) throws IOException;

        /** Whether the checked-out commit descends from {@code commit}; empty if that is unknown. */
        Optional<Boolean> descendsFrom(Path repository, String commit);

        /** The files that the index marks as outside the work tree. */
        List<String> skipped(Path repository) throws IOException;

        /** Those of {@code files} that have a filter which the clone has not configured, each with its name. */
        Map<String, String> missingFilters(Path repository, Set<String> files) throws IOException;
    }

    public CheckoutGaps(Revision revision, Git git) {
        this.git = git;
        this.revision = revision;
    }

    /** Runs {@code reading}, then {@link #require}. A gap replaces the errors of the data, because it may be their cause. */
    public <T> T after(Supplier<T> reading) {
        T result;
        try {
            result = reading.get();
        } catch (SuilException e) {
            require();
            throw e;
        }
        require();
        return result;
    }

    /** @throws SuilException if a file that was needed so far is in a stale submodule, or outside a sparse checkout */
    public synchronized void require() {
        if (revision.needed().size() != seen.size() && DiskFolder.isReal(revision.folder())) {
            try {
                check();
            } catch (IOException e) {
                warnings.put("", problem(null, Messages.text("CheckoutGaps.failed", e.getMessage()), null));
            }
        }
        SuilException.throwIfAny(List.copyOf(errors.values()));
    }

    public synchronized List<Problem> warnings() {
        return List.copyOf(warnings.values());
    }

    /** The needed submodules, each with the work tree around it. An outer one comes first. */
    public synchronized Map<Path, Path> submodules() {
        return new TreeMap<>(submodules);
    }

    private void check() throws IOException {
        Map<Path, Map<Path, Boolean>> needed = new TreeMap<>();
        Map<Path, Set<String>> filtered = new TreeMap<>();
        for (String need : revision.needed()) {
            if (!seen.add(need)) {
                continue;
            }
            String path = need.endsWith("/") ? FileTree.parent(need) : need;
            FileEntry entry = revision.paths().contains(path) ? revision.files().entry(path) : FileEntry.NONE;
            boolean folder = entry.kind() == FileEntry.Kind.FOLDER;
            Path real = folder || entry.link() != null
                    ? real(path)
                    : real(FileTree.parent(path)).resolve(path.substring(path.lastIndexOf('/') + 1));
            Place place = place(folder ? real : real.getParent());
            Path repository = place.repository();
            if (repository != null) {
                needed.computeIfAbsent(repository, any -> new HashMap<>())
                        .merge(real, path.equals(need), Boolean::logicalOr);
                if (entry.kind() == FileEntry.Kind.FILE && place.filtered()) {
                    filtered.computeIfAbsent(repository, any -> new TreeSet<>()).add(relative(repository, real));
                }
            }
        }
        stale(needed.keySet());
        for (Map.Entry<Path, Map<Path, Boolean>> one : needed.entrySet()) {
            sparse(one.getKey(), one.getValue());
        }
        for (Map.Entry<Path, Set<String>> one : filtered.entrySet()) {
            filters(one.getKey(), one.getValue());
        }
    }

    /** Follows the links, as far as the path exists. */
    private Path real(String path) throws IOException {
        Path real = realFolders.get(path);
        if (real == null) {
            real = revision.folder().resolve(path).toFile().getCanonicalFile().toPath();
            realFolders.put(path, real);
        }
        return real;
    }

    private Place place(@Nullable Path folder) throws IOException {
        if (folder == null) {
            return new Place(null, false);
        }
        Place place = places.get(folder);
        if (place == null) {
            place = folder.resolve(".git").toFile().exists() ? new Place(folder, false) : place(folder.getParent());
            Path attributes = folder.resolve(".gitattributes");
            if (place.repository() != null
                    && attributes.toFile().isFile()
                    && OTHER_FILTER
                            .matcher(Files.readString(attributes, StandardCharsets.ISO_8859_1))
                            .find()) {
                place = new Place(place.repository(), true);
            }
            places.put(folder, place);
        }
        return place;
    }

    /** Checks these repositories, and those around them. The commit of the workspace's own is the checkout's choice. */
    private void stale(Set<Path> needed) throws IOException {
        Path own = place(real("")).repository();
        Map<Path, List<String>> byParent = new TreeMap<>();
        for (Path first : needed) {
            for (Path inner = first; inner != null && !inner.equals(own) && !submodules.containsKey(inner); ) {
                Path outer = place(inner.getParent()).repository();
                if (outer != null) {
                    submodules.put(inner, outer);
                    byParent.computeIfAbsent(outer, any -> new ArrayList<>()).add(relative(outer, inner));
                }
                inner = outer;
            }
        }
        for (Map.Entry<Path, List<String>> parent : byParent.entrySet()) {
            git.moved(parent.getKey(), parent.getValue()).forEach((path, recorded) -> {
                Path submodule = parent.getKey().resolve(path);
                Optional<Boolean> ahead = git.descendsFrom(submodule, recorded);
                String commit = recorded.substring(0, SHORT_COMMIT);
                if (ahead.isEmpty()) {
                    warnings.put(
                            submodule,
                            problem(
                                    submodule,
                                    Messages.text("CheckoutGaps.moved", commit),
                                    Messages.text("CheckoutGaps.movedHint")));
                } else if (!ahead.get()) {
                    errors.put(
                            submodule,
                            problem(
                                    submodule,
                                    Messages.text("CheckoutGaps.stale", commit),
                                    Messages.text("CheckoutGaps.staleHint")));
                }
            });
        }
    }

    /** @param needed false for a path that gets only a warning */
    private void sparse(Path repository, Map<Path, Boolean> needed) throws IOException {
        if (GitFolder.of(repository).filter(GitFolder::mayBeSparse).isEmpty()) {
            return;
        }
        // By the path that suil asks for: a layer has three spellings, and Java is a module's code too.
        NavigableMap<String, Path> omitted = new TreeMap<>();
        for (String path : git.skipped(repository)) {
            Path file = repository.resolve(path);
            if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                omitted.put(path, file);
                omitted.putIfAbsent(path.replaceFirst("\\.(yml|json)$", ".yaml"), file);
                omitted.putIfAbsent(
                        path.replaceFirst("(modules/[^/]+/)(?!files/|tests/).*\\.(java|jar)$", "$1module.yaml"), file);
            }
        }
        needed.forEach((real, strictly) -> {
            String path = relative(repository, real);
            Path file = omitted.subMap(path + "/", path + (char) ('/' + 1)).values().stream()
                    .findFirst()
                    .orElse(null);
            for (String above = path; file == null && !above.isEmpty(); above = FileTree.parent(above)) {
                file = omitted.get(above);
            }
            if (file != null) {
                (strictly ? errors : warnings)
                        .put(
                                file,
                                problem(
                                        file,
                                        Messages.text("CheckoutGaps.sparse"),
                                        Messages.text("CheckoutGaps.sparseHint")));
            }
        });
    }

    private void filters(Path repository, Set<String> files) throws IOException {
        git.missingFilters(repository, files).forEach((file, filter) -> {
            if (OTHER_FILTER.matcher("filter=" + filter).find()) {
                warnings.putIfAbsent(
                        filter,
                        problem(
                                repository.resolve(file),
                                Messages.text("CheckoutGaps.filter", filter),
                                Messages.text("CheckoutGaps.filterHint")));
            }
        });
    }

    private Problem problem(@Nullable Path file, String message, @Nullable String hint) {
        Origin place = file == null ? null : Origin.file(relative(revision.folder(), file));
        return Problem.of(ProblemCode.WORKSPACE_INCOMPLETE, place, message).withHint(hint);
    }

    /** The path of {@code file} as Git writes it. */
    public static String relative(Path folder, Path file) {
        return folder.relativize(file).toString().replace(File.separatorChar, '/');
    }
}
