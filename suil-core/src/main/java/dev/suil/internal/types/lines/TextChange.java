package dev.suil.internal.types.lines;

import dev.suil.internal.step.ContentChange;
import dev.suil.internal.step.WholeContent;

/** One edit of an existing file. Its versions share most of their lines with those of the other edits. */
public record TextChange(TextFile from, TextFile to) implements ContentChange {

    @Override
    public WholeContent view() {
        return new WholeContent("content", from.bytes().toArray(), to.bytes().toArray());
    }

    @Override
    public boolean isNew() {
        return false;
    }

    /** Whether a line of either version contains {@code part}. */
    public boolean contains(String part) {
        return from.lines().last(LineSearch.containing(part)) >= 0 || to.lines().last(LineSearch.containing(part)) >= 0;
    }
}
