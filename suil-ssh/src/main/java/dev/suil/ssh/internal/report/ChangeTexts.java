package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.FileState;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says in a few words how a resource changes. */
final class ChangeTexts {

    private ChangeTexts() {}

    /** A line for each of {@code changes}. */
    static String changes(List<ShownChange> changes) {
        if (changes.isEmpty()) {
            return Messages.text("PlanTable.forced");
        }
        ShownChange first = changes.get(0);
        if (!first.what().equals("type") || first.to() == null || !isNew(first)) {
            return String.join("\n", changes.stream().map(ChangeTexts::change).toList());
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

    static boolean isNew(ShownChange type) {
        List<String> missing = Arrays.asList(FileState.Type.ABSENT.toString(), FileState.Type.UNKNOWN.toString());
        return missing.contains(type.from()) && !missing.contains(type.to());
    }

    private static String change(ShownChange change) {
        if (change.secret()) {
            return Messages.text("PlannedChange.secretDiffers", change.what());
        } else if (change.from() != null
                && Objects.toString(change.preview(), "").startsWith("@@")) {
            return Messages.text("ChangeTexts.unread");
        } else if (change.diff() != null) {
            return change.what() + ": " + DiffLines.count(change.diff());
        }
        return change.what() + ": " + side(change.from()) + " -> " + side(change.to());
    }

    private static String side(@Nullable String value) {
        return value == null ? "nothing" : value.isEmpty() ? "''" : value;
    }

    /** Says of each file that is created only how long it is. A resource with several files names each in its changes. */
    static List<ShownChange> withoutNewContent(List<ShownChange> changes) {
        Set<String> created = changes.stream()
                .filter(change -> change.what().matches("(.* )?type") && "file".equals(change.to()) && isNew(change))
                .map(ChangeTexts::part)
                .collect(Collectors.toSet());
        List<ShownChange> kept = new ArrayList<>();
        for (ShownChange change : changes) {
            String diff = change.diff();
            if (created.contains(part(change)) && change.secret()) {
                kept.add(new ShownChange(change.what(), null, null, null, true));
            } else if (!created.contains(part(change)) || (part(change).isEmpty() && diff == null)) {
                kept.add(change);
            } else if (diff != null) {
                String size = DiffLines.count(diff).replaceFirst("^\\+", "");
                kept.add(
                        part(change).isEmpty()
                                ? new ShownChange("with", null, size, null, false)
                                : new ShownChange(
                                        part(change), null, Messages.text("ChangeTexts.fileOf", size), null, false));
            }
        }
        return kept;
    }

    /** {@code rules} for {@code rules content}; empty for {@code content}. */
    private static String part(ShownChange change) {
        return change.what().substring(0, Math.max(0, change.what().lastIndexOf(' ')));
    }
}
