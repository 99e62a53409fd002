package dev.suil.cli.render;

import dev.suil.internal.text.Messages;
import dev.suil.ssh.PlannedLeftover;

/** The words for leftovers, which all formats share. */
final class LeftoverText {

    private LeftoverText() {}

    /** What becomes of a leftover, and why. */
    static String fate(PlannedLeftover leftover) {
        String reason = leftover.reason() == null ? "" : ": " + leftover.reason();
        String rest = leftover.reason() == null ? "" : Messages.text("LeftoverText.partStays", leftover.reason());
        String fate = switch (leftover.fate()) {
            case PlannedLeftover.PRUNED -> Messages.text("LeftoverText.pruned") + rest;
            case PlannedLeftover.PRUNABLE -> Messages.text("LeftoverText.prunable") + rest;
            case PlannedLeftover.FORGOTTEN -> Messages.text("LeftoverText.forgotten") + reason;
            default -> Messages.text("LeftoverText.kept") + reason;
        };
        return leftover.access() ? Messages.text("LeftoverText.access", fate) : fate;
    }

    static String line(PlannedLeftover leftover) {
        return Messages.text("LeftoverText.line", leftover.module(), leftover.name(), fate(leftover));
    }

    /** Whether the next plan will list it again. */
    static boolean remains(PlannedLeftover leftover) {
        return leftover.fate().equals(PlannedLeftover.KEPT)
                || leftover.fate().equals(PlannedLeftover.PRUNABLE)
                || leftover.fate().equals(PlannedLeftover.PRUNED) && leftover.reason() != null;
    }
}
