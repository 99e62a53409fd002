package dev.suil.internal.module;

import dev.suil.resource.Bytes;
import dev.suil.resource.ModuleFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Stands in for a module's files if a comparison cannot know an item's {@code source}. That folder has nothing in it. */
record WithoutFiles(ModuleFiles all) implements ModuleFiles {

    @Override
    public List<String> moduleFiles(String folder) {
        return List.of();
    }

    @Override
    public byte[] moduleFile(String name) {
        return all.moduleFile(name);
    }

    @Override
    public Bytes moduleBytes(String name) {
        return all.moduleBytes(name);
    }

    @Override
    public boolean isExecutable(String name) {
        return all.isExecutable(name);
    }

    @Override
    public Optional<String> linkTarget(String name) {
        return all.linkTarget(name);
    }

    @Override
    public String template(String name) {
        return all.template(name);
    }

    @Override
    public Path location(String name) {
        return all.location(name);
    }
}
