package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Description;
import dev.suil.resource.ResourceType.BadResource;
import java.util.Optional;

/** The fields of types that use the package index. */
record IndexFields(
        @Description("For apt, dnf and yum: update the package index before it is used. Default: no.")
        boolean updateCache,

        @Description("The same, but only if the last update is older than this number of seconds.")
        Optional<Long> cacheValidTime) {

    /** Accepts an index of any age. */
    static final IndexFields ANY = new IndexFields(false, Optional.empty());

    IndexFields {
        if (cacheValidTime.orElse(0L) < 0) {
            throw new BadResource(Messages.text("IndexFields.invalidCacheTime"));
        }
    }

    /** The maximum age of the index in seconds; empty for no limit. */
    Optional<Long> age() {
        return cacheValidTime.or(() -> updateCache ? Optional.of(0L) : Optional.empty());
    }
}
