package dev.suil.internal.types.contract;

import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Mode;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells from permissions whether every user of a host can read a file. */
public final class FilePrivacy {

    private FilePrivacy() {}

    /** A folder whose mode is not known counts as open, unless it is a home. */
    public static boolean isPrivate(String path, int mode, Facts facts) {
        return (mode & 04) == 0
                || foldersAbove(path)
                        .anyMatch(above -> facts.has(above) && facts.get(above).isDirectory()
                                ? (facts.get(above).mode() & 01) == 0
                                : above.key().path().matches("/root|/home/[^/]+|/etc/ssl/private"));
    }

    /** The facts that decide, besides the mode of the file. */
    public static Stream<Fact<FileKey, FileState>> foldersAbove(String path) {
        return Stream.iterate(Check.parent(path), folder -> !folder.equals("/"), Check::parent)
                .map(FilesSource::attributes);
    }

    /**
     * The paths whose mode one of the resources sets, each as a folder with that mode. They stand for a host. A symbolic
     * mode counts only if it decides whether other users can enter the folder.
     */
    public static Facts declaredModes(Stream<Resource> resources) {
        Map<Fact<?, ?>, Object> states = new HashMap<>();
        resources
                .flatMap(resource -> PathAttributes.of(resource).stream())
                .filter(set ->
                        decidesEntry(set.attributes().mode()) && set.path().startsWith("/"))
                .forEach(set -> states.put(
                        FilesSource.attributes(set.path()),
                        set.attributes().predict(FileState.Type.DIRECTORY, FileState.ABSENT, "0755")));
        return Facts.of(states);
    }

    private static boolean decidesEntry(@Nullable String mode) {
        return mode != null && (new Mode(mode).of(0, true) & 01) == (new Mode(mode).of(0777, true) & 01);
    }
}
