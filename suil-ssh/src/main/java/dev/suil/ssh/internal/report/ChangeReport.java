package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PlannedNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What a plan or a diff changes, ready to be shown in any format. The parts are shown in this order.
 *
 * @param facts sentences below the title
 * @param unchanged the nodes to name as having no change
 */
public record ChangeReport(
        String title,
        List<String> facts,
        List<Remark> risks,
        List<String> warnings,
        List<Leftover> leftovers,
        List<Remark> failures,
        List<Section> sections,
        List<String> unchanged) {

    /** More nodes than this are counted, where room is short. */
    private static final int NAMED = 8;

    record Remark(List<String> nodes, String text) {}

    record Leftover(List<String> nodes, String name, String fate) {}

    /** The changes that exactly these nodes share. */
    record Section(List<String> nodes, List<ChangeRow> rows) {}

    /** Collects the nodes that have the same thing. */
    static <T> Map<T, List<String>> shared(List<PlannedNode> nodes, Function<PlannedNode, List<T>> things) {
        Map<T, List<String>> shared = new LinkedHashMap<>();
        nodes.forEach(node -> new LinkedHashSet<>(things.apply(node))
                .forEach(thing ->
                        shared.computeIfAbsent(thing, any -> new ArrayList<>()).add(node.name())));
        return shared;
    }

    static String names(List<String> nodes) {
        return nodes.size() <= NAMED + 1
                ? String.join(", ", nodes)
                : Messages.text("Overview.others", String.join(", ", nodes.subList(0, NAMED)), nodes.size() - NAMED);
    }
}
