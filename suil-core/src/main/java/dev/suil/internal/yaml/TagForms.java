package dev.suil.internal.yaml;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Finds tags that the library's scanner rejects: {@code !ENC[...]} and {@code !replace !REF}, which are not valid
 * YAML, and {@code !delete} directly before a comma or a closing bracket.
 *
 * <p>Before the library reads the text, the rejected part is replaced by spaces of the same length, so that all
 * positions stay correct. The library then sees a tag {@code !ENC} or {@code !delet} without a value. If such a form is
 * not a tag, for example in a comment or a quoted string, it is restored, and the text is read again.
 */
final class TagForms {

    private static final String SECRET = "!ENC[";
    private static final String DELETE = "!delete";
    private static final String REPLACE = "!replace";
    private static final TagForms NONE = new TagForms("");

    private final String text;
    private int size;
    /** The index of the {@code !} of each form, in chars. */
    private int[] starts = {};
    /** The index of the last char to replace in each form. */
    private int[] ends = {};
    /** The index of the {@code !} of each form in code points, as in the library's marks. */
    private int[] startPoints = {};

    private final BitSet hidden = new BitSet();
    private boolean anyRestored;
    private boolean acrossLines;

    private TagForms(String text) {
        this.text = text;
    }

    static TagForms find(String text) {
        TagForms forms = NONE;
        for (int at = text.indexOf('!'); at >= 0; at = text.indexOf('!', at + 1)) {
            int end = -1;
            if (text.startsWith(SECRET, at)) {
                end = close(text, at + SECRET.length());
            } else if (text.startsWith(DELETE, at) && endsFlowItem(text, at + DELETE.length())) {
                end = at + DELETE.length() - 1;
            } else if (text.startsWith(REPLACE + " ", at)) {
                end = referenceEnd(text, at + REPLACE.length());
            }
            if (end >= 0) {
                forms = forms == NONE ? new TagForms(text) : forms;
                forms.add(at, end);
                at = end;
            }
        }
        return forms;
    }

    /** The index of the last char of the {@code !REF} after the spaces at {@code from}, or -1. */
    private static int referenceEnd(String text, int from) {
        int at = from;
        while (text.startsWith(" ", at)) {
            at++;
        }
        int after = at + ReferenceReader.TAG.length();
        boolean ends = after < text.length() && Character.isWhitespace(text.charAt(after));
        return ends && text.startsWith(ReferenceReader.TAG, at) ? after - 1 : -1;
    }

    private static boolean endsFlowItem(String text, int at) {
        return at < text.length() && ",]}".indexOf(text.charAt(at)) >= 0;
    }

    /** The index of the closing bracket, or -1. It must be on the same line, or after several lines of base64. */
    private static int close(String text, int from) {
        boolean sameLine = true;
        boolean base64 = true;
        for (int i = from; i < text.length() && (sameLine || base64); i++) {
            char c = text.charAt(i);
            if (c == ']') {
                return i;
            } else if (c == '!' && text.startsWith(SECRET, i)) {
                return -1;
            }
            sameLine &= !endsLine(c);
            base64 &= (c >= 'a' && c <= 'z')
                    || (c >= 'A' && c <= 'Z')
                    || (c >= '0' && c <= '9')
                    || " \t\r\n+/=".indexOf(c) >= 0;
        }
        return -1;
    }

    private void add(int start, int end) {
        if (size == starts.length) {
            int capacity = Math.max(4, size * 2);
            starts = Arrays.copyOf(starts, capacity);
            ends = Arrays.copyOf(ends, capacity);
            startPoints = Arrays.copyOf(startPoints, capacity);
        }
        int before = size == 0 ? 0 : starts[size - 1];
        startPoints[size] = (size == 0 ? 0 : startPoints[size - 1]) + text.codePointCount(before, start);
        starts[size] = start;
        ends[size] = end;
        hidden.set(size++);
        for (int i = start; i < end && !acrossLines; i++) {
            acrossLines = endsLine(text.charAt(i));
        }
    }

    private static boolean endsLine(char c) {
        return c == '\n' || c == '\r';
    }

    /** Replaces every hidden form by one space for each code point. Returns {@code original} if there is none. */
    String masked(String original) {
        if (hidden.isEmpty()) {
            return original;
        }
        StringBuilder masked = new StringBuilder(original.length());
        int copied = 0;
        for (int form = hidden.nextSetBit(0); form >= 0; form = hidden.nextSetBit(form + 1)) {
            int blank = isDelete(form)
                    ? ends[form]
                    : starts[form] + (isSecret(form) ? SECRET.length() - 1 : REPLACE.length());
            int end = ends[form] + 1;
            masked.append(original, copied, blank);
            masked.append(" ".repeat(original.codePointCount(blank, end)));
            copied = end;
        }
        return masked.append(original, copied, original.length()).toString();
    }

    /** Whether line breaks were replaced, so that the library's marks have the right index but the wrong line. */
    boolean movesLines() {
        return acrossLines;
    }

    /** The hidden form that starts at {@code index}, in code points, or -1. */
    int at(int index) {
        int form = size == 0 ? -1 : Arrays.binarySearch(startPoints, 0, size, index);
        return form >= 0 && hidden.get(form) ? form : -1;
    }

    /** Whether {@code form} is {@code !ENC[...]}. */
    boolean isSecret(int form) {
        return text.startsWith(SECRET, starts[form]);
    }

    boolean isDelete(int form) {
        return text.startsWith(DELETE, starts[form]);
    }

    /** Whether {@code form} is {@code !replace !REF}. */
    boolean isReplacingReference(int form) {
        return text.startsWith(REPLACE, starts[form]);
    }

    /** The index in chars of the first char of {@code form}. */
    int start(int form) {
        return starts[form];
    }

    /** The index after {@code form}, in chars. */
    int end(int form) {
        return ends[form] + 1;
    }

    /** The text between the brackets of {@code !ENC[...]}. */
    String payload(int form) {
        return text.substring(starts[form] + SECRET.length(), ends[form]);
    }

    /** Whether {@code index}, in code points, is in a restored form. */
    boolean isRestored(int index) {
        if (!anyRestored) {
            return false;
        }
        int at = text.offsetByCodePoints(0, Math.min(index, text.codePointCount(0, text.length())));
        for (int form = 0; form < size; form++) {
            // The scanner rejects {@code !delete} at the char after it.
            if (!hidden.get(form) && starts[form] <= at && at <= ends[form] + 1) {
                return true;
            }
        }
        return false;
    }

    /**
     * Restores the forms before {@code reached}, in code points, that are not in {@code seen}.
     *
     * @return whether any were restored
     */
    boolean restoreAllBut(BitSet seen, int reached) {
        boolean restored = false;
        for (int form = hidden.nextSetBit(0); form >= 0; form = hidden.nextSetBit(form + 1)) {
            if (!seen.get(form) && startPoints[form] < reached) {
                hidden.clear(form);
                restored = true;
            }
        }
        anyRestored |= restored;
        return restored;
    }
}
