package dev.suil.internal.files;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What is at a path. All parts but {@code link} describe what a link points to.
 *
 * @param link the target of a link as written; null for anything else
 * @param key tells this file from another one that takes its place; null if the file system has nothing like that
 * @param changed when it was last changed, in nanoseconds since 1970
 */
public record FileEntry(
        Kind kind,
        long size,
        boolean executable,
        @Nullable String link,
        @Nullable Object key,
        long changed) {

    public static final FileEntry NONE = of(Kind.NONE);

    /** {@code OTHER} is a device, a pipe, or something that this user may not look at. */
    public enum Kind {
        FILE,
        FOLDER,
        OTHER,
        NONE
    }

    public static FileEntry of(Kind kind) {
        return new FileEntry(kind, 0, false, null, null, 0);
    }

    public boolean exists() {
        return kind != Kind.NONE;
    }

    /** Whether both are the same file or folder, whatever they contain. */
    boolean isSameFile(FileEntry other) {
        return kind == other.kind && Objects.equals(key, other.key);
    }

    /** Whether one can stand for the other, if they have the same content. */
    boolean isLike(FileEntry other) {
        return kind == other.kind && executable == other.executable && Objects.equals(link, other.link);
    }
}
