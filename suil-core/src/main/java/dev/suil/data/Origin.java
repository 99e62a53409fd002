package dev.suil.data;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * A value's source location: file, line and column.
 *
 * @param file the file, relative to the workspace, with {@code /} between folders; or the name of another source, such
 *     as {@code --set}
 * @param line starts at 1; 0 for the whole file
 * @param column in code points, starts at 1; 0 for the whole file
 */
public record Origin(String file, int line, int column) implements Serializable {

    /** Returns an origin that refers to the whole file. */
    public static Origin file(String file) {
        return new Origin(file, 0, 0);
    }

    /** {@code file:line:column}, or only {@code file} for the whole file. */
    @Override
    public String toString() {
        return line == 0 ? file : file + ":" + line + ":" + column;
    }

    // Written out, because Java would generate them in every run.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Origin that && line == that.line && column == that.column && file.equals(that.file);
    }

    @Override
    public int hashCode() {
        return (file.hashCode() * 31 + line) * 31 + column;
    }
}
