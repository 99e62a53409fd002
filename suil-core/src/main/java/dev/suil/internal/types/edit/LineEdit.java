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

    /**
     * How lines are found.
     *
     * @param plain true if {@code match} is plain text, false for an {@link Ere}
     * @param first true to use the first line that matches, false for the last
     */
    public record Search(boolean plain, boolean first) {

        static final Search LAST = new Search(false, false);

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
        int at = match == null ? -1 : search.first() ? old.first(0, finding()) : old.last(finding());
        if (at < 0 && old.last(LineSearch.equalTo(line)) >= 0) {
            return old;
        }
        int position = at < 0 ? anchor.position(old, search.first()) : at;
        return old.replace(position, at < 0 ? position : at + 1, List.of(line));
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
        return Optional.of(anchor.unreadableFields());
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
