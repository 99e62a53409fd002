package dev.suil.internal.module;

import dev.suil.internal.types.fields.ForwardingFiles;
import dev.suil.resource.ModuleFiles;
import java.util.List;

/** Stands in for a module's files if a comparison cannot know an item's {@code source}. That folder has nothing in it. */
record WithoutFiles(ModuleFiles files) implements ForwardingFiles {

    @Override
    public List<String> moduleFiles(String folder) {
        return List.of();
    }

    @Override
    public List<String> moduleFolders(String folder) {
        return List.of();
    }
}
