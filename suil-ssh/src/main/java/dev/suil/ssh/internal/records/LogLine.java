package dev.suil.ssh.internal.records;

import dev.suil.internal.json.RecordJson;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.git.WorkspaceCommit;
import dev.suil.ssh.internal.stored.StoredJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A host's log entry for one apply: a line in {@code /var/lib/suil/log}. It contains no secrets.
 *
 * @param time when the apply started, in UTC; unique on its host
 * @param by the login name of the person who ran it
 * @param machine the machine on which suil ran
 * @param commit the Git commit of the workspace; null if it has none
 * @param dirty whether the workspace differed from the commit
 * @param run the selection as in {@code run.json}, but without the list of nodes and the values of {@code --set}
 * @param role the role of the host
 * @param result {@code changed}, {@code unchanged}, {@code failed}, {@code interrupted}, or {@code unknown}. It is
 *     {@code unknown} while the apply runs, and remains so if the apply is cut off
 * @param changes the number of changed resources, or of planned resources if the result is {@code unknown}
 * @param changed up to 100 of these resources, as {@code module: resource}
 * @param handlers the handlers that ran, as {@code module/handler}
 * @param plan the digest of the host's part of the saved plan that was applied; null without one
 * @param approver as given to {@link dev.suil.ssh.RunSettings#withApproval}; null for none
 * @param reason the reason of the approval; null for none
 */
public record LogLine(
        String time,
        String by,
        String machine,
        @Nullable String commit,
        boolean dirty,
        Map<String, Object> run,
        String role,
        String result,
        int changes,
        List<String> changed,
        List<String> handlers,
        @Nullable String plan,
        @Nullable String approver,
        @Nullable String reason) {

    /** The maximum number of resources listed in an entry. The log is limited to 1 MiB and should cover a long time. */
    private static final int NAMED = 100;

    public LogLine {
        Objects.requireNonNull(time);
        Objects.requireNonNull(by);
        Objects.requireNonNull(machine);
        Objects.requireNonNull(role);
        Objects.requireNonNull(result);
        run = run == null ? Map.of() : run; // other suil versions may omit these fields
        changed = changed == null ? List.of() : List.copyOf(changed.subList(0, Math.min(NAMED, changed.size())));
        handlers = handlers == null ? List.of() : List.copyOf(handlers);
    }

    /** Parses a line of the log; empty if the line is damaged. */
    public static Optional<LogLine> parse(String line) {
        try {
            return Optional.of(StoredJson.read(line.getBytes(StandardCharsets.UTF_8), LogLine.class));
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** The entry as JSON, on one line without a line ending. */
    public String json() {
        return RecordJson.line(this);
    }

    /** The line for the host's journal, such as {@code web changed 2 resources, by ann, commit 3f1c9a7}. */
    public String journal() {
        return Messages.text(
                        "LogEntry.journalLine",
                        role,
                        outcome(),
                        by,
                        commit == null ? "" : Messages.text("LogEntry.commit", workspace()))
                + (approver == null
                        ? ""
                        : ", "
                                + TerminalSanitizer.inLine(Messages.text(
                                        "LogEntry.approved", approver, reason == null ? "" : ": " + reason)));
    }

    /** The workspace's commit and whether it had uncommitted changes; empty if there is no commit. */
    public String workspace() {
        return commit == null ? "" : new WorkspaceCommit(commit, dirty).toString();
    }

    /** A short summary, such as {@code changed 2 resources}. */
    public String outcome() {
        return switch (result) {
            case "unchanged" -> Messages.text("LogEntry.unchanged");
            case "changed" ->
                changes == 0
                        ? Messages.text("LogEntry.ranHandlers", Messages.count(handlers.size(), "handler"))
                        : Messages.text("LogEntry.changed", resources());
            case "failed" -> Messages.text("LogEntry.failed", resources());
            case "interrupted" -> Messages.text("LogEntry.interrupted", resources());
            default -> Messages.text("LogEntry.unfinished", resources());
        };
    }

    private String resources() {
        return Messages.count(changes, "resource");
    }
}
