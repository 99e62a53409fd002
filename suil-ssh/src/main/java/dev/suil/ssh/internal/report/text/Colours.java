package dev.suil.ssh.internal.report.text;

/** Colours for a terminal, or none. */
public record Colours(boolean on) {

    public String added(String text) {
        return paint("32", text);
    }

    public String removed(String text) {
        return paint("31", text);
    }

    public String changed(String text) {
        return paint("33", text);
    }

    public String running(String text) {
        return paint("36", text);
    }

    public String failed(String text) {
        return paint("1;31", text);
    }

    public String heading(String text) {
        return paint("1", text);
    }

    /** For the words that differ within a line. */
    public String highlighted(String text) {
        return paint("7", text);
    }

    /** For less important text. */
    public String faint(String text) {
        return paint("2", text);
    }

    /** Paints a line of a unified diff. */
    public String diffLine(String line) {
        if (line.startsWith("+")) {
            return added(line);
        } else if (line.startsWith("-")) {
            return removed(line);
        }
        return line.startsWith("@@") ? faint(line) : line;
    }

    private String paint(String code, String text) {
        return on ? "\u001B[" + code + "m" + text + "\u001B[0m" : text;
    }
}
