package dev.suil.ssh.internal.report;

import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.stream.Collectors;

/** The words for leftovers, which all formats share. */
final class LeftoverText {

    private LeftoverText() {}

    /** The row of leftovers with one fate, which no step removes. */
    static Row row(List<PlannedLeftover> same, String node, Layout layout) {
        PlannedLeftover leftover = same.get(0);
        String names = same.stream().map(PlannedLeftover::name).collect(Collectors.joining(", "));
        String reason = leftover.reason() == null ? "" : ": " + leftover.reason();
        String fate = switch (leftover.fate()) {
            case PlannedLeftover.PRUNED -> Messages.text("LeftoverText.pruned") + rest(leftover);
            case PlannedLeftover.PRUNABLE -> Messages.text("LeftoverText.prunable") + rest(leftover);
            case PlannedLeftover.FORGOTTEN -> Messages.text("LeftoverText.forgotten") + reason;
            default ->
                (leftover.waits() ? Messages.text("LeftoverText.waits") : Messages.text("LeftoverText.kept")) + reason;
        };
        fate = leftover.access() ? Messages.text("LeftoverText.access", fate) : fate;
        List<String> parts = isUrgent(leftover)
                ? List.of(Messages.text("LeftoverText.undeclared"))
                : leftover.fate().equals(PlannedLeftover.KEPT) && layout.verbose()
                        ? List.of(Messages.text(
                                "LeftoverText.forget",
                                node,
                                Sh.words(
                                        same.stream().map(PlannedLeftover::name).toList())))
                        : List.of();
        return new Row(
                RowMark.NONE, names + " (" + fate + ")", parts, List.of(), List.of(), "module " + leftover.module());
    }

    /** What is said of a leftover in the row of its removal. */
    static List<String> pruned(PlannedLeftover leftover) {
        String undeclared = Messages.text("LeftoverText.undeclared");
        return leftover.reason() == null
                ? List.of(undeclared)
                : List.of(undeclared, Messages.text("LeftoverText.restStays", leftover.reason()));
    }

    private static String rest(PlannedLeftover leftover) {
        return leftover.reason() == null ? "" : Messages.text("LeftoverText.partStays", leftover.reason());
    }

    static String waiting(int removals) {
        return removals == 1
                ? Messages.text("LeftoverText.oneWaits")
                : Messages.text("LeftoverText.manyWait", removals);
    }

    /** Whether its removal waits, or it goes on giving access. */
    static boolean isUrgent(PlannedLeftover leftover) {
        return leftover.waits()
                || leftover.access()
                        && (leftover.fate().equals(PlannedLeftover.KEPT)
                                || leftover.fate().equals(PlannedLeftover.PRUNABLE));
    }
}
