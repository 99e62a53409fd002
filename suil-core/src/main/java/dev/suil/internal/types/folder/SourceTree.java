package dev.suil.internal.types.folder;

import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.resource.Bytes;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.Resource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The files, links and folders of a folder in a module, by their relative paths. Each folder precedes its entries. */
public final class SourceTree {

    public static final SourceTree EMPTY = new SourceTree(Map.of());

    private static final Bytes NONE = Bytes.of("");
    private static final Entry FOLDER = new Entry(Type.DIRECTORY, NONE, false, "");

    private final Map<String, Entry> entries;
    private final String digest;

    /**
     * @param content empty unless it is a file
     * @param target empty unless it is a link
     */
    public record Entry(Type type, Bytes content, boolean executable, String target) {
        public boolean isFolder() {
            return type == Type.DIRECTORY;
        }
    }

    private SourceTree(Map<String, Entry> entries) {
        this.entries = Collections.unmodifiableMap(entries);
        StringBuilder all = new StringBuilder();
        for (Map.Entry<String, Entry> named : entries.entrySet()) {
            Entry one = named.getValue();
            all.append(named.getKey()).append('\0').append(one.target()).append('\0');
            all.append(one.type() == Type.FILE ? one.content().sha256() : "").append(one.executable() ? "x\0" : "\0");
        }
        this.digest = "sha256:" + Bytes.of(all.toString()).sha256();
    }

    /** @throws dev.suil.resource.ResourceType.BadResource if the folder is missing or has no file */
    static SourceTree read(ModuleFiles files, String source) {
        List<String> names = new ArrayList<>(files.moduleFiles(source));
        Map<String, Entry> entries = new LinkedHashMap<>();
        files.moduleFolders(source).forEach(folder -> entries.put(folder, FOLDER));
        for (String name : names) {
            if (!entries.containsKey(parent(name))) {
                for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
                    entries.putIfAbsent(name.substring(0, slash), FOLDER);
                }
            }
            entries.put(name, entry(files, source, name));
        }
        return new SourceTree(entries);
    }

    /**
     * The tree of the resources that a {@code source} without {@code sync} has become. They do not tell which files were
     * executable, so that stays as in this tree.
     */
    SourceTree replacedBy(String path, List<Resource> copies) {
        Map<String, Entry> others = new LinkedHashMap<>();
        for (Resource copy : copies) {
            Resource own = BuiltInResource.innermost(copy);
            String name = own.id().name().substring(path.length() + 1);
            Entry entry = FOLDER;
            if (own instanceof FileResource file) {
                entry = new Entry(
                        Type.FILE,
                        Objects.requireNonNull(file.content()),
                        entries.getOrDefault(name, FOLDER).executable(),
                        "");
            } else if (own instanceof LinkResource link) {
                entry = new Entry(Type.LINK, NONE, false, Objects.requireNonNull(link.target()));
            }
            others.put(name, entry);
        }
        return new SourceTree(others);
    }

    /** A link that leaves the folder counts as the file to which it leads. */
    static Entry entry(ModuleFiles files, String source, String name) {
        String from = source + "/" + name;
        Optional<String> target = files.linkTarget(from);
        return target.isPresent() && staysBelow(name, target.get())
                ? new Entry(Type.LINK, NONE, false, target.get())
                : new Entry(Type.FILE, files.moduleBytes(from), files.isExecutable(from), "");
    }

    private static boolean staysBelow(String name, String target) {
        Path inside = Path.of(name).resolveSibling(target).normalize();
        return !inside.isAbsolute() && !inside.startsWith("..");
    }

    /** The folder of a relative path; empty for the top. */
    static String parent(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    public Map<String, Entry> entries() {
        return entries;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SourceTree that && digest.equals(that.digest);
    }

    @Override
    public int hashCode() {
        return digest.hashCode();
    }

    /** A digest of all names, contents, targets and executable bits. */
    @Override
    public String toString() {
        return digest;
    }
}
