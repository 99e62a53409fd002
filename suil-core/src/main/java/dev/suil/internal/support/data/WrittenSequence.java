package dev.suil.internal.support.data;

import dev.suil.data.Origin;
import dev.suil.data.Written;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A list that contains a merge tag or a lookup marker, at any depth. {@code equals} ignores source locations. */
public record WrittenSequence(List<Written> items, Origin origin) implements Written {

    public WrittenSequence {
        items = List.copyOf(items);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WrittenSequence that && items.equals(that.items);
    }

    @Override
    public int hashCode() {
        return items.hashCode();
    }

    @Override
    public String toString() {
        return items.toString();
    }
}
