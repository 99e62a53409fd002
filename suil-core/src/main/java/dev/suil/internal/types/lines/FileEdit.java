package dev.suil.internal.types.lines;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.write.NewContent;
import dev.suil.resource.Bytes;
import java.util.Set;

/** A change to a part of a text file. The node gets its result; see {@link NewContent.Edited}. */
public interface FileEdit {

    /** The error message for an edit that is not idempotent. */
    String AGAIN = Messages.text("FileEdit.neverSettles");

    /**
     * The new content for {@code old}; the same bytes if there is nothing to do.
     *
     * @throws dev.suil.internal.support.problem.PlanException if the file cannot be edited
     */
    default Bytes apply(Bytes old) {
        return apply(new TextFile(old)).bytes();
    }

    /** Like {@link #apply(Bytes)}, for a file that many edits share. */
    default TextFile apply(TextFile old) {
        TextFile seen = seen(old);
        TextLines then = apply(seen.lines());
        return then.equals(seen.lines()) ? old : seen.with(then);
    }

    /** The file, {@link TextFile#showing} what the expressions of the edit name. */
    default TextFile seen(TextFile file) {
        return file;
    }

    /** Whether it replaces carriage returns, so that it can repair a file with no other line ends. */
    default boolean replacesReturns() {
        return false;
    }

    /** Applies the edit to the file's lines. */
    TextLines apply(TextLines old);

    /** True if the edit removes something from the file; then a missing file is OK. */
    boolean removes();

    /** The resource type that makes this kind of edit, such as {@code line}. */
    String type();

    /** Distinguishes this edit from others of the same type in the same file. It must not contain a secret. */
    String name();

    /** What it finds in a file. Another way to search can find other lines, and another place for new text cannot. */
    default Set<Object> decisions() {
        return Set.of(this);
    }
}
