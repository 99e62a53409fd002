package dev.suil.internal.files;

import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One folder of a tree.
 *
 * @param ignored answers {@link #isIgnored} for a path in the whole tree
 */
record Subtree(FileTree whole, String top, Predicate<String> ignored) implements FileTree {

    @Override
    public FileEntry entry(String path) {
        return whole.entry(FileTree.join(top, path));
    }

    @Override
    public List<String> names(String folder) throws IOException {
        return whole.names(FileTree.join(top, folder));
    }

    @Override
    public Optional<Bytes> content(String path, long limit) throws IOException {
        return whole.content(FileTree.join(top, path), limit);
    }

    @Override
    public Optional<Path> location(String path) {
        return whole.location(FileTree.join(top, path));
    }

    @Override
    public Path target(String path) throws IOException {
        return whole.target(FileTree.join(top, path));
    }

    @Override
    public void need(String path) {
        whole.need(FileTree.join(top, path));
    }

    @Override
    public boolean isIgnored(String folder) {
        return ignored.test(FileTree.join(top, folder));
    }

    @Override
    public String stamp(String path) {
        return whole.stamp(FileTree.join(top, path));
    }

    @Override
    public Optional<Bytes> known(String path) {
        return whole.known(FileTree.join(top, path));
    }
}
