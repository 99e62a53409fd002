package dev.suil.internal.types.paths;

import dev.suil.internal.types.facts.PathKey;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the state of a path.
 *
 * <p>{@code known} is only a hint, to avoid sending content that is not needed. It is not part of equality: the private
 * rendering of a resource with a secret asks for the same fact as the public one.
 *
 * @param path absolute
 * @param digest true if the content of a regular file matters; only then is its digest computed
 * @param known the SHA-256, in hex, of content that need not be sent; {@code *} for any, null for none
 */
public record FileKey(String path, boolean digest, @Nullable String known) implements PathKey {

    /** Asks for everything except the content. */
    public static FileKey attributes(String path) {
        return new FileKey(path, false, null);
    }

    /** Asks for the content too. It is not sent if its digest is {@code known}. */
    public static FileKey content(String path, @Nullable String known) {
        return new FileKey(path, true, known);
    }

    /** False if {@code state} was read with another {@code known}, and so lacks content that this key needs. */
    public boolean isAnsweredBy(FileState state) {
        return !digest
                || state.sha256() == null
                || state.content() != null
                || state.size() > FilesSource.CONTENT_LIMIT
                || "*".equals(known)
                || state.sha256().equals(known);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FileKey that && path.equals(that.path) && digest == that.digest;
    }

    @Override
    public int hashCode() {
        return 2 * path.hashCode() + (digest ? 1 : 0);
    }

    @Override
    public String toString() {
        return path;
    }
}
