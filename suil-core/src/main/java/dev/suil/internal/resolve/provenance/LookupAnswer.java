package dev.suil.internal.resolve.provenance;

import dev.suil.data.Origin;
import dev.suil.data.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One node's answer to a lookup.
 *
 * @param values the values as inserted into the node that has the lookup; empty if this node was skipped
 * @param skips the values that were left out, with the reasons; at least one if the whole node was skipped
 */
public record LookupAnswer(String node, List<Value> values, List<Skip> skips) {

    public LookupAnswer {
        values = List.copyOf(values);
        skips = List.copyOf(skips);
    }

    /**
     * A value or a whole node that the lookup left out.
     *
     * @param place the location of the value; null if the node has no value
     */
    public record Skip(Reason reason, @Nullable Origin place) {}

    /** Why a value or a node was left out. */
    public enum Reason {
        /** The node's name does not match {@code nodes}. */
        NAME,
        /** The node has a different role. */
        ROLE,
        /** {@code self} excludes the node that has the lookup, or, with {@code only}, all other nodes. */
        SELF,
        /** The node has no value at the field. */
        NOT_SET,
        /** The value is null, an empty string or an empty list. */
        EMPTY,
        /** The value is not an IP address of the family in {@code ip}. */
        IP,
        /** The node does not have the values in {@code labels}. */
        LABELS,
        /** The node is in another environment. */
        ENVIRONMENT,
        /** The fact was never read, or has lost its value. */
        UNKNOWN
    }
}
