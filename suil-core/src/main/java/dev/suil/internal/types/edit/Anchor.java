package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.lines.FileEdit;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The position of new lines in a file: the end, unless {@code after} or {@code before} matches a line.
 *
 * @param after an {@link Ere}; null for none
 * @param before an {@link Ere}, or {@link #TOP}; null for none
 * @param inSshd true if the {@code Match} blocks of {@link SshdFiles} decide where the lines belong
 */
public record Anchor(@Nullable String after, @Nullable String before, boolean inSshd) {

    /** The value of {@code after} that asks for the end of a file of sshd, even if a {@code Match} is above it. */
    public static final String BOTTOM = "EOF";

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

    public Anchor(@Nullable String after, @Nullable String before) {
        this(after, before, false);
    }

    /** This anchor, for putting {@code lines} into the file at {@code path}. */
    Anchor placing(String path, List<String> lines) {
        return SshdFiles.has(path) && !BOTTOM.equals(after) && (namesMatch() || SshdFiles.startGlobally(lines))
                ? new Anchor(after, before, true)
                : this;
    }

    public boolean isStated() {
        return after != null || before != null;
    }

    private boolean namesMatch() {
        return after != null && after.matches("(?i)\\W*Match\\b.*");
    }

    /** Whether it asks for a place under a {@code Match} of this file. */
    public boolean leadsUnderMatch(TextLines file) {
        return inSshd && SshdFiles.blockOf(file, position(file, false)) >= 0;
    }

    /** Accepts the positions in a file of sshd that the same {@code Match} limits as new lines, or none. */
    IntPredicate sameBlock(TextLines file) {
        int block = SshdFiles.blockOf(file, position(file, false));
        return at -> SshdFiles.blockOf(file, at) == block;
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
        int otherwise = inSshd && !namesMatch() ? SshdFiles.endOfGlobals(lines) : lines.size();
        if (anchor == null) {
            return otherwise;
        }
        Predicate<String> matching = Ere.finding("anchor", anchor);
        int found = first ? lines.first(0, matching) : lines.last(matching);
        int match = inSshd && !first && !namesMatch() ? lines.first(0, SshdFiles::isMatch) : -1;
        if (match >= 0 && lines.first(0, matching) <= match) {
            found = lines.part(0, match + 1).last(matching);
        }
        if (found < 0 || found == match && before != null) {
            return otherwise;
        }
        return after != null ? found + 1 : found;
    }

    /** @see FileEdit#seen */
    TextFile seen(TextFile file) {
        String anchor = after != null ? after : before;
        return anchor == null || file.isPlain()
                ? file
                : Ere.ifFoundMore(Ere.seen(anchor, file), file, Ere.finding("anchor", anchor));
    }
}
