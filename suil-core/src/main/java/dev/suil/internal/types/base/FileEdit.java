package dev.suil.internal.types.base;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A change to a part of a text file. The node applies it to the file's content at that time, so that changes since the
 * plan are not lost. {@link #apply} predicts the result.
 */
public interface FileEdit {

    /** The error message for an edit that is not idempotent. */
    String AGAIN = Messages.text("FileEdit.neverSettles");

    /**
     * The new content for {@code old}; the same bytes if there is nothing to do.
     *
     * @throws dev.suil.resource.PlanException if the file cannot be edited
     */
    default Bytes apply(Bytes old) {
        TextLines lines = TextLines.of(old);
        TextLines then = apply(lines);
        return then.equals(lines) ? old : then.bytes();
    }

    /** Applies the edit to the file's lines. */
    TextLines apply(TextLines old);

    /**
     * Script lines that write the new content to {@code $tmp}. The old content is in {@code $old}, and each of its lines
     * ends with LF. {@link #input} is in {@code $in}. The lines can use two functions. {@code suil_line 1 -E MATCH}
     * prints the number of the first line of {@code $old} that matches; {@code '$'} finds the last, and {@code -F} looks
     * for plain text. {@code suil_put FROM TO} prints {@code $old} with {@code $in} in place of the lines after
     * {@code FROM} up to {@code TO}.
     */
    String script();

    /** The text to insert, or the commands that insert it. This input is never part of a script. */
    @Nullable
    Bytes input();

    /** True if the edit removes something from the file; then a missing file is OK. */
    boolean removes();

    /** The resource type that makes this kind of edit, such as {@code line}. */
    String type();

    /** Distinguishes this edit from others of the same type in the same file. It must not contain a secret. */
    String name();
}
