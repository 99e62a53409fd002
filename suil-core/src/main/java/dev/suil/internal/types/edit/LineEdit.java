package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.lines.LineSearch;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sets one line, or removes lines.
 *
 * @param text the whole line, without a line break; null to remove the lines that match
 * @param match finds the line to replace, or the lines to remove; null for none
 * @param anchor the position of a new line
 * @param absent true to remove lines
 */
public record LineEdit(@Nullable String text, @Nullable String match, Search search, Anchor anchor, boolean absent)
        implements OneLineEdit {

    /** Which of several lines that match is set. */
    public enum Pick {
        FIRST,
        LAST,
        /** The item does not say: the line that is no comment, in the last section that has a match. */
        ACTIVE
    }

    /**
     * How lines are found.
     *
     * @param plain true if {@code match} is plain text, false for an {@link Ere}
     */
    public record Search(boolean plain, Pick pick) {

        static final Search LAST = new Search(false, false);

        public Search(boolean plain, boolean first) {
            this(plain, first ? Pick.FIRST : Pick.LAST);
        }

        boolean first() {
            return pick == Pick.FIRST;
        }

        Predicate<String> matching(String match) {
            if (!plain) {
                return Ere.finding("match", match);
            }
            return LineSearch.containing(TextLines.bytesOf(checked(field(), match)));
        }

        String field() {
            return plain ? "search_string" : "match";
        }
    }

    public LineEdit {
        Predicate<String> matching = match == null ? line -> true : search.matching(match);
        if (text == null && (match == null || !absent)) {
            throw new BadResource(
                    Messages.text("LineEdit.lineNeedsText", absent ? Messages.text("LineEdit.orMatchFields") : ""));
        } else if (text != null && match != null && absent) {
            throw new BadResource(Messages.text("LineEdit.ambiguousRemoval", search.field()));
        } else if (text != null && !matching.test(TextLines.bytesOf(checked("text", text)))) {
            throw new BadResource(Messages.text("LineEdit.mustAlsoMatchText", search.field()));
        }
    }

    /** Checks a field that takes a line, or a part of one. */
    static String checked(String field, String text) {
        if (text.chars().anyMatch(c -> c == '\n' || c == '\r' || c == 0)) {
            throw new BadResource(Messages.text("LineEdit.multiline", field));
        }
        return text;
    }

    @Override
    public TextLines apply(TextLines old) {
        if (absent) {
            return old.without(finding());
        }
        String line = TextLines.bytesOf(Objects.requireNonNull(text));
        List<Integer> chosen = match == null
                ? List.of()
                : LineMatches.in(old, finding(), search.pick(), anchor).chosen(pick());
        if (chosen.isEmpty()) {
            if (has(old, line)) {
                return old;
            }
            int position = anchor.position(old, search.first());
            return old.replace(position, position, List.of(line));
        }
        TextLines then = old;
        for (int at : chosen) {
            then = then.replace(at, at + 1, List.of(line));
        }
        return then;
    }

    /** A comment takes the place of the last match, because afterwards no active line shows where it is. */
    Pick pick() {
        return search.pick() == Pick.ACTIVE && text != null && LineMatches.isComment(text) ? Pick.LAST : search.pick();
    }

    /** In a file of sshd, a line for other logins than the item asks for does not count. */
    private boolean has(TextLines file, String line) {
        IntPredicate counts = anchor.inSshd() && anchor.isStated() && search.pick() == Pick.ACTIVE
                ? anchor.sameBlock(file)
                : at -> true;
        return file.positions(LineSearch.equalTo(line)).anyMatch(counts);
    }

    @Override
    public TextFile seen(TextFile file) {
        return anchor.seen(OneLineEdit.super.seen(file));
    }

    @Override
    public boolean removes() {
        return absent;
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        // In a file of sshd, another place can mean another Match block, which then gets the line.
        return anchor.inSshd() ? Optional.empty() : Optional.of(anchor.unreadableFields());
    }

    @Override
    public String type() {
        return "line";
    }

    @Override
    public String name() {
        return match == null ? Objects.requireNonNull(text) : match;
    }

    @Override
    public Set<Object> decisions() {
        List<Object> lines = List.of(name(), match != null && search.plain(), absent);
        return search.first() ? Set.of(lines, search) : Set.of(lines);
    }
}
