package dev.suil.internal.workspace.yaml;

import dev.suil.internal.support.problem.Harmless;

/** Shortens text from a file for messages: on one line, and without control characters. */
final class Excerpt {

    private static final int MAX_LENGTH = 60;

    private Excerpt() {}

    static String of(String text) {
        boolean cut = text.length() > MAX_LENGTH;
        int end = cut ? text.offsetByCodePoints(0, text.codePointCount(0, MAX_LENGTH)) : text.length();
        return Harmless.inLine(text.substring(0, end)) + (cut ? "..." : "");
    }
}
