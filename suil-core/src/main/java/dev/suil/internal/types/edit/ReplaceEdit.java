package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.ResourceType.BadResource;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces every match of an expression in a part of a file.
 *
 * @param match an {@link Ere}, matched within a line
 * @param text see {@link Substitution}; may be multiline
 * @param after an {@link Ere}: the part begins after the first line that matches; null for the top of the file
 * @param before an {@link Ere}: the part ends before the next line that matches; null for the end of the file
 */
public record ReplaceEdit(
        String match,
        String text,
        @Nullable String after,
        @Nullable String before) implements DeclaredEdit {

    public ReplaceEdit {
        if (text.indexOf('\r') >= 0 || text.indexOf('\0') >= 0) {
            throw new BadResource(Messages.text("ReplaceEdit.textCannotContainNul"));
        }
        if (after != null) {
            Ere.compile("after", after);
        }
        if (before != null) {
            Ere.compile("before", before);
        }
        Substitution substitution = new Substitution(match, text);
        if (!substitution.usesGroups()
                && lines(TextLines.bytesOf(text))
                        .anyMatch(line -> !substitution.all(line).equals(line))) {
            throw new BadResource(AGAIN);
        }
    }

    private static Stream<String> lines(String text) {
        return Stream.of(text.split("\n", -1));
    }

    /** Each of the three expressions sees what it names itself. */
    @Override
    public TextFile apply(TextFile old) {
        TextFile seen = Ere.seen(match, old);
        TextLines then =
                apply(seen.lines(), expression -> Ere.seen(expression, old).lines());
        return then.equals(seen.lines()) ? old : seen.with(then);
    }

    @Override
    public boolean replacesReturns() {
        return Ere.namesReturn(match);
    }

    @Override
    public TextLines apply(TextLines old) {
        return apply(old, expression -> old);
    }

    private TextLines apply(TextLines old, Function<String, TextLines> seenBy) {
        int from = after == null ? 0 : seenBy.apply(after).first(0, Ere.finding("after", after)) + 1;
        if ((after != null && from == 0) || from > old.size()) {
            return old;
        }
        int found = before == null ? -1 : seenBy.apply(before).first(from, Ere.finding("before", before));
        int to = found < 0 ? old.size() : found;
        Substitution substitution = new Substitution(match, text);
        return old.editPart(
                from, to, part -> part.replaceEach(Ere.finding("match", match), line -> lines(substitution.all(line))));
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
        return "replace";
    }

    @Override
    public String name() {
        return match + (after == null ? "" : " after " + after) + (before == null ? "" : " before " + before);
    }
}
