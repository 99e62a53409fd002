package dev.suil.internal.support.data;

import org.jspecify.annotations.Nullable;

/** The host facts of a node that is declared without its host. They record what the declaration reads. */
public interface UnreadHost {
    void readsOs();

    /** The init system; null if it is not saved. */
    @Nullable
    Object savedInit();
}
