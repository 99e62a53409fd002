package dev.suil.ssh.internal.git;

import dev.suil.internal.support.text.TemporaryFiles;
import dev.suil.internal.workspace.revision.FileEntry;
import dev.suil.internal.workspace.revision.FileTree;
import dev.suil.internal.workspace.revision.Revision;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The files of a workspace in one commit. */
final class CommitTree {

    private static final String EXECUTABLE = "100755";
    private static final String LINK = "120000";
    private static final int SHA1_DIGITS = 40;

    private record Item(String mode, String id) {}

    private final Map<String, Item> items = new HashMap<>();
    private final Map<String, Set<String>> folders = new HashMap<>();

    /** @param listing the output of {@code git ls-tree -r -t -z} */
    CommitTree(String listing) {
        for (String line : listing.split("\0", 0)) {
            String[] parts = line.split("[ \t]", 4);
            if (parts.length == 4) {
                String path = parts[3];
                String name = path.substring(path.lastIndexOf('/') + 1);
                items.put(path, new Item(parts[0], parts[2]));
                if (!TemporaryFiles.matches(name)) {
                    folders.computeIfAbsent(FileTree.parent(path), folder -> new HashSet<>())
                            .add(name);
                }
            }
        }
    }

    /** Whether all that {@code revision} has read is in the commit. In doubt, as behind a link or a filter, it is not. */
    boolean has(Revision revision) {
        return revision.paths().stream().allMatch(path -> path.isEmpty() || has(revision, path));
    }

    private boolean has(Revision revision, String path) {
        FileEntry entry = revision.files().entry(path);
        Item item = items.get(path);
        String link = entry.link();
        if (item == null) {
            return !entry.exists() || entry.kind() == FileEntry.Kind.FOLDER && link == null; // Git has no empty folders
        } else if (link != null) {
            return item.mode().equals(LINK) && is(item, Bytes.of(link));
        }
        return entry.exists()
                && entry.executable() == item.mode().equals(EXECUTABLE)
                && revision.known(path).map(content -> is(item, content)).orElse(true)
                && revision.listed(path)
                        .map(names -> hasNames(revision, path, names))
                        .orElse(true);
    }

    /** A folder that the commit lacks only counts through the files that were read in it. */
    private boolean hasNames(Revision revision, String folder, List<String> names) {
        Set<String> committed = folders.getOrDefault(folder, Set.of());
        return Set.copyOf(names).containsAll(committed)
                && names.stream()
                        .allMatch(name -> committed.contains(name)
                                || Files.isDirectory(
                                        revision.folder().resolve(folder).resolve(name)));
    }

    private static boolean is(Item item, Bytes content) {
        try (InputStream in = content.open()) {
            MessageDigest digest = MessageDigest.getInstance(item.id().length() == SHA1_DIGITS ? "SHA-1" : "SHA-256");
            digest.update(("blob " + content.length() + "\0").getBytes(StandardCharsets.US_ASCII));
            in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return HexFormat.of().formatHex(digest.digest()).equals(item.id());
        } catch (IOException | NoSuchAlgorithmException e) {
            return false;
        }
    }
}
