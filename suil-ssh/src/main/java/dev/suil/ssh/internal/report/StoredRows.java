package dev.suil.ssh.internal.report;

import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.PlanRow;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.ssh.NodeRecord;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.internal.stored.PlainSteps;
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
final class StoredRows {

    private StoredRows() {}

    /** @param stored null if the plan has none. One that does not name the node's steps counts as missing */
    static PlanSummary of(PlannedNode node, @Nullable PlanSummary stored) {
        return Optional.ofNullable(stored)
                .flatMap(summary -> joined(node, summary))
                .or(() -> joined(node, PlainSteps.of(node)))
                .orElseThrow();
    }

    private static Optional<PlanSummary> joined(PlannedNode node, PlanSummary summary) {
        // An item can have two turns.
        Map<String, Deque<PlannedNode.Resource>> byId = node.resources().stream()
                .collect(Collectors.groupingBy(
                        PlannedNode.Resource::resource, Collectors.toCollection(ArrayDeque::new)));
        List<PlanRow> rows = new ArrayList<>();
        for (StepSummary step : summary.steps()) {
            PlannedNode.Resource values =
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

    static PlanRow of(StepSummary step, NodeRecord.Planned values) {
        return new PlanRow(step, changes(step, values.changes()), values.place(), values.title(), List.of());
    }

    /** The files list the changes of a step twice, in one order. A record can have those of another turn. */
    private static List<ChangeRow> changes(StepSummary step, List<ShownChange> values) {
        List<ChangeSummary> summaries = step.changes().size() == values.size()
                ? step.changes()
                : Collections.nCopies(values.size(), ChangeSummary.PLAIN);
        List<ChangeRow> rows = new ArrayList<>();
        for (ShownChange one : values) {
            rows.add(new ChangeRow(
                    one.what(),
                    one.from(),
                    one.to(),
                    one.diff(),
                    one.secret(),
                    one.preview(),
                    null,
                    StepChange.Aspect.OTHER,
                    summaries.get(rows.size())));
        }
        return rows;
    }
}
