package dev.suil.internal.state.memory;

import dev.suil.internal.support.problem.StoredFormat;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a host remembers of its {@code once} items and irreversible commands: the file {@code /var/lib/suil/steps}.
 *
 * @param lines each has a {@link Mark}, and the key and the version of a {@link StepItem}, and can end with {@link #CARRIED}
 */
public record HostSteps(SortedSet<String> lines) {

    public static final HostSteps NONE = new HostSteps(new TreeSet<>());

    /** Ends a line whose version an older format computed. */
    public static final String CARRIED = " carried";

    public enum Mark {
        /** An apply of this host is going to run the item. */
        STARTED,
        /** This host ran the item, and keeps it in force. */
        RAN,
        /** Another host ran the item. */
        KNOWN,
        /** The irreversible command was started, and no apply has succeeded since. */
        OPEN;

        private String of(StepItem item) {
            return name().toLowerCase(Locale.ROOT) + " " + item.key() + " ";
        }
    }

    public HostSteps {
        lines = Collections.unmodifiableSortedSet(new TreeSet<>(lines));
    }

    public boolean has(Mark mark, StepItem item) {
        return lines.contains(mark.of(item) + item.version())
                || lines.contains(mark.of(item) + item.version() + CARRIED);
    }

    /**
     * Whether the host has the mark for an unknown version of the item. A command never does: its version has one formula
     * in all formats.
     */
    public boolean carries(Mark mark, StepItem item) {
        return !item.isCommand() && lines(mark, item).stream().anyMatch(line -> line.endsWith(CARRIED));
    }

    /** Whether the host has recorded a known version of the item as done, whichever that is. */
    public boolean isAnyVersionDone(StepItem item) {
        return Stream.of(Mark.RAN, Mark.KNOWN)
                .flatMap(mark -> lines(mark, item).stream())
                .anyMatch(line -> !line.endsWith(CARRIED));
    }

    private SortedSet<String> lines(Mark mark, StepItem item) {
        return lines.subSet(mark.of(item), mark.of(item) + Character.MAX_VALUE);
    }

    /** Returns a copy with the current version for each {@link #CARRIED} mark that is for one of {@code items} as it is. */
    public HostSteps adopted(List<StepItem> items) {
        HostSteps adopted = this;
        for (StepItem item : items) {
            for (Mark mark : Mark.values()) {
                StepItem earlier = item.earlier();
                if (isCarried(mark, item)) {
                    adopted = adopted.with(mark, item);
                } else if (earlier != null && item.isCommand() && isCarried(mark, earlier)) {
                    adopted = adopted.without(mark, earlier).with(mark, item);
                }
            }
        }
        return adopted;
    }

    private boolean isCarried(Mark mark, StepItem item) {
        return lines.contains(mark.of(item) + item.version() + CARRIED);
    }

    public boolean isDone(StepItem item) {
        return has(Mark.RAN, item) || has(Mark.KNOWN, item);
    }

    /** Returns a copy with the mark for this version of the item only. */
    public HostSteps with(Mark mark, StepItem item) {
        SortedSet<String> all = new TreeSet<>(without(mark, item).lines);
        all.add(mark.of(item) + item.version());
        return new HostSteps(all);
    }

    /** Returns a copy without the mark for any version of the item. */
    public HostSteps without(Mark mark, StepItem item) {
        SortedSet<String> all = new TreeSet<>(lines);
        all.removeIf(line -> line.startsWith(mark.of(item)));
        return new HostSteps(all);
    }

    /** The content of the file. */
    public String text() {
        StringBuilder text =
                new StringBuilder("format " + StoredFormat.NUMBER + " suil " + StoredFormat.VERSION + "\n");
        lines.forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }
}
