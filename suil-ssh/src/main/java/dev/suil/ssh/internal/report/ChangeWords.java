package dev.suil.ssh.internal.report;

import dev.suil.internal.step.ChangeFacts;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent.ShownChange;
import org.jspecify.annotations.Nullable;

/** Says in a few words how a value changes. */
final class ChangeWords {

    private ChangeWords() {}

    /** Such as {@code mode: 0600 -> 0644}, or {@code from: +0.0.0.0/0 -192.0.2.90}. */
    static String of(ReportedChange change) {
        ShownChange shown = change.shown();
        ListChange items = change.facts().items();
        if (shown.secret()) {
            return Messages.text("PlannedChange.secretDiffers", change.what());
        } else if (items != null && items.size() > 0) {
            return change.what() + ": " + items;
        } else if (shown.diff() != null) {
            return change.what() + ": " + DiffLines.count(shown.diff());
        } else if (change.is(ChangeFacts.Trait.UNREAD) && change.lines().isPresent()) {
            return Messages.text("ChangeWords.unread");
        } else if (items != null && shown.from() != null && shown.to() != null) {
            return Messages.text("ChangeWords.sameItems", change.what());
        }
        return change.what() + ": " + side(shown.from()) + " -> " + side(shown.to());
    }

    /** Only the new value, such as {@code mode 0644}. */
    static String wanted(ReportedChange change) {
        ShownChange shown = change.shown();
        ListChange items = change.facts().items();
        String diff = shown.diff();
        if (shown.secret()
                || items != null && !items.removed().isEmpty()
                || shown.from() != null && change.lines().isPresent()) {
            return of(change);
        } else if (items != null && items.size() > 0) {
            return change.what() + " " + String.join(", ", items.added());
        } else if (diff != null) {
            String size = diff.isEmpty() ? Messages.text("ChangeWords.empty") : DiffLines.countOfNew(diff);
            return (change.what().equals("content") ? "" : change.what() + " ") + size;
        }
        return shown.to() == null ? of(change) : change.what() + " " + side(shown.to());
    }

    private static String side(@Nullable String value) {
        return value == null ? Messages.text("Change.unset") : value.isEmpty() ? "''" : value;
    }
}
