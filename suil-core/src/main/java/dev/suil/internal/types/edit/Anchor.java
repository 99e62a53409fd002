package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.lines.FileEdit;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.ResourceType.BadResource;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The position of new lines in a file: the end, unless {@code after} or {@code before} matches a line.
 *
 * @param after an {@link Ere}; null for none
 * @param before an {@link Ere}, or {@link #TOP}; null for none
 */
public record Anchor(@Nullable String after, @Nullable String before) {

    /** The value of {@code before} that means before all lines. */
    public static final String TOP = "BOF";

    /** The end of the file. */
    public static final Anchor END = new Anchor(null, null);

    public Anchor {
        if (after != null && before != null) {
            throw new BadResource(Messages.text("Anchor.conflictingAnchors"));
        }
        if (after != null) {
            Ere.compile("after", after);
        }
        if (before != null && !before.equals(TOP)) {
            Ere.compile("before", before);
        }
    }

    /** The position counts only for lines that the file does not have yet. */
    UnreadableFields unreadableFields() {
        return UnreadableFields.atAnyStep(Message.of("Anchor.once"), "")
                .with("after", after)
                .with("before", before);
    }

    /**
     * The number of lines that precede the new ones.
     *
     * @param first true to use the first line that matches, not the last
     */
    int position(TextLines lines, boolean first) {
        if (TOP.equals(before)) {
            return 0;
        }
        String anchor = after != null ? after : before;
        if (anchor == null) {
            return lines.size();
        }
        Predicate<String> matching = Ere.finding("anchor", anchor);
        int found = first ? lines.first(0, matching) : lines.last(matching);
        return found < 0 ? lines.size() : after != null ? found + 1 : found;
    }

    /** @see FileEdit#seen */
    TextFile seen(TextFile file) {
        String anchor = after != null ? after : before;
        return anchor == null || file.isPlain()
                ? file
                : Ere.ifFoundMore(Ere.seen(anchor, file), file, Ere.finding("anchor", anchor));
    }
}
