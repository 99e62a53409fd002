package dev.suil.internal.files;

import dev.suil.internal.support.text.YamlFiles;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Files by their relative path, such as {@code templates/page}. The empty path is the folder itself. */
public interface FileTree {

    /** What is at {@code path}. */
    FileEntry entry(String path);

    /** The names in a folder, sorted and without temporary files; none if there is no such folder. */
    List<String> names(String folder) throws IOException;

    /**
     * The content of a file; empty if nothing is there.
     *
     * @param limit the size above which the content stays on the disk
     */
    Optional<Bytes> content(String path, long limit) throws IOException;

    /** The content of a file, if this tree has read and kept it. */
    default Optional<Bytes> known(String path) {
        return Optional.empty();
    }

    /** Where {@code path} is, for messages and for other programs; empty if it is on no file system. */
    Optional<Path> location(String path);

    /** The {@link #location} of something that exists, with all links resolved. */
    Path target(String path) throws IOException;

    /** A text that is different after the file was written. It costs less than the content. */
    default String stamp(String path) {
        return entry(path).toString();
    }

    /** Notes that a run depends on all that Git has at {@code path}. See {@link Revision#needed}. */
    default void need(String path) {}

    /** Whether a comparison leaves out the files of {@code folder}. See {@link Revision#ignore}. */
    default boolean isIgnored(String folder) {
        return false;
    }

    default boolean isFile(String path) {
        return entry(path).kind() == FileEntry.Kind.FILE;
    }

    default boolean isFolder(String path) {
        return entry(path).kind() == FileEntry.Kind.FOLDER;
    }

    /** Whether a link on the way to {@code path} ends outside this folder. */
    default boolean leadsOut(String path) throws IOException {
        for (String part = path; !part.isEmpty(); part = parent(part)) {
            if (entry(part).link() != null) {
                return entry(path).exists() && !target(path).startsWith(target(""));
            }
        }
        return false;
    }

    /** The {@code .yml} file for a {@code .yaml} path, if only that exists; otherwise {@code path}. */
    default String stored(String path) {
        String yml = YamlFiles.asYml(path);
        return !entry(path).exists() && isFile(yml) ? yml : path;
    }

    default FileTree below(String folder) {
        return new Subtree(this, folder, this::isIgnored);
    }

    static String join(String folder, String name) {
        return folder.isEmpty() ? name : name.isEmpty() ? folder : folder + "/" + name;
    }

    static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }
}
