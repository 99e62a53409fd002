package dev.suil.internal.template.eval;

import dev.suil.internal.template.value.Unknown;
import java.util.ArrayList;
import java.util.List;

/** The text that a template, a macro or a block prints. It finds the lines that a tag has joined. */
final class RenderedText extends Unknown.Builder {

    private final List<Lost> lost = new ArrayList<>(0);

    /** Whether the next text must start on a new line. */
    private boolean endsLine;

    private record Lost(int position, String file, int line) {}

    static int finalBreaks(CharSequence text) {
        int count = 0;
        while (count < text.length() && text.charAt(text.length() - count - 1) == '\n') {
            count++;
        }
        return count;
    }

    @Override
    public RenderedText append(CharSequence more) {
        if (endsLine && !more.isEmpty()) {
            endsLine = false;
            super.append(more.charAt(0) == '\n' ? "" : "\n");
        }
        super.append(more);
        return this;
    }

    void endLine() {
        endsLine = true;
    }

    /** Notes that the tag on {@code line} of {@code file} has swallowed a line break here. */
    void lostBreak(String file, int line) {
        boolean again = !lost.isEmpty() && lost.get(lost.size() - 1).position() == text.length();
        if (!endsLine && !again && finalBreaks(text) == 0) {
            lost.add(new Lost(text.length(), file, line));
        }
    }

    void keepFinalBreaks(int count) {
        append("\n".repeat(Math.max(0, count - finalBreaks(text))));
    }

    /** The result, after its joined lines have gone to {@code rendering}. */
    CharSequence finish(Rendering rendering) {
        int end = -1;
        for (Lost one : lost) {
            if (one.position() > end) { // one report for each line of the result is enough
                end = text.indexOf("\n", one.position());
                end = end < 0 ? text.length() : end;
                String first = text.substring(text.lastIndexOf("\n", one.position() - 1) + 1, one.position());
                String second = text.substring(one.position(), end);
                if (!first.isBlank() && !second.isBlank()) {
                    rendering.joined(one.file(), one.line(), first, second);
                }
            }
        }
        return build();
    }
}
