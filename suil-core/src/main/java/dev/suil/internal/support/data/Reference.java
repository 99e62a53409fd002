package dev.suil.internal.support.data;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@code !REF}: a string with values of the same node in it. Exists only in layers, not in resolved data.
 * {@code equals} ignores source locations.
 *
 * @param text the string as written
 * @param paths the paths in braces, in order
 * @param literals the text before each path and after the last one, with single braces
 */
public record Reference(String text, List<KeyPath> paths, List<String> literals, Origin origin) implements Written {

    /** @throws IllegalArgumentException unless there is one more literal than there are paths */
    public Reference {
        paths = List.copyOf(paths);
        literals = List.copyOf(literals);
        if (literals.size() != paths.size() + 1) {
            throw new IllegalArgumentException("a reference has one more literal than paths");
        }
    }

    /** Whether the string is exactly one path, so that the value keeps its type. */
    public boolean isWhole() {
        return paths.size() == 1 && literals.get(0).isEmpty() && literals.get(1).isEmpty();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Reference that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return "!REF " + text;
    }
}
