package dev.suil.ssh.report;

import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.diff.ComparedWorkspaces;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.internal.report.ChangeReport;
import dev.suil.ssh.internal.report.DiffReport;
import dev.suil.ssh.internal.report.Layout;
import dev.suil.ssh.internal.report.PlanReport;
import dev.suil.ssh.internal.report.ReportHtml;
import dev.suil.ssh.internal.report.ReportMarkdown;
import dev.suil.ssh.internal.report.ReportText;
import dev.suil.ssh.internal.report.text.Colours;
import dev.suil.ssh.internal.stored.StoredPlan;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A plan or a diff as text, Markdown or HTML. It shows no secrets. Immutable.
 *
 * <pre>{@code
 * String page = Report.of(plan).html();
 * String log = Report.of(plan).withDiffs(Diffs.SHORT).text(100, false);
 * }</pre>
 *
 * <p>The wording and the layout are for people, and can change in any release.
 */
public final class Report {

    private final Function<Layout, ChangeReport> content;
    private final Diffs diffs;
    private final @Nullable Path workspace;

    private Report(Function<Layout, ChangeReport> content, Diffs diffs, @Nullable Path workspace) {
        this.content = content;
        this.diffs = Objects.requireNonNull(diffs, "diffs");
        this.workspace = workspace;
    }

    /** The risks, access, removals, warnings, changes, leftovers and failed nodes of a plan. Nodes with the same change share it. */
    public static Report of(SavedPlan plan) {
        return new Report(layout -> PlanReport.of(StoredPlan.of(plan), layout), Diffs.FULL, null);
    }

    /**
     * The differences between two workspaces, with the lines that caused them.
     *
     * @param compared names both sides in the title, such as {@code main...HEAD}
     */
    public static Report of(WorkspaceDiff diff, String compared) {
        return new Report(layout -> DiffReport.of((ComparedWorkspaces) diff, compared, layout), Diffs.FULL, null);
    }

    /** Shows this much of each change. The default is {@link Diffs#FULL}. */
    public Report withDiffs(Diffs shown) {
        return new Report(content, shown, workspace);
    }

    /** Shows only the effect of this workspace's ready modules, unless the diffs are {@link Diffs#FULL}. */
    public Report withWorkspace(Path folder) {
        return new Report(content, diffs, folder);
    }

    /** Plain text, with lines of any length. */
    public String text() {
        return text(Integer.MAX_VALUE, false);
    }

    /**
     * Text for a terminal.
     *
     * @throws IllegalArgumentException if {@code columns} is not positive
     */
    public String text(int columns, boolean colours) {
        if (columns < 1) {
            throw new IllegalArgumentException(Messages.text("Report.noColumns", columns));
        }
        Layout layout = Layout.of(workspace, columns, diffs, false);
        return new ReportText(layout, new Colours(colours)).of(content.apply(layout));
    }

    /** Markdown for a comment on a pull request. It stays below 60,000 bytes, and says what it leaves out for that. */
    public String markdown() {
        return ReportMarkdown.of(content.apply(Layout.of(workspace, Integer.MAX_VALUE, diffs, false)));
    }

    /** One HTML page, with all text escaped. It has no scripts and loads no other files. */
    public String html() {
        return ReportHtml.of(content.apply(Layout.of(workspace, Integer.MAX_VALUE, diffs, false)), "");
    }
}
