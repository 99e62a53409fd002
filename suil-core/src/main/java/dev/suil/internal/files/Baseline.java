package dev.suil.internal.files;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The moment at which a workspace was opened. It tells from the time of a file whether that was written later. */
final class Baseline {

    /** The clock that stamps files is behind the system's by up to this many nanoseconds. */
    static final long TICK = 10_000_000;

    /** An older lock was left by a Git that was killed. */
    private static final long LONGEST_CHECKOUT = 60_000_000_000L;

    private final long opened = now();
    private final long time;
    private final @Nullable GitFolder git;
    private final FileEntry index;
    private final Optional<String> commit;

    Baseline(Path workspace) {
        git = GitFolder.of(workspace).orElse(null);
        index = git == null ? FileEntry.NONE : git.index();
        FileEntry lock = git == null ? FileEntry.NONE : git.lock();
        // In the middle of a checkout the folder is no revision. The last one is from before Git began.
        boolean writing = lock.exists() && lock.size() == 0 && opened - lock.changed() < LONGEST_CHECKOUT;
        time = writing ? Math.min(opened, lock.changed() - 1) : opened;
        commit = git == null ? Optional.empty() : git.head();
    }

    static long now() {
        Instant now = Instant.now();
        return now.getEpochSecond() * 1_000_000_000 + now.getNano();
    }

    /** Git's commit at that moment. */
    Optional<String> commit() {
        return commit;
    }

    /** A time in the future comes from another clock, such as that of a file server or an archive, and says nothing. */
    boolean isBefore(FileEntry entry) {
        return entry.changed() > time && entry.changed() <= now() + TICK;
    }

    /** Whether a file with this time can have been written just before the moment or just after it. */
    boolean isCloseTo(long other) {
        return Math.abs(other - time) <= TICK;
    }

    /** Whether no further file can get a time that is {@linkplain #isCloseTo close}. */
    boolean isPast() {
        return now() > opened + 2 * TICK;
    }

    boolean hasGitWorkedSince() {
        // Git renames the lock to the index, so this order misses nothing.
        return git != null && (git.lock().exists() || git.index().changed() != index.changed());
    }
}
