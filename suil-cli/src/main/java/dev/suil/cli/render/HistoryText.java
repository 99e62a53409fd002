package dev.suil.cli.render;

import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.LogEntry;
import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.internal.report.text.Table;
import java.util.Comparator;
import java.util.List;

/** Formats the apply log that is stored on the hosts. */
public final class HistoryText {

    /** The maximum number of changed resources to list for an apply, unless the user wants all. */
    private static final int LISTED = 5;

    private HistoryText() {}

    /** An apply on one host. */
    public record Apply(String node, LogEntry entry) {

        /** Newest first. Applies at the same time are sorted by host. */
        public static final Comparator<Apply> NEWEST_FIRST = Comparator.comparing(
                        (Apply apply) -> apply.entry().time())
                .reversed()
                .thenComparing(Apply::node);
    }

    /**
     * Returns a row for each apply, with its changes below. Empty if there are no applies.
     *
     * @param all whether to list every changed resource
     */
    public static String of(List<Apply> applies, boolean all, int width, Colours colours, Times times) {
        if (applies.isEmpty()) {
            return "";
        }
        Table table = new Table(width, 0)
                .column(colours::faint)
                .column(colours::heading)
                .wrapping(text -> text)
                .wrapping(text -> text)
                .wrapping(text -> text);
        for (Apply apply : applies) {
            LogEntry entry = apply.entry();
            table.row(
                    TerminalSanitizer.inLine(times.brief(entry.time().toString())),
                    TerminalSanitizer.inLine(apply.node()),
                    TerminalSanitizer.inLine(entry.outcome()),
                    TerminalSanitizer.inLine(entry.by() + "@" + entry.machine()),
                    TerminalSanitizer.inLine(entry.workspace()));
            table.below(changes(entry, all ? Integer.MAX_VALUE : LISTED));
        }
        return table.toString();
    }

    private static String changes(LogEntry entry, int most) {
        StringBuilder text = new StringBuilder();
        RunsText.approval(entry.approver().orElse(null), entry.reason().orElse(null))
                .ifPresent(approval -> line(approval, text));
        List<String> listed =
                entry.changed().subList(0, Math.min(most, entry.changed().size()));
        listed.forEach(resource -> line(resource.replaceFirst("^\\(\\w+\\): ", ""), text));
        if (entry.changes() > listed.size()) {
            line(Messages.text("ResolvedRun.andMore", entry.changes() - listed.size()), text);
        }
        entry.handlers().forEach(handler -> line("handler " + handler, text));
        return text.toString();
    }

    private static void line(String what, StringBuilder text) {
        text.append("  ").append(TerminalSanitizer.inLine(what)).append('\n');
    }
}
