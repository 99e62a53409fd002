package dev.suil.ssh.internal.report;

import dev.suil.ssh.internal.report.text.Colours;

/** The sign before a row. */
enum RowMark {
    NEW("+ "),
    CHANGED("~ "),
    REMOVED("- "),
    RUNS("> "),
    UNKNOWN("? "),
    /** A sentence. */
    NONE("");

    private final String sign;

    RowMark(String sign) {
        this.sign = sign;
    }

    String before(String subject) {
        return sign + subject;
    }

    String paint(String text, Colours colours) {
        return switch (this) {
            case NEW -> colours.added(text);
            case CHANGED -> colours.changed(text);
            case REMOVED -> colours.removed(text);
            case RUNS, UNKNOWN -> colours.running(text);
            case NONE -> text;
        };
    }
}
