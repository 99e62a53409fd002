package dev.suil.ssh.internal.git;

import dev.suil.internal.files.DiskFolder;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.Revision;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.WrittenSource;
import dev.suil.resource.Bytes;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sources of all {@code directory} items with {@code sync}. What Git ignores in them is no part of a revision, unless
 * another item uses it too. They come from the text of the modules, so they are the same for each node.
 */
final class SyncedSources {

    private final Revision revision;
    private final GitProgram git;
    private final Set<String> folders = new TreeSet<>();

    /** The sources of other items that lie inside those folders. */
    private final Set<String> shared = new TreeSet<>();

    SyncedSources(Revision revision, GitProgram git) {
        this.revision = revision;
        this.git = git;
        DiskFolder disk = new DiskFolder(revision.folder());
        try {
            for (String name : disk.names("modules")) {
                // Git lists nothing behind a link.
                if (disk.entry("modules/" + name).link() == null) {
                    add("modules/" + name + "/", sources(disk, "modules/" + name));
                }
            }
        } catch (IOException e) {
            // Whoever needs the modules reports it.
        }
    }

    /** The revision is not asked to read more, because it refuses a file that was written since. */
    private List<WrittenSource> sources(DiskFolder disk, String module) {
        String path = disk.stored(module + "/" + ModuleFolder.YAML);
        try {
            Optional<Bytes> known = revision.known(path);
            return (known.isPresent() || !disk.isFile(path) ? known : disk.content(path, Revision.LARGE))
                    .map(Bytes::toArray)
                    .filter(yaml -> new String(yaml, StandardCharsets.UTF_8).contains("sync"))
                    .map(WrittenSource::in)
                    .orElse(List.of());
        } catch (IOException | UncheckedIOException e) {
            return List.of(); // whoever needs the module reports it
        }
    }

    private void add(String module, List<WrittenSource> sources) {
        List<WrittenSource> others =
                sources.stream().filter(source -> !source.synced()).toList();
        for (WrittenSource synced :
                sources.stream().filter(WrittenSource::synced).toList()) {
            String path = synced.path() + "/";
            if (others.stream().noneMatch(other -> !other.templated() && path.startsWith(other.path() + "/"))) {
                folders.add(module + synced.path());
                others.stream()
                        .filter(other -> (other.path() + "/").startsWith(path))
                        .forEach(other -> shared.add(module + other.path()));
            }
        }
    }

    /** The options that keep {@code git ls-files --others} from entering the sources. */
    List<String> exclusions() throws GitException {
        if (folders.isEmpty()) {
            return List.of();
        }
        String prefix = git.run(revision.folder(), "rev-parse", "--show-prefix").stripTrailing();
        return folders.stream()
                .map(folder -> "--exclude=/" + (prefix + folder).replaceAll("[\\\\*?\\[]", "\\\\$0") + "/")
                .toList();
    }

    /** The files in the sources that count, as {@code git ls-files -v --cached --others -z} prints them. */
    String listing() throws GitException {
        return list(folders, "--cached", "--exclude-standard") + list(shared);
    }

    private String list(Collection<String> paths, String... options) throws GitException {
        List<String> words = new ArrayList<>(List.of("--literal-pathspecs", "ls-files", "-v", "--others", "-z"));
        words.addAll(List.of(options));
        words.add("--");
        words.addAll(paths);
        return paths.isEmpty() ? "" : git.run(revision.folder(), words.toArray(String[]::new));
    }

    /**
     * The paths that the revision has read or listed, and that do not count. Git is asked about single files only where it
     * does not ignore their folder.
     *
     * @param listing the result of {@link #listing}
     */
    Set<String> ignored(String listing) {
        if (folders.isEmpty()) {
            return Set.of();
        }
        Set<String> listed = Stream.of(listing.split("\0", 0))
                .filter(line -> !line.isEmpty())
                .map(line -> line.substring(2))
                .collect(Collectors.toSet());
        Set<String> unlisted = new HashSet<>();
        for (String path : revision.paths()) {
            unlisted.add(path);
            revision.listed(path).orElse(List.of()).forEach(name -> unlisted.add(FileTree.join(path, name)));
        }
        unlisted.removeIf(path -> listed.contains(path) || !isIn(folders, path) || isIn(shared, path));
        IgnoreRules rules = new IgnoreRules(git, revision.folder());
        Set<String> whole = rules.folders(unlisted.stream()
                .filter(path -> revision.listed(path).isPresent())
                .toList());
        Set<String> ignored = unlisted.stream()
                .filter(path -> whole.contains(path) || whole.contains(FileTree.parent(path)))
                .collect(Collectors.toCollection(HashSet::new));
        unlisted.removeAll(ignored);
        ignored.addAll(rules.files(unlisted));
        return ignored;
    }

    private static boolean isIn(Set<String> tops, String path) {
        String above = path;
        while (!above.isEmpty() && !tops.contains(above)) {
            above = FileTree.parent(above);
        }
        return !above.isEmpty();
    }
}
