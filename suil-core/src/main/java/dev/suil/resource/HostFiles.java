package dev.suil.resource;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.EditedFile;
import dev.suil.internal.types.edit.LineResource;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.FileType;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FilesSource;
import java.util.List;
import java.util.Optional;

/**
 * Reads and changes files as the built-in types do: in one step, and safely in folders that other users can write to.
 *
 * <p>A type can return these resources from {@link ResourceType#resources}. A resource can also use one as a part, by
 * passing on its {@code reads}, {@code needs}, {@code footprint} and {@code plan}. If that resource has a secret, a new
 * file without a stated mode is private. All methods throw {@link ResourceType.BadResource} for an invalid value.
 */
public final class HostFiles {

    private HostFiles() {}

    /** The fact for what is at {@code path}, without its content. */
    public static Fact<?, ? extends HostFile> attributes(String path) {
        return FilesSource.attributes(Check.pathBelowRoot(path));
    }

    /** The fact for what is at {@code path}, with its content. It is all that a {@link #file} at that path reads. */
    public static Fact<?, ? extends HostFile> content(String path) {
        return FilesSource.content(Check.pathBelowRoot(path), null);
    }

    /** A file with this content. */
    public static Resource file(String path, Bytes content, Permissions permissions) {
        return FileResource.of(path, content, permissions.attributes());
    }

    /** A file that is put in place only if {@code validate} succeeds. {@code %s} is the path of the new file. */
    public static Resource file(String path, Bytes content, Permissions permissions, Command validate) {
        FileType.checkValidate(Optional.of(validate));
        return new FileResource(Check.pathBelowRoot(path), content, permissions.attributes(), false, validate, false);
    }

    /** A line in a file. If it is missing, it is added at the end. A missing file is created. */
    public static Resource line(String path, String text) {
        if (text.isEmpty() || text.contains("\n") || text.contains("\0")) {
            throw new ResourceType.BadResource(Messages.text("HostFiles.notOneLine", path));
        }
        return new LineResource(
                new EditedFile(Check.pathBelowRoot(path), true, null, false), text, null, Anchor.END, false);
    }

    /** A directory. Missing parent directories are created. */
    public static Resource directory(String path, Permissions permissions) {
        return DirectoryResource.of(path, permissions.attributes());
    }

    /** A symbolic link. */
    public static Resource link(String path, String target) {
        Check.noNul(List.of(target));
        return LinkResource.of(Check.pathBelowRoot(path), target);
    }

    /** No file or link at {@code path}. */
    public static Resource absent(String path) {
        return FileResource.absent(path);
    }

    /** The path that a fact of this class or of {@link HostChecks} asks about. */
    static Optional<String> path(Fact<?, ?> fact) {
        if (fact.key() instanceof FileKey file) {
            return Optional.of(file.path());
        }
        return fact.key() instanceof CommandCheck.Exists exists ? Optional.of(exists.path()) : Optional.empty();
    }
}
