package dev.suil.internal.support.data;

import dev.suil.data.Entries;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import org.jspecify.annotations.Nullable;

/** A mapping that contains a merge tag or a lookup marker, at any depth. {@code equals} ignores source locations. */
public record WrittenMapping(Entries<Written> entries, Origin origin) implements Written {

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WrittenMapping that && entries.equals(that.entries);
    }

    @Override
    public int hashCode() {
        return entries.hashCode();
    }

    @Override
    public String toString() {
        return entries.toString();
    }
}
