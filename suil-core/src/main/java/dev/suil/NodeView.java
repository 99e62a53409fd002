package dev.suil;

import dev.suil.data.KeyPath;
import dev.suil.data.Value;
import dev.suil.internal.support.data.LabelMap;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The properties of a node that a condition can use, for example in a {@link PhaseRule}. */
public interface NodeView {
    String name();

    String role();

    /** The labels. The values of a list are joined with commas; {@link #labelValues} has them one by one. */
    Map<String, String> labels();

    /** The values of each label, in order. A label that is not a list has one. */
    default Map<String, List<String>> labelValues() {
        return LabelMap.values(labels());
    }

    /** The properties of the operating system, by name; empty if it is unknown. */
    Map<String, String> osValues();

    Collection<String> moduleNames();

    /** The value at {@code path} in the node's resolved data. */
    Optional<Value> get(KeyPath path);
}
