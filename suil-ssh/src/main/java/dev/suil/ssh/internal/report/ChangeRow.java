package dev.suil.ssh.internal.report;

import dev.suil.plan.Titles;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One line of what changes, in a dry run, a saved plan or a diff.
 *
 * @param subject such as {@code file /etc/motd}
 * @param text what happens to it, a line for each part
 * @param diffs unified diffs
 * @param notes lines that follow the diffs
 * @param place where it is declared; empty if that is not shown
 * @param title the title of its item; null if it has none
 * @param kind what the rows that it is {@linkplain FoldedRows folded} with must share; null if it is never folded
 */
record ChangeRow(
        String module,
        String subject,
        String text,
        List<String> diffs,
        List<String> notes,
        String place,
        @Nullable String title,
        @Nullable String kind) {

    static ChangeRow of(String module, String subject, String text) {
        return new ChangeRow(module, subject, text, List.of(), List.of(), "", null, null);
    }

    /** The same change of another node can be declared elsewhere. */
    ChangeRow anywhere() {
        return new ChangeRow(module, subject, text, diffs, notes, "", title, kind);
    }

    ChangeRow withNotes(List<String> other) {
        return new ChangeRow(module, subject, text, diffs, other, place, title, kind);
    }

    ChangeRow withoutDiffs() {
        return new ChangeRow(module, subject, text, List.of(), notes, place, title, kind);
    }

    String titled() {
        return Titles.beside(subject, title);
    }

    String type() {
        return subject.split(" ", 2)[0];
    }

    String name() {
        return subject.substring(subject.indexOf(' ') + 1);
    }
}
