package dev.suil.internal.template.reads;

import java.util.ArrayList;
import java.util.List;

/**
 * Where a value is in the data. A path is empty if there is none.
 *
 * @param possible the path that it may have
 * @param certain the path that it always has
 */
public record PathSource(List<String> possible, List<String> certain) {

    public static final PathSource NONE = new PathSource(List.of(), List.of());

    PathSource at(List<String> keys) {
        return new PathSource(longer(possible, keys), longer(certain, keys));
    }

    /** An empty path stands for an unknown value, and stays empty. */
    static List<String> longer(List<String> path, List<String> more) {
        if (path.isEmpty() || more.isEmpty()) {
            return path;
        }
        List<String> both = new ArrayList<>(path);
        both.addAll(more);
        return both;
    }
}
