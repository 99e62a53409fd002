package dev.suil.ssh.internal.git;

import dev.suil.internal.files.DiskFolder;
import dev.suil.internal.files.FileEntry;
import dev.suil.internal.files.Revision;
import dev.suil.internal.support.text.TemporaryFiles;
import dev.suil.resource.Bytes;
import dev.suil.ssh.internal.git.CommitTree.Item;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files of a checkout that may differ from its commit, also those that {@code git status} hides.
 *
 * @param ignored the paths that are no part of the revision
 */
record LocalEdits(Revision revision, GitProgram git, Set<String> ignored) {

    /** What goes to hosts byte for byte. */
    private static final Pattern SENT = Pattern.compile("(?s)modules/[^/]+/(files|templates)/.*");

    private static final Pattern CODE_OR_DATA = Pattern.compile("(?s).*\\.(ya?ml|json|java|jar|nix)");
    private static final int PATHS_PER_CALL = 100;

    /** Whether suil has read the file, or may read it for a later node. A folder is a link or a submodule here. */
    boolean isInput(String path) {
        return Stream.of(path.split("/", -1)).noneMatch(TemporaryFiles::matches)
                && (revision.known(path).isPresent()
                        || SENT.matcher(path).matches()
                        || CODE_OR_DATA.matcher(path).matches()
                        || Files.isDirectory(revision.folder().resolve(path)));
    }

    /**
     * What a commit would store for each such file.
     *
     * @param changed the output of {@code git diff-index -z}
     * @param listed the output of {@code git ls-files -v --cached --others -z}
     */
    Map<String, Item> find(String changed, String listed, String commit) throws GitException {
        DiskFolder disk = new DiskFolder(revision.folder());
        Map<String, String> modes = new TreeMap<>();
        String[] fields = changed.split("\0", 0);
        for (int at = 0; at + 1 < fields.length; at += 2) {
            modes.put(fields[at + 1], fields[at].split(" ", 3)[1]);
        }
        for (String line : listed.split("\0", 0)) {
            // H is a file that Git watches. The others are new, ignored, or assumed to be unchanged.
            if (!line.isEmpty() && !line.startsWith("H")) {
                String path = line.substring(2, line.length() - (line.endsWith("/") ? 1 : 0));
                if (isInput(path)) {
                    modes.put(path, disk.entry(path).executable() ? CommitTree.EXECUTABLE : CommitTree.FILE);
                }
            }
        }
        Map<String, Item> edits = new HashMap<>();
        Map<String, String> files = new TreeMap<>();
        Item unlikeAnyCommit = new Item("0", commit);
        modes.forEach((path, mode) -> {
            FileEntry entry = disk.entry(path);
            String link = entry.link();
            if (link != null) {
                edits.put(path, new Item(CommitTree.LINK, CommitTree.id("blob", Bytes.of(link), commit)));
            } else if (entry.kind() == FileEntry.Kind.FILE
                    && !path.contains("\n")
                    && Files.isReadable(revision.folder().resolve(path))) {
                files.put(path, mode);
            } else {
                edits.put(path, entry.exists() ? unlikeAnyCommit : Item.NONE);
            }
        });
        Iterator<String> ids = ids(files.keySet()).iterator();
        files.forEach((path, mode) -> edits.put(path, new Item(mode, ids.next())));
        withOtherLineEnds().forEach(path -> edits.put(path, unlikeAnyCommit));
        return edits;
    }

    /** Git applies its filters, such as LFS. It takes these paths from the top of the repository. */
    private List<String> ids(Set<String> paths) throws GitException {
        if (paths.isEmpty()) {
            return List.of();
        }
        String prefix = git.run(revision.folder(), "rev-parse", "--show-prefix").stripTrailing();
        String asked = paths.stream().map(path -> prefix + path + "\n").collect(Collectors.joining());
        return git.ask(revision.folder(), asked, "hash-object", "--stdin-paths")
                .lines()
                .toList();
    }

    /** The files that have CRLF here, and LF in every new clone. */
    private List<String> withOtherLineEnds() throws GitException {
        List<String> suspects = revision.paths().stream()
                .filter(path -> !ignored.contains(path)
                        && SENT.matcher(path).matches()
                        && revision.known(path).filter(LocalEdits::isCrlfText).isPresent())
                .toList();
        List<String> found = new ArrayList<>();
        for (int at = 0; at < suspects.size(); at += PATHS_PER_CALL) {
            List<String> words = new ArrayList<>(List.of("--literal-pathspecs", "ls-files", "--eol", "-z", "--"));
            words.addAll(suspects.subList(at, Math.min(suspects.size(), at + PATHS_PER_CALL)));
            for (String line :
                    git.run(revision.folder(), words.toArray(String[]::new)).split("\0", 0)) {
                String[] parts = line.split("\t", 2);
                if (parts[0].startsWith("i/lf") && parts[0].contains("eol=lf")) {
                    found.add(parts[1]);
                }
            }
        }
        return found;
    }

    private static boolean isCrlfText(Bytes content) {
        String text = content.isInMemory() ? new String(content.toArray(), StandardCharsets.ISO_8859_1) : "";
        return text.indexOf('\r') >= 0 && text.indexOf('\0') < 0 && text.contains("\r\n");
    }
}
