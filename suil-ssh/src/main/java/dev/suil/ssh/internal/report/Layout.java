package dev.suil.ssh.internal.report;

import dev.suil.internal.step.NodeGroup;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.ssh.report.Diffs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How changes are shown.
 *
 * @param width the columns of the terminal
 * @param verbose whether each step is shown with its operations
 * @param ready whether a module is one of those that come with suil
 * @param groups what is known of each node so far
 */
public record Layout(int width, Diffs diffs, boolean verbose, Predicate<String> ready, Map<String, NodeGroup> groups) {

    /** More nodes than this are counted. */
    private static final int NAMED = 3;

    /** @param workspace tells ready modules from its own; null to show all modules alike */
    public static Layout of(@Nullable Path workspace, int width, Diffs diffs, boolean verbose) {
        Map<String, Boolean> known = new HashMap<>();
        return new Layout(
                width,
                diffs,
                verbose,
                name -> workspace != null
                        && !name.isEmpty()
                        && known.computeIfAbsent(
                                name,
                                module -> ReadyModules.folder(module).isPresent()
                                        && !Files.exists(
                                                workspace.resolve("modules").resolve(module))),
                new HashMap<>());
    }

    /** Whether a row can stand for several steps. */
    boolean folds() {
        return diffs != Diffs.FULL && !verbose;
    }

    /** Whether only the effect of the module is shown. */
    boolean isBrief(String module) {
        return folds() && ready.test(module);
    }

    /** Such as {@code 11 nodes: 8 in prod, 3 in staging}. Older plans and records have only the names. */
    public String names(List<String> nodes) {
        if (!folds() || nodes.size() <= NAMED + 1) {
            return String.join(", ", nodes);
        }
        String count = Messages.count(nodes.size(), "node");
        if (!groups.keySet().containsAll(nodes)) {
            return count + ": " + some(nodes);
        }
        List<NodeGroup> all =
                nodes.stream().map(groups::get).map(Objects::requireNonNull).toList();
        boolean environments =
                all.stream().noneMatch(group -> group.environment().isEmpty());
        Map<String, Long> counts = all.stream()
                .map(group -> environments
                        ? Messages.text("Layout.environment", group.environment())
                        : Messages.text("Layout.role", group.role()))
                .collect(Collectors.groupingBy(words -> words, TreeMap::new, Collectors.counting()));
        return counts.size() == 1
                ? count + " " + counts.keySet().iterator().next()
                : counts.entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .map(part -> part.getValue() + " " + part.getKey())
                        .collect(Collectors.joining(", ", count + ": ", ""));
    }

    /** The first few names, and the number of the others. */
    String some(List<String> names) {
        return !folds() || names.size() <= NAMED + 1
                ? String.join(", ", names)
                : Messages.text("Overview.others", String.join(", ", names.subList(0, NAMED)), names.size() - NAMED);
    }
}
