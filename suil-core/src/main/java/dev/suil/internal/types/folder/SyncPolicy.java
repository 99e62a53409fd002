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

    /** Why a mistake may be the reason that no item declares the entry {@code name} any more. */
    default Optional<String> doubt(String name) {
        return Optional.empty();
    }

    /** Whether an item that has left the data kept the entry {@code name} from the purge, and did not write it. */
    default boolean wasSpared(String name) {
        return false;
    }

    /** Whether the run asks to remove them in spite of any doubt. */
    default boolean isOverruled() {
        return false;
    }

    /** Whether the user's consent covers the entry {@code name}. A first purge needs it, and so does what was spared. */
    default boolean isAgreed(String name) {
        return true;
    }

    /** Whether another item fills the folder at this path, as an archive does. */
    default boolean isFilledByOther(String path) {
        return false;
    }
}
