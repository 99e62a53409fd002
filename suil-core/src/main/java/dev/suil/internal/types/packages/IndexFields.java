package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Description;
import dev.suil.resource.ResourceType.BadResource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fields of types that use the package index. */
record IndexFields(
        @Description("For apt, dnf and yum: update the package index before it is used. Default: only for the newest"
                + " versions, if it is older than an hour.")
        Optional<Boolean> updateCache,

        @Description("Update the index if its last update is older than this number of seconds.")
        Optional<Long> cacheValidTime) {

    static final IndexFields UNSET = new IndexFields(Optional.empty(), Optional.empty());

    private static final long HOUR = 3600;

    IndexFields {
        if (cacheValidTime.orElse(0L) < 0) {
            throw new BadResource(Messages.text("IndexFields.invalidCacheTime"));
        }
    }

    /** The maximum age of the index in seconds that the fields state; empty for no limit. */
    Optional<Long> age() {
        return cacheValidTime.or(() -> updateCache.filter(on -> on).map(on -> 0L));
    }

    /** The index in which the newest versions are looked up. */
    PackageIndex newest(@Nullable String release) {
        return equals(UNSET) ? new PackageIndex(HOUR, release, true) : new PackageIndex(age().orElse(null), release);
    }

    /** The index for an installation of any version, or of an exact one. */
    PackageIndex stated() {
        return new PackageIndex(age().orElse(null), null);
    }
}
