package dev.suil.ssh.internal.stored;

import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Puts the rows of a saved plan or a record together. Those files keep the values of a step apart from its summary. */
public final class StoredRows {

    private StoredRows() {}

    /** @param stored null if the plan has none. One that does not name the node's steps counts as missing */
    public static PlanSummary of(StoredNode node, @Nullable PlanSummary stored) {
        return Optional.ofNullable(stored)
                .flatMap(summary -> joined(node, summary))
                .or(() -> joined(node, PlainSteps.of(node)))
                .orElseThrow();
    }

    private static Optional<PlanSummary> joined(StoredNode node, PlanSummary summary) {
        // An item can have two turns.
        Map<String, Deque<StoredNode.Resource>> byId = node.resources().stream()
                .collect(
                        Collectors.groupingBy(StoredNode.Resource::resource, Collectors.toCollection(ArrayDeque::new)));
        List<PlanRow> rows = new ArrayList<>();
        for (StepSummary step : summary.steps()) {
            StoredNode.Resource values =
                    byId.getOrDefault(step.resource(), new ArrayDeque<>()).poll();
            if (values != null) {
                rows.add(new PlanRow(
                        step, changes(step, values.changes()), values.place(), values.title(), values.operations()));
            } else if (step.role() == StepRole.HANDLER) {
                rows.add(PlanRow.of(step));
            }
        }
        boolean whole = byId.values().stream().allMatch(Deque::isEmpty)
                && rows.size() == node.resources().size() + node.handlers().size();
        return whole ? Optional.of(summary.with(rows)) : Optional.empty();
    }

    /** A handler has no values, and neither has an undecided step that was never sent. */
    public static List<PlanRow> of(StoredRecord record, PlanSummary outcomes) {
        // Two resources can have the same masked name.
        Map<String, Deque<StoredRecord.Planned>> byId = record.planned().stream()
                .collect(Collectors.groupingBy(
                        StoredRecord.Planned::resource, Collectors.toCollection(ArrayDeque::new)));
        return outcomes.steps().stream()
                .map(step -> Optional.ofNullable(byId.get(step.resource()))
                        .map(Deque::poll)
                        .map(values -> new PlanRow(
                                step, changes(step, values.changes()), values.place(), values.title(), List.of()))
                        .orElseGet(() -> PlanRow.of(step)))
                .toList();
    }

    /** The files list the changes of a step twice, in one order. A record can have those of another turn. */
    private static List<ChangeRow> changes(StepSummary step, List<ChangeRow> values) {
        List<ChangeSummary> summaries = step.changes().size() == values.size()
                ? step.changes()
                : Collections.nCopies(values.size(), ChangeSummary.PLAIN);
        List<ChangeRow> rows = new ArrayList<>();
        for (ChangeRow one : values) {
            rows.add(one.with(summaries.get(rows.size())));
        }
        return rows;
    }
}
