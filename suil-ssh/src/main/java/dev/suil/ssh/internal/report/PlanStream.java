package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.internal.text.Colours;
import dev.suil.ssh.report.Diffs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows the plans of a run's nodes as they arrive. What an earlier node has shown is only counted. */
public final class PlanStream {

    private final Layout layout;
    private final Colours colours;
    private final boolean verbose;
    /** The first node with each row, by its digest: a fleet's diffs need not stay in memory. */
    private final Map<String, String> shown = new HashMap<>();

    public PlanStream(@Nullable Path workspace, int width, Diffs diffs, Colours colours, boolean verbose) {
        this.layout = Layout.of(workspace, width, diffs);
        this.colours = colours;
        this.verbose = verbose;
    }

    /** @param planned the node's resources, handlers and commands */
    public String of(String node, List<RunEvent> planned, boolean dryRun) {
        List<ChangeRow> rows = new ArrayList<>();
        Map<String, List<ChangeRow>> shared = new LinkedHashMap<>();
        for (ChangeRow row : PlanRows.of(PlannedNode.of(node, "", "", null, planned), layout, dryRun, verbose)) {
            String first = verbose
                    ? node
                    : shown.computeIfAbsent(Bytes.of(row.anywhere().toString()).sha256(), digest -> node);
            (first.equals(node) ? rows : shared.computeIfAbsent(first, other -> new ArrayList<>())).add(row);
        }
        StringBuilder text = new StringBuilder(colours.heading(node) + ": "
                + (dryRun ? Messages.text("PlanTable.wouldChange") : Messages.text("PlanTable.toChange")) + "\n");
        shared.forEach((other, same) -> text.append("  ")
                .append(Messages.text("PlanStream.asOn", other, summary(same, rows)))
                .append('\n'));
        return text + new ChangeTable(layout, colours).of(verbose ? rows : FoldedRows.of(rows, layout), verbose);
    }

    /** The name of a resource for a reader. Hosts and saved plans store the id, so that cannot change. */
    public static String name(String id) {
        return id.equals("upgrade restart") ? Messages.text("PlanStream.reboot") : id;
    }

    /** The resources of large loops and folders, each with the place of its item. Their operations can be counted. */
    public Map<String, String> bulk(List<RunEvent> planned) {
        Map<String, List<String>> items = new HashMap<>();
        for (RunEvent event : verbose || layout.diffs() == Diffs.FULL ? List.<RunEvent>of() : planned) {
            if (event instanceof RunEvent.ResourcePlanned e
                    && e.place() != null
                    && e.place().line() > 0
                    && FoldedRows.kind(e.resource().toString(), e.changes()) != null) {
                items.computeIfAbsent(e.place().toString(), place -> new ArrayList<>())
                        .add(e.resource().toString());
            }
        }
        items.values().removeIf(resources -> resources.size() < FoldedRows.DIFFERENT);
        Map<String, String> places = new HashMap<>();
        items.forEach((place, resources) -> resources.forEach(resource -> places.put(resource, place)));
        return places;
    }

    /** All changes of a resource in a past run. */
    public static String recorded(NodeRecord.Planned resource, Colours colours) {
        Layout whole = new Layout(Integer.MAX_VALUE, Diffs.FULL);
        return ChangeTexts.changes(resource.changes()).indent(4)
                + DiffLines.among(resource.changes()).stream()
                        .map(diff -> DiffLines.of(diff, 4, whole, colours))
                        .collect(Collectors.joining());
    }

    /** A few things by name, or else their modules. */
    private String summary(List<ChangeRow> rows, List<ChangeRow> own) {
        String names = rows.stream().map(ChangeRow::subject).collect(Collectors.joining(", "));
        List<String> modules = rows.stream().map(ChangeRow::module).distinct().toList();
        if (names.length() <= layout.width() && !names.contains("\n")) {
            return names;
        }
        return own.stream().anyMatch(row -> modules.contains(row.module()))
                ? Messages.text("PlanStream.partOfModules", String.join(", ", modules), rows.size())
                : Messages.text("PlanStream.inModules", String.join(", ", modules));
    }
}
