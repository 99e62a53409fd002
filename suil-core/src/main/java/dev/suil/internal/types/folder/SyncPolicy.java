package dev.suil.internal.types.folder;

import java.util.Optional;

/** What a run lets a synced folder remove. The defaults are for a plan without a host, as in a module's test. */
public interface SyncPolicy {

    SyncPolicy OPEN = new SyncPolicy() {};

    /** Whether the last apply synced the folder too. Otherwise its list on the host is from an archive, or outdated. */
    default boolean wasSynced() {
        return true;
    }

    /** Why a mistake may be the reason that files go. Ask only if some do, because the answer can need Git. */
    default Optional<String> doubt() {
        return Optional.empty();
    }

    /** Whether the run asks to remove them in spite of any doubt. */
    default boolean isOverruled() {
        return false;
    }

    /** Whether the first purge may delete the entry {@code name}, because the user's consent covers it. */
    default boolean isAgreed(String name) {
        return true;
    }

    /** Whether another item fills the folder at this path, as an archive does. */
    default boolean isFilledByOther(String path) {
        return false;
    }
}
