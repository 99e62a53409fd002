package dev.suil.cli.render;

import dev.suil.data.Origin;
import dev.suil.internal.problem.Harmless;
import dev.suil.internal.text.Messages;
import dev.suil.internal.types.base.FileState;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The changes of a node as a table: a row for each resource, with its diffs below. */
final class PlanTable {

    private static final int INDENT = 2;
    /** Shown for a resource that may or may not change, depending on earlier operations. */
    static final String UNDECIDED = Messages.text("PlanTable.undecided");

    private final Layout layout;
    private final Colours colours;
    private final boolean dryRun;
    private final boolean verbose;

    /** @param verbose whether to show the operations and the location of each resource even if the table must wrap */
    PlanTable(Layout layout, Colours colours, boolean dryRun, boolean verbose) {
        this.layout = layout;
        this.colours = colours;
        this.dryRun = dryRun;
        this.verbose = verbose;
    }

    /**
     * The table for {@code node}.
     *
     * @param planned its {@link RunEvent.ResourcePlanned}, {@link RunEvent.HandlerPlanned} and
     *     {@link RunEvent.CommandPlanned} events
     */
    String of(String node, List<RunEvent> planned) {
        String heading = colours.heading(node) + ": "
                + (dryRun ? Messages.text("PlanTable.wouldChange") : Messages.text("PlanTable.toChange")) + "\n";
        Table withPlaces = table(planned, true);
        return heading + (verbose || withPlaces.fits() ? withPlaces : table(planned, false));
    }

    private Table table(List<RunEvent> planned, boolean places) {
        Table table = new Table(layout.width(), INDENT)
                .column(colours::faint)
                .wrapping(colours::heading)
                .wrapping(text -> text);
        if (places) {
            table.wrapping(colours::faint);
        }
        String module = "";
        for (RunEvent event : planned) {
            List<String> cells = new ArrayList<>();
            String diffs = "";
            if (event instanceof RunEvent.ResourcePlanned e) {
                cells.addAll(
                        List.of(e.module(), e.resource().toString(), e.undecided() ? UNDECIDED : changes(e.changes())));
                diffs = diffs(e);
                if (places) {
                    cells.add(place(e.place()));
                }
            } else if (event instanceof RunEvent.HandlerPlanned e) {
                cells.addAll(List.of(
                        e.module(),
                        "handler " + e.handler(),
                        e.undecided()
                                ? UNDECIDED
                                : dryRun ? Messages.text("PlanTable.wouldRun") : Messages.text("PlanTable.toRun")));
            } else if (event instanceof RunEvent.CommandPlanned e) {
                cells.addAll(List.of(e.when(), "on " + String.join(", ", e.on()), e.command()));
            }
            boolean again = cells.get(0).equals(module);
            module = cells.get(0);
            if (again) {
                cells.set(0, "");
            }
            table.row(cells.toArray(String[]::new));
            table.below(diffs);
        }
        return table;
    }

    /** A line for each of {@code changes}. */
    static String changes(List<ShownChange> changes) {
        if (changes.isEmpty()) {
            return Messages.text("PlanTable.forced");
        }
        ShownChange first = changes.get(0);
        if (!first.what().equals("type") || first.to() == null || !isNew(first)) {
            return String.join("\n", changes.stream().map(PlanTable::change).toList());
        }
        StringBuilder created = new StringBuilder(Messages.text("PlanTable.created", first.to()));
        StringBuilder rest = new StringBuilder();
        for (ShownChange change : changes.subList(1, changes.size())) {
            if (change.secret() || change.diff() != null) {
                rest.append('\n').append(change(change));
            } else {
                created.append(", ").append(change.what()).append(' ').append(side(change.to()));
            }
        }
        return created.append(rest).toString();
    }

    private static boolean isNew(ShownChange type) {
        List<String> missing = Arrays.asList(FileState.Type.ABSENT.toString(), FileState.Type.UNKNOWN.toString());
        return missing.contains(type.from()) && !missing.contains(type.to());
    }

    private static String change(ShownChange change) {
        if (change.secret()) {
            return Messages.text("PlannedChange.secretDiffers", change.what());
        } else if (change.diff() != null) {
            return change.what() + ": " + Diffs.count(change.diff());
        }
        return change.what() + ": " + side(change.from()) + " -> " + side(change.to());
    }

    private static String side(@Nullable String value) {
        return value == null ? "nothing" : value.isEmpty() ? "''" : value;
    }

    private String diffs(RunEvent.ResourcePlanned event) {
        StringBuilder text = new StringBuilder();
        for (String diff : Diffs.among(event.changes())) {
            text.append(layout.diffs().of(diff, 2 * INDENT, layout.width(), colours));
        }
        if (verbose) {
            event.operations()
                    .forEach(line ->
                            text.append("    > ").append(Harmless.inLine(line)).append('\n'));
        }
        return text.toString();
    }

    /** The location, such as {@code modules/nginx/module.yaml:3}; empty if it is not known. */
    private static String place(@Nullable Origin place) {
        return place == null ? "" : place.file() + (place.line() == 0 ? "" : ":" + place.line());
    }
}
