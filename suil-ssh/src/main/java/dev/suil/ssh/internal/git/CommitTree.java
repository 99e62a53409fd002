package dev.suil.ssh.internal.git;

import dev.suil.internal.files.FileEntry;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.Revision;
import dev.suil.internal.support.text.TemporaryFiles;
import dev.suil.resource.Bytes;
import java.io.ByteArrayOutputStream;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The files of a workspace in one commit. */
final class CommitTree {

    static final String FILE = "100644";
    static final String EXECUTABLE = "100755";
    private static final String FOLDER = "040000";
    static final String LINK = "120000";
    private static final int SHA1_DIGITS = 40;

    record Item(String mode, String id) {
        static final Item NONE = new Item("", "");
    }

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

    /**
     * Whether all that {@code revision} has read is in the commit. In doubt, as behind a link or a filter, it is not.
     *
     * @param ignored the paths that the commit may lack
     */
    boolean has(Revision revision, Set<String> ignored) {
        return revision.paths().stream().allMatch(path -> path.isEmpty() || has(revision, path, ignored));
    }

    private boolean has(Revision revision, String path, Set<String> ignored) {
        FileEntry entry = revision.files().entry(path);
        Item item = items.get(path);
        String link = entry.link();
        if (item == null) {
            // Git has no empty folders.
            return ignored.contains(path) || !entry.exists() || entry.kind() == FileEntry.Kind.FOLDER && link == null;
        } else if (link != null) {
            return item.mode().equals(LINK) && is(item, Bytes.of(link));
        }
        return entry.exists()
                && entry.executable() == item.mode().equals(EXECUTABLE)
                && revision.known(path).map(content -> is(item, content)).orElse(true)
                && revision.listed(path)
                        .map(names -> hasNames(revision, path, names, ignored))
                        .orElse(true);
    }

    /** A folder that the commit lacks only counts through the files that were read in it. */
    private boolean hasNames(Revision revision, String folder, List<String> names, Set<String> ignored) {
        Set<String> committed = folders.getOrDefault(folder, Set.of());
        return Set.copyOf(names).containsAll(committed)
                && names.stream()
                        .allMatch(name -> committed.contains(name)
                                || ignored.contains(FileTree.join(folder, name))
                                || Files.isDirectory(
                                        revision.folder().resolve(folder).resolve(name)));
    }

    boolean holds(String path, Item item) {
        return items.getOrDefault(path, Item.NONE).equals(item);
    }

    /** The ids that {@code paths} would have in a commit with these edits; an empty string for one that would be missing. */
    List<String> idsWith(Map<String, Item> edits, List<String> paths) {
        NavigableMap<String, Item> files = new TreeMap<>(items);
        files.putAll(edits);
        files.values().removeIf(item -> item.equals(Item.NONE) || item.mode().equals(FOLDER));
        return paths.stream().map(path -> item(path, files).id()).toList();
    }

    /** Git sorts a folder as if its name ended in a slash, which is the order of the whole paths. */
    private static Item item(String path, NavigableMap<String, Item> files) {
        Map<String, Item> entries = new LinkedHashMap<>();
        for (String below : files.subMap(path + "/", path + (char) ('/' + 1)).keySet()) {
            entries.computeIfAbsent(
                    below.substring(path.length() + 1).split("/", 2)[0], name -> item(path + "/" + name, files));
        }
        if (entries.isEmpty()) {
            return files.getOrDefault(path, Item.NONE);
        }
        ByteArrayOutputStream tree = new ByteArrayOutputStream();
        entries.forEach((name, entry) -> {
            tree.writeBytes((entry.mode() + " " + name + "\0").getBytes(StandardCharsets.UTF_8));
            tree.writeBytes(HexFormat.of().parseHex(entry.id()));
        });
        return new Item(
                FOLDER.substring(1),
                id(
                        "tree",
                        Bytes.of(tree.toByteArray()),
                        entries.values().iterator().next().id()));
    }

    private static boolean is(Item item, Bytes content) {
        return id("blob", content, item.id()).equals(item.id());
    }

    /** The id of an object in the repository that has the id {@code sample}; empty if it cannot be read. */
    static String id(String type, Bytes content, String sample) {
        try (InputStream in = content.open()) {
            MessageDigest digest = MessageDigest.getInstance(sample.length() == SHA1_DIGITS ? "SHA-1" : "SHA-256");
            digest.update((type + " " + content.length() + "\0").getBytes(StandardCharsets.US_ASCII));
            in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return HexFormat.of().formatHex(digest.digest());
        } catch (IOException | NoSuchAlgorithmException e) {
            return "";
        }
    }
}
