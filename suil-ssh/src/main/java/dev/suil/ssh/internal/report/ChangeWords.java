package dev.suil.ssh.internal.report;

import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.support.text.Messages;
import org.jspecify.annotations.Nullable;

/** Says in a few words how a value changes. */
final class ChangeWords {

    private ChangeWords() {}

    /** Such as {@code mode: 0600 -> 0644}, or {@code from: +0.0.0.0/0 -192.0.2.90}. */
    static String of(ChangeRow change) {
        ListChange items = change.items();
        if (change.secret()) {
            return Messages.text("PlanText.secretDiffers", change.what());
        } else if (items != null && items.size() > 0) {
            return change.what() + ": " + items;
        } else if (change.diff() != null) {
            return change.what() + ": " + DiffLines.count(change.diff());
        } else if (change.is(ChangeSummary.Trait.UNREAD) && DiffLines.of(change).isPresent()) {
            return Messages.text("ChangeWords.unread");
        } else if (items != null && change.from() != null && change.to() != null) {
            return Messages.text("ChangeWords.sameItems", change.what());
        }
        return change.what() + ": " + side(change.from()) + " -> " + side(change.to());
    }

    /** Only the new value, such as {@code mode 0644}. */
    static String wanted(ChangeRow change) {
        ListChange items = change.items();
        String diff = change.diff();
        if (change.secret()
                || items != null && !items.removed().isEmpty()
                || change.from() != null && DiffLines.of(change).isPresent()) {
            return of(change);
        } else if (items != null && items.size() > 0) {
            return change.what() + " " + String.join(", ", items.added());
        } else if (diff != null) {
            String size = diff.isEmpty() ? Messages.text("ChangeWords.empty") : DiffLines.countOfNew(diff);
            return (change.what().equals("content") ? "" : change.what() + " ") + size;
        }
        return change.to() == null ? of(change) : change.what() + " " + side(change.to());
    }

    private static String side(@Nullable String value) {
        return value == null ? Messages.text("Change.unset") : value.isEmpty() ? "''" : value;
    }
}
