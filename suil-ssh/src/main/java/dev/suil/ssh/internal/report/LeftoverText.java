package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PlannedLeftover;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The words for leftovers, which all formats share. */
public final class LeftoverText {

    private LeftoverText() {}

    /** What becomes of a leftover, and why. */
    static String fate(PlannedLeftover leftover) {
        String reason = leftover.reason() == null ? "" : ": " + leftover.reason();
        String rest = leftover.reason() == null ? "" : Messages.text("LeftoverText.partStays", leftover.reason());
        String fate = switch (leftover.fate()) {
            case PlannedLeftover.PRUNED -> Messages.text("LeftoverText.pruned") + rest;
            case PlannedLeftover.PRUNABLE -> Messages.text("LeftoverText.prunable") + rest;
            case PlannedLeftover.FORGOTTEN -> Messages.text("LeftoverText.forgotten") + reason;
            default ->
                (leftover.waits() ? Messages.text("LeftoverText.waits") : Messages.text("LeftoverText.kept")) + reason;
        };
        return leftover.access() ? Messages.text("LeftoverText.access", fate) : fate;
    }

    public static String line(PlannedLeftover leftover) {
        return Messages.text("LeftoverText.line", leftover.module(), leftover.name(), fate(leftover));
    }

    /** One line for each reason for which leftovers of a module stay. */
    public static List<String> lines(List<PlannedLeftover> leftovers) {
        Map<List<String>, List<String>> names = new LinkedHashMap<>();
        leftovers.forEach(
                leftover -> names.computeIfAbsent(List.of(leftover.module(), fate(leftover)), key -> new ArrayList<>())
                        .add(leftover.name()));
        return names.entrySet().stream()
                .map(same -> Messages.text(
                        "LeftoverText.line",
                        same.getKey().get(0),
                        String.join(", ", same.getValue()),
                        same.getKey().get(1)))
                .toList();
    }

    public static String waiting(int removals) {
        return removals == 1
                ? Messages.text("LeftoverText.oneWaits")
                : Messages.text("LeftoverText.manyWait", removals);
    }

    /** Whether it asks nothing of the user, like a closed account. */
    public static boolean staysOnPurpose(PlannedLeftover leftover) {
        return leftover.fate().equals(PlannedLeftover.KEPT) && !leftover.waits() && !leftover.access();
    }

    /** Whether the next plan will list it again. */
    public static boolean remains(PlannedLeftover leftover) {
        return leftover.fate().equals(PlannedLeftover.KEPT)
                || leftover.fate().equals(PlannedLeftover.PRUNABLE)
                || leftover.fate().equals(PlannedLeftover.PRUNED) && leftover.reason() != null;
    }
}
