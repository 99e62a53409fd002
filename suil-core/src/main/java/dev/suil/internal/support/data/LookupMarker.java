package dev.suil.internal.support.data;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A {@code !LOOKUP}: it is replaced by values that are read from other nodes.
 *
 * @param field the path to read on each node: in its data, or with {@code fact} in its saved facts
 * @param nodes the glob that node names must match
 * @param role the role that nodes must have; null for any
 * @param ip the IP addresses to keep
 * @param format the parts of the string that is built from each value; null to keep the value unchanged
 * @param self whether the node that has the marker is searched too
 * @param one whether the result is a single value instead of a list
 * @param labels the value that nodes must have for each of these labels
 * @param optional whether the result may be empty
 * @param fact whether {@code field} names a saved fact: {@code MODULE.NAME} or {@code host.PATH}
 */
public record LookupMarker(
        KeyPath field,
        String nodes,
        @Nullable String role,
        Ip ip,
        @Nullable List<FormatPart> format,
        Self self,
        boolean one,
        Origin origin,
        Map<String, String> labels,
        boolean optional,
        boolean fact)
        implements Written {

    /** The keys of the mapping after {@code !LOOKUP}. */
    public static final List<String> KEYS =
            List.of("field", "nodes", "role", "ip", "format", "self", "one", "labels", "optional", "fact");

    public LookupMarker {
        labels = Collections.unmodifiableMap(new LinkedHashMap<>(labels));
    }

    /** Handwritten, because initializing the generated method would take a seventh of a short run's time. */
    @Override
    public int hashCode() {
        return 31 * origin.file().hashCode() + origin.line();
    }

    /** The IP addresses that a lookup keeps. */
    public enum Ip {
        V4,
        V6,
        /** Keeps all values. */
        ANY
    }

    /** Whether the node that has the marker is searched. */
    public enum Self {
        INCLUDE,
        EXCLUDE,
        ONLY
    }

    /** A part of a format: literal text or a placeholder. */
    public sealed interface FormatPart permits Literal, Placeholder {}

    /** Text that is copied unchanged. */
    public record Literal(String text) implements FormatPart {}

    /** A placeholder: {@code {value}}, {@code {node}} or {@code {role}}. */
    public enum Placeholder implements FormatPart {
        VALUE,
        NODE,
        ROLE
    }
}
