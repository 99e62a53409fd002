package dev.suil.internal.yaml;

import dev.suil.internal.support.problem.TerminalSanitizer;

/** Shortens text from a file for messages: on one line, and without control characters. */
final class Excerpt {

    private static final int MAX_LENGTH = 60;

    private Excerpt() {}

    static String of(String text) {
        boolean cut = text.length() > MAX_LENGTH;
        int end = cut ? text.offsetByCodePoints(0, text.codePointCount(0, MAX_LENGTH)) : text.length();
        return TerminalSanitizer.inLine(text.substring(0, end)) + (cut ? "..." : "");
    }
}
