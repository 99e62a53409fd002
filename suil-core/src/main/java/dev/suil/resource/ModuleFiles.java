package dev.suil.resource;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files and templates of the module that declares a resource. The methods throw {@link ResourceType.BadResource} if
 * a file is missing.
 */
public interface ModuleFiles {

    /** The content of {@code files/<name>}, which may fill at most a tenth of the heap. */
    byte[] moduleFile(String name);

    /** The content of {@code files/<name>}, of any size: a large file stays on the disk. */
    default Bytes moduleBytes(String name) {
        return Bytes.of(moduleFile(name));
    }

    /** Whether {@code files/<name>} is executable. */
    boolean isExecutable(String name);

    /** The target of {@code files/<name>} as written, if that is a link; otherwise empty. */
    Optional<String> linkTarget(String name);

    /** The sorted, relative paths of all files under {@code files/<folder>}, except {@code .git}. Never empty. */
    List<String> moduleFiles(String folder);

    /** The sorted, relative paths of all folders under {@code files/<folder>}, including empty ones. */
    default List<String> moduleFolders(String folder) {
        return List.of();
    }

    /** The rendered text of {@code templates/<name>}. */
    String template(String name);

    /**
     * The absolute path of the module's file {@code name}, for use by a local program. An empty name gives the module's
     * folder.
     */
    Path location(String name);
}
