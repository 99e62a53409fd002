package dev.suil.internal.types.edit;

import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.lines.TextLines;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Replaces a line with text that can include parts of the original. If no line matches, there is nothing to do.
 *
 * @param match an {@link Ere} for the line
 * @param text the new line; see {@link Substitution}
 * @param first true to replace the first line that matches, false for the last
 */
public record LineRewrite(String match, String text, boolean first) implements OneLineEdit {

    public LineRewrite {
        new Substitution(match, LineEdit.checked("text", text));
    }

    @Override
    public TextLines apply(TextLines old) {
        Predicate<String> matching = Ere.finding("match", match);
        int at = first ? old.first(0, matching) : old.last(matching);
        return at < 0
                ? old
                : old.replace(
                        at,
                        at + 1,
                        List.of(new Substitution(match, text).first(old.lines().get(at))));
    }

    @Override
    public boolean removes() {
        return false;
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        return new Substitution(match, text).unreadableFields();
    }

    @Override
    public String type() {
        return "line";
    }

    @Override
    public String name() {
        return match;
    }

    @Override
    public LineEdit.Search search() {
        return new LineEdit.Search(false, first);
    }
}
