package dev.suil.cli.render;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PlannedLeftover;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.report.LeftoverText;
import dev.suil.ssh.internal.text.Colours;
import dev.suil.ssh.internal.text.Wrapping;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A whole run on one screen: risks, failures, then the changes by module. Nodes with the same rows share them. */
final class Overview {

    /** The lines of a small terminal. */
    static final int SCREEN = 24;

    /** Leaves room for the last lines of the run and the prompt. */
    private static final int MOST_LINES = SCREEN - 5;

    private static final int WIDEST = 120;
    private static final int NARROWEST = 40;

    /** Something that happened in a module; the module is empty for a failure. */
    private record Row<T>(String module, T what) {}

    /** Rows that apply to the same nodes. */
    private record Section(String heading, List<List<String>> rows) {}

    private final int width;
    private final Colours colours;
    private final Map<String, NodeChanges> running = new HashMap<>();
    private final Map<Row<String>, Set<String>> risks = new LinkedHashMap<>();
    private final Map<Row<String>, Set<String>> failures = new LinkedHashMap<>();
    private final Map<Row<Set<NodeChanges.Item>>, Set<String>> changes = new LinkedHashMap<>();

    Overview(int width, Colours colours) {
        this.width = Math.max(NARROWEST, Math.min(width, WIDEST));
        this.colours = colours;
    }

    void note(RunEvent event) {
        if (event instanceof RunEvent.RiskPlanned e) {
            add(risks, e.module(), e.message(), e.node());
        } else if (event instanceof RunEvent.LeftoverFound e) {
            if (e.leftover().access()
                    && LeftoverText.remains(e.leftover())
                    && !e.leftover().fate().equals(PlannedLeftover.PRUNED)) {
                add(
                        risks,
                        e.leftover().module(),
                        Messages.text("Overview.access", e.leftover().name()),
                        e.node());
            }
        } else if (event instanceof RunEvent.ResourcePlanned e) {
            of(e.node()).planned(e);
        } else if (event instanceof RunEvent.HandlerPlanned e) {
            of(e.node()).planned(e);
        } else if (event instanceof RunEvent.OperationEnded e) {
            of(e.node()).ended(e);
        } else if (event instanceof RunEvent.NodeEnded e) {
            if (e.message() != null) {
                add(failures, "", of(e.node()).cause(e.message()), e.node());
            } else if (e.result() == NodeResult.CHANGED || e.result() == NodeResult.WOULD_CHANGE) {
                of(e.node())
                        .byModule(e.result() == NodeResult.CHANGED)
                        .forEach((module, items) -> add(changes, module, items, e.node()));
            }
            running.remove(e.node());
        }
    }

    private NodeChanges of(String node) {
        return running.computeIfAbsent(node, key -> new NodeChanges());
    }

    private static <T> void add(Map<Row<T>, Set<String>> rows, String module, T what, String node) {
        rows.computeIfAbsent(new Row<>(module, what), key -> new TreeSet<>()).add(node);
    }

    /** The text, between empty lines; empty if nothing happened. */
    String text(boolean dryRun) {
        int column = Math.min(
                width / 3,
                Stream.concat(risks.keySet().stream(), changes.keySet().stream())
                        .mapToInt(row -> Wrapping.width(row.module()))
                        .max()
                        .orElse(0));
        String verb = dryRun ? Messages.text("Overview.wouldChange") : Messages.text("Overview.changed");
        List<Section> risky =
                sections(Messages.text("Overview.risk"), colours::failed, risks, row -> twoLines(row, column));
        List<Section> failed =
                sections(Messages.text("Overview.failed"), colours::failed, failures, row -> twoLines(row, 0));
        List<Section> changed = sections(
                verb,
                colours::heading,
                changes,
                row -> List.of(line(row.module(), column, room -> NodeChanges.text(row.what(), room))));

        // Risks and failures get a third each, or more if there is room.
        int third = MOST_LINES / 3;
        int room = MOST_LINES - 2;
        int forChanges = Math.min(size(changed), third);
        List<String> lines = new ArrayList<>(fitted(risky, room - forChanges - Math.min(size(failed), third - 1)));
        lines.addAll(fitted(failed, room - forChanges - lines.size()));
        room -= lines.size();
        lines.addAll(fitted(size(changed) > room && changed.size() > 1 ? merged(verb, column) : changed, room));
        return lines.isEmpty() ? "" : "\n" + String.join("\n", lines) + "\n\n";
    }

    /** One section for each set of nodes, the largest first. */
    private <T> List<Section> sections(
            String verb,
            UnaryOperator<String> style,
            Map<Row<T>, Set<String>> rows,
            Function<Row<T>, List<String>> text) {
        Map<Set<String>, List<List<String>>> byNodes = new LinkedHashMap<>();
        rows.forEach((row, nodes) ->
                byNodes.computeIfAbsent(nodes, key -> new ArrayList<>()).add(text.apply(row)));
        return byNodes.entrySet().stream()
                .sorted(Comparator.comparing(
                                (Map.Entry<Set<String>, ?> one) -> -one.getKey().size())
                        .thenComparing(one -> one.getKey().iterator().next()))
                .map(one -> new Section(style.apply(heading(verb, one.getKey())), one.getValue()))
                .toList();
    }

    /** One row for each module, with everything that changes on any node. */
    private List<Section> merged(String verb, int column) {
        Map<String, Set<NodeChanges.Item>> items = new LinkedHashMap<>();
        Map<String, Integer> counts = new HashMap<>();
        Set<String> all = new TreeSet<>();
        changes.forEach((row, nodes) -> {
            items.computeIfAbsent(row.module(), key -> new LinkedHashSet<>()).addAll(row.what());
            counts.merge(row.module(), nodes.size(), Integer::sum);
            all.addAll(nodes);
        });
        List<List<String>> rows = new ArrayList<>();
        items.forEach((module, own) -> {
            String nodes = RunText.count(counts.getOrDefault(module, 0), "node") + ": ";
            rows.add(List.of(line(module, column, room -> nodes + NodeChanges.text(own, room - nodes.length()))));
        });
        String heading = Messages.text("Overview.different", verb, all.size());
        return List.of(new Section(colours.heading(Wrapping.cut(heading, width)), rows));
    }

    private String heading(String verb, Collection<String> nodes) {
        List<String> names = List.copyOf(nodes);
        String heading = "";
        for (int named = 1; named <= names.size(); named++) {
            String some = Messages.text("Overview.on", verb, String.join(", ", names.subList(0, named)));
            String next = named == names.size() ? some : Messages.text("Overview.others", some, names.size() - named);
            if (named > 1 && Wrapping.width(some) > width) {
                break;
            } else if (named == 1 || Wrapping.width(next) <= width) {
                heading = next;
            }
        }
        return Wrapping.cut(heading, width);
    }

    private List<String> twoLines(Row<String> row, int column) {
        List<String> parts = Wrapping.wrap(row.what().replace('\n', ' '), width - column - 4);
        String rest = String.join(" ", parts.subList(1, parts.size()));
        String first = line(row.module(), column, room -> parts.get(0));
        return rest.isEmpty() ? List.of(first) : List.of(first, line("", column, room -> rest));
    }

    /** @param text makes the second column for the room that it has */
    private String line(String module, int column, IntFunction<String> text) {
        String start = "  " + module + " ".repeat(Math.max(0, column - Wrapping.width(module)));
        start += column == 0 ? "" : "  ";
        return Wrapping.cut(start + text.apply(width - Wrapping.width(start)), width);
    }

    private static int size(List<Section> sections) {
        return sections.stream()
                .mapToInt(one -> 1 + one.rows().stream().mapToInt(List::size).sum())
                .sum();
    }

    /** The first rows that fit into {@code room} lines, and the number of the others. */
    private static List<String> fitted(List<Section> sections, int room) {
        int most = size(sections) <= room ? room : room - 1;
        List<String> lines = new ArrayList<>();
        int left = 0;
        for (Section section : sections) {
            List<String> heading = List.of(section.heading());
            for (List<String> row : section.rows()) {
                if (left > 0 || lines.size() + heading.size() + row.size() > most) {
                    left++;
                } else {
                    lines.addAll(heading);
                    lines.addAll(row);
                    heading = List.of();
                }
            }
        }
        if (left > 0) {
            lines.add("  " + Messages.text("Overview.more", left));
        }
        return lines;
    }
}
