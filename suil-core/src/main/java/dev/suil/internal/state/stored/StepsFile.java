package dev.suil.internal.state.stored;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.memory.HostSteps;
import dev.suil.internal.state.memory.StepItem;
import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads {@code /var/lib/suil/steps}, which {@link HostSteps#text} writes. A digest cannot be converted, so the marks of an
 * older format are {@link HostSteps#CARRIED carried} until an apply finds their items done.
 */
public final class StepsFile implements FactSource<String, HostSteps> {

    public static final Fact<String, HostSteps> FACT = new Fact<>(new StepsFile(), "all");

    private static final Pattern HEADER = Pattern.compile("format ([0-9]{1,9}) suil ([\\w.-]+)");
    private static final Pattern LINE = Pattern.compile("[a-z]+ [0-9a-f]+ [0-9a-f]+(" + HostSteps.CARRIED + ")?");

    private StepsFile() {}

    /** The facts to read for these modules. Most have no such items, and need none. */
    public static Set<Fact<?, ?>> reads(List<Desired> desired) {
        return desired.stream()
                        .filter(Desired::touched)
                        .flatMap(module -> module.resources().stream())
                        .anyMatch(item -> StepItem.isStep(item.declared()))
                ? Set.of(FACT)
                : Set.of();
    }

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
        List<String> all = new String(output, StandardCharsets.UTF_8).lines().toList();
        if (all.equals(List.of("end"))) {
            return Map.of(FACT.key(), HostSteps.NONE);
        }
        Matcher header = HEADER.matcher(all.size() < 2 ? "" : all.get(0));
        if (!header.matches()) {
            throw new FactException(Messages.text("StepsFile.damaged"));
        }
        StoredFormat format = new StoredFormat(Long.parseLong(header.group(1)), header.group(2));
        List<String> lines = all.subList(1, all.size() - 1);
        if (format.isNewer()) {
            throw new FactException(Messages.text("StepsFile.newer", all.get(0)));
        } else if (!all.get(all.size() - 1).equals("end") || !lines.stream().allMatch(LINE.asMatchPredicate())) {
            throw new FactException(Messages.text("StepsFile.damaged"));
        }
        String end = format.isOlder() ? HostSteps.CARRIED : "";
        return Map.of(
                FACT.key(),
                new HostSteps(lines.stream().map(line -> line + end).collect(Collectors.toCollection(TreeSet::new))));
    }

    @Override
    public Object shown(HostSteps value) {
        return List.copyOf(value.lines());
    }
}
