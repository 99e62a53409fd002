package dev.suil.internal.state.memory;

import dev.suil.internal.declared.Desired;
import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Fact;
import dev.suil.resource.FactException;
import dev.suil.resource.FactSource;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * What a host remembers of its {@code once} items and irreversible commands: the file {@code /var/lib/suil/steps}.
 *
 * @param lines each has a {@link Mark}, and the key and the version of a {@link StepItem}
 */
public record HostSteps(SortedSet<String> lines) {

    public static final HostSteps NONE = new HostSteps(new TreeSet<>());

    public static final Fact<String, HostSteps> FACT = new Fact<>(new Source(), "all");

    private static final String FORMAT = "format 1";
    private static final Pattern LINE = Pattern.compile("[a-z]+ [0-9a-f]+ [0-9a-f]+");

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

    /** The facts to read for these modules. Most have no such items, and need none. */
    public static Set<Fact<?, ?>> reads(List<Desired> desired) {
        return desired.stream()
                        .filter(Desired::touched)
                        .flatMap(module -> module.resources().stream())
                        .anyMatch(item -> StepItem.isStep(item.declared()))
                ? Set.of(FACT)
                : Set.of();
    }

    public boolean has(Mark mark, StepItem item) {
        return lines.contains(mark.of(item) + item.version()) || lines.contains(mark.of(item) + item.olderVersion());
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
        StringBuilder text = new StringBuilder(FORMAT + " suil " + StoredFormat.VERSION + "\n");
        lines.forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }

    private static final class Source implements FactSource<String, HostSteps> {

        @Override
        public String name() {
            return "steps";
        }

        @Override
        public String script(List<String> keys) {
            return StateFolder.reading("read_lines steps");
        }

        @Override
        public Map<String, HostSteps> parse(byte[] output, List<String> keys) {
            List<String> all =
                    new String(output, StandardCharsets.UTF_8).lines().toList();
            if (all.equals(List.of("end"))) {
                return Map.of(FACT.key(), NONE);
            } else if (all.size() < 2 || !all.get(0).matches("format [0-9]+ suil [\\w.-]+")) {
                throw new FactException(Messages.text("HostSteps.damaged"));
            } else if (!all.get(0).startsWith(FORMAT + " ")) {
                throw new FactException(Messages.text("HostSteps.newer", all.get(0)));
            }
            List<String> lines = all.subList(1, all.size() - 1);
            if (!all.get(all.size() - 1).equals("end") || !lines.stream().allMatch(LINE.asMatchPredicate())) {
                throw new FactException(Messages.text("HostSteps.damaged"));
            }
            return Map.of(FACT.key(), new HostSteps(new TreeSet<>(lines)));
        }

        @Override
        public Object shown(HostSteps value) {
            return List.copyOf(value.lines());
        }
    }
}
