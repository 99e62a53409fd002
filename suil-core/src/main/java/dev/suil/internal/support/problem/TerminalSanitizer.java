package dev.suil.internal.support.problem;

import java.util.regex.Pattern;

/**
 * Makes text that may come from a host safe to show: it cannot control a terminal, and a CI system finds no commands in
 * it. All suil output uses this class.
 */
public final class TerminalSanitizer {

    /**
     * Characters that control a terminal, change the direction of text or are invisible. Zero-width joiners and
     * non-joiners are allowed, because some words need them.
     */
    private static final Pattern CONTROL =
            Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}&&[^\\n\\t\\u200c\\u200d]]");

    private static final Pattern WHITE_SPACE = Pattern.compile("[\\n\\t\\r\\u2028\\u2029]");

    private static final Pattern LAST_RETURN = Pattern.compile("\\r(?=\\n|\\z)");

    /** The first colon of {@code ::error::}, which GitHub treats as a command at the start of a line. No command looks like {@code ::1}. */
    private static final Pattern COMMAND_AT_START = Pattern.compile("(?m)^[\\p{Zs}\\t]*+:(?=:(?![0-9/]|ffff:))");

    /**
     * The first character of {@code ##[group]} or {@code ##vso[task.x]}, which GitHub and Azure treat as commands
     * anywhere in a line.
     */
    private static final Pattern COMMAND = Pattern.compile("#(?=#\\p{L}*+\\[)");

    private TerminalSanitizer() {}

    /** Makes multiline text safe. A progress bar that overwrites its line becomes several lines. */
    public static String of(String text) {
        if (isPlain(text) && !text.contains("::") && !text.contains("##")) {
            return text;
        }
        String lines = LAST_RETURN.matcher(text).replaceAll("").replace('\r', '\n');
        return split(COMMAND, split(COMMAND_AT_START, onTerminal(lines)));
    }

    /** Makes text safe and joins it into one line, so that it can follow other text. */
    public static String inLine(String text) {
        if (isPlain(text) && text.indexOf('\n') < 0 && text.indexOf('\t') < 0 && !text.contains("##")) {
            return text;
        }
        return split(COMMAND, onTerminal(WHITE_SPACE.matcher(text).replaceAll(" ")));
    }

    /** Replaces control characters only, for text on a terminal. */
    public static String onTerminal(String text) {
        return isPlain(text) ? text : CONTROL.matcher(text).replaceAll("\uFFFD");
    }

    /** Most text is printable ASCII, which this tells much faster than a pattern. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > '~' || c < ' ' && c != '\n' && c != '\t') {
                return false;
            }
        }
        return true;
    }

    private static String split(Pattern command, String text) {
        return command.matcher(text).replaceAll("$0 ");
    }
}
