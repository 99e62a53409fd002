package dev.suil.ssh.internal.report;

import dev.suil.internal.support.problem.TerminalSanitizer;
import java.util.List;
import java.util.stream.Stream;

/**
 * One thing that changes, or one sentence. Its text cannot control a terminal.
 *
 * @param subject such as {@code file /etc/motd}
 * @param parts what happens to it
 * @param notes lines that follow the diffs
 * @param aside less important text, such as where it is declared
 */
record Row(RowMark mark, String subject, List<String> parts, List<Diff> diffs, List<String> notes, String aside) {

    /** @param heading says what a unified diff is about, if its row has several; else empty */
    record Diff(String heading, String text) {
        Diff {
            heading = line(heading);
            text = TerminalSanitizer.of(text);
        }
    }

    Row {
        subject = line(subject);
        parts = parts.stream().map(Row::line).toList();
        notes = notes.stream().map(Row::line).toList();
        aside = line(aside);
    }

    static Row of(RowMark mark, String subject, String... parts) {
        return new Row(mark, subject, List.of(parts), List.of(), List.of(), "");
    }

    Row withSubject(String other) {
        return new Row(mark, other, parts, diffs, notes, aside);
    }

    Row withAside(String other) {
        return new Row(mark, subject, parts, diffs, notes, other);
    }

    Row withNotes(List<String> more) {
        return new Row(
                mark,
                subject,
                parts,
                diffs,
                Stream.concat(notes.stream(), more.stream()).toList(),
                aside);
    }

    /** The parts on one line. */
    String text() {
        return String.join(parts.stream().anyMatch(part -> part.contains(",")) ? "; " : ", ", parts);
    }

    private static String line(String text) {
        return TerminalSanitizer.of(TerminalSanitizer.inLine(text));
    }
}
