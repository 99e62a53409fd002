package dev.suil.ssh.internal.git;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.revision.DiskFolder;
import dev.suil.internal.revision.FileEntry;
import dev.suil.internal.revision.FileTree;
import dev.suil.internal.revision.GitFolder;
import dev.suil.internal.revision.Revision;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.internal.git.GitProgram.GitException;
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
 * Asks Git whether the {@linkplain Revision#needed needed} files are those of the commit. A checkout without submodules,
 * sparse patterns and filters starts no process. Thread-safe.
 */
public final class CheckoutGaps {

    /** The files of LFS and git-crypt show by themselves that the filter has not run. */
    private static final Pattern OTHER_FILTER = Pattern.compile("filter=(?!(lfs|git-crypt\\S*)(\\s|$))");

    private final Revision revision;
    private final GitProgram git = GitProgram.offline();
    private final Set<String> seen = new HashSet<>();
    private final Map<String, Path> realFolders = new HashMap<>();
    private final Map<Path, Place> places = new HashMap<>();
    private final Set<Path> repositories = new TreeSet<>();
    private final Map<String, Optional<Message>> older = new HashMap<>();
    private final Map<Object, Problem> errors = new LinkedHashMap<>();
    private final Map<Object, Problem> warnings = new LinkedHashMap<>();

    /**
     * @param repository the top of the innermost work tree that contains a folder; null if there is none
     * @param filtered whether a file in the folder may have another filter
     */
    private record Place(@Nullable Path repository, boolean filtered) {}

    public CheckoutGaps(Revision revision) {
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
            } catch (GitException | IOException e) {
                warnings.put("", problem(null, Messages.text("CheckoutGaps.failed", e.getMessage()), null));
            }
        }
        SuilException.throwIfAny(List.copyOf(errors.values()));
    }

    public synchronized List<Problem> warnings() {
        return List.copyOf(warnings.values());
    }

    /** Names a needed submodule that lacks the commit which the workspace's {@code commit} records for it. */
    synchronized Optional<Message> olderThanIn(String commit) {
        return older.computeIfAbsent(commit, any -> {
            try {
                return commit.matches("[0-9a-f]{40,64}") && !repositories.isEmpty()
                        ? olderThanIn(commit, place(real("")).repository())
                        : Optional.empty();
            } catch (GitException | IOException e) {
                return Optional.empty(); // the clone has only a rewritten form of the commit
            }
        });
    }

    private Optional<Message> olderThanIn(String commit, @Nullable Path outer) throws GitException, IOException {
        for (Path inner : repositories) {
            if (outer == null || !outer.equals(place(inner.getParent()).repository())) {
                continue;
            }
            String[] entry = git.run(outer, "--literal-pathspecs", "ls-tree", commit, "--", relative(outer, inner))
                    .split("\\s", 4);
            if (!entry[0].equals("160000")) {
                continue;
            }
            if (git.isAncestor(inner, entry[2], "HEAD")) {
                Optional<Message> nested = olderThanIn(entry[2], inner);
                if (nested.isPresent()) {
                    return nested;
                }
            } else if (!new CheckoutHistory(inner).isShallow()) { // a shallow one also lacks earlier commits
                return Optional.of(Message.of(
                        "CheckoutGaps.older", relative(real(""), inner), new WorkspaceCommit(entry[2], false)));
            }
        }
        return Optional.empty();
    }

    private void check() throws GitException, IOException {
        older.clear();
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
        submodules(needed.keySet());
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
    private void submodules(Set<Path> needed) throws GitException, IOException {
        Path own = place(real("")).repository();
        Map<Path, List<String>> byParent = new TreeMap<>();
        for (Path first : needed) {
            for (Path inner = first; inner != null && !inner.equals(own) && repositories.add(inner); ) {
                Path outer = place(inner.getParent()).repository();
                if (outer != null) {
                    byParent.computeIfAbsent(outer, any -> new ArrayList<>()).add(relative(outer, inner));
                }
                inner = outer;
            }
        }
        for (Map.Entry<Path, List<String>> parent : byParent.entrySet()) {
            List<String> words = new ArrayList<>(
                    List.of("--literal-pathspecs", "diff-files", "--ignore-submodules=dirty", "-z", "--"));
            words.addAll(parent.getValue());
            String[] fields =
                    git.run(parent.getKey(), words.toArray(String[]::new)).split("\0", 0);
            for (int at = 0; at + 1 < fields.length; at += 2) {
                Path submodule = parent.getKey().resolve(fields[at + 1]);
                String recorded = fields[at].split(" ", 4)[2];
                if (fields[at].startsWith(":160000 160000 ") && !git.isAncestor(submodule, recorded, "HEAD")) {
                    errors.put(
                            submodule,
                            problem(
                                    submodule,
                                    Messages.text("CheckoutGaps.stale", new WorkspaceCommit(recorded, false)),
                                    Messages.text("CheckoutGaps.staleHint")));
                }
            }
        }
    }

    /** @param needed false for a path that gets only a warning */
    private void sparse(Path repository, Map<Path, Boolean> needed) throws GitException {
        if (GitFolder.of(repository).filter(GitFolder::mayBeSparse).isEmpty()) {
            return;
        }
        // By the path that suil asks for: a layer has three spellings, and Java is a module's code too.
        NavigableMap<String, Path> omitted = new TreeMap<>();
        for (String line : git.run(repository, "ls-files", "-t", "-z").split("\0", 0)) {
            if (line.startsWith("S ")
                    && !Files.exists(repository.resolve(line.substring(2)), LinkOption.NOFOLLOW_LINKS)) {
                String path = line.substring(2);
                Path file = repository.resolve(path);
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

    private void filters(Path repository, Set<String> files) throws GitException {
        String settings = "\n" + git.run(repository, "config", "--list", "--name-only");
        String[] fields = git.ask(repository, String.join("\0", files), "check-attr", "--stdin", "-z", "filter")
                .split("\0", 0);
        for (int at = 0; at + 2 < fields.length; at += 3) {
            String filter = fields[at + 2];
            if (!filter.matches("unspecified|unset|set")
                    && OTHER_FILTER.matcher("filter=" + filter).find()
                    && !settings.contains("\nfilter." + filter + ".")) {
                warnings.putIfAbsent(
                        filter,
                        problem(
                                repository.resolve(fields[at]),
                                Messages.text("CheckoutGaps.filter", filter),
                                Messages.text("CheckoutGaps.filterHint")));
            }
        }
    }

    private Problem problem(@Nullable Path file, String message, @Nullable String hint) {
        Origin place = file == null ? null : Origin.file(relative(revision.folder(), file));
        return Problem.of(ProblemCode.WORKSPACE_INCOMPLETE, place, message).withHint(hint);
    }

    private static String relative(Path folder, Path file) {
        return folder.relativize(file).toString().replace(File.separatorChar, '/');
    }
}
