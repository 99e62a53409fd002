package dev.suil.internal.types.fields;

import dev.suil.resource.Bytes;
import dev.suil.resource.ModuleFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The files of a module with a few answers changed. All other calls go to {@link #files}. */
public interface ForwardingFiles extends ModuleFiles {

    ModuleFiles files();

    @Override
    default byte[] moduleFile(String name) {
        return files().moduleFile(name);
    }

    @Override
    default Bytes moduleBytes(String name) {
        return files().moduleBytes(name);
    }

    @Override
    default boolean isExecutable(String name) {
        return files().isExecutable(name);
    }

    @Override
    default Optional<String> linkTarget(String name) {
        return files().linkTarget(name);
    }

    @Override
    default List<String> moduleFiles(String name) {
        return files().moduleFiles(name);
    }

    @Override
    default List<String> moduleFolders(String name) {
        return files().moduleFolders(name);
    }

    @Override
    default String template(String name) {
        return files().template(name);
    }

    @Override
    default Path location(String name) {
        return files().location(name);
    }
}
