package dev.suil.cli.render;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.internal.report.PlanStream;
import dev.suil.ssh.internal.text.Wrapping;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The names of what changes on one node, for the {@link Overview}. */
final class NodeChanges {

    private static final String HANDLER = "handler";
    private static final String LEFTOVER = "leftover";

    /** The types that are shown last, because they are many and say least about a change. */
    private static final Set<String> MINOR = Set.of("file", "directory", "link", "line", "block", "replace", "sysctl");

    /** What happens to a resource, in the order in which it is shown. */
    enum Action {
        REMOVE,
        PRUNE,
        CHANGE,
        RUN,
        UNDECIDED
    }

    /** A resource or a handler. */
    record Item(Action action, String type, String name) {}

    private record Planned(String module, String step, Item item, boolean undecided) {}

    private final List<Planned> planned = new ArrayList<>();
    /** The module and the resource of each operation that succeeded. */
    private final Set<List<String>> done = new HashSet<>();

    private RunEvent.@Nullable OperationEnded failed;

    void planned(RunEvent.ResourcePlanned event) {
        // A leftover is shown as the thing that it is, such as "package nginx".
        boolean leftover = event.resource().type().equals(LEFTOVER)
                && event.resource().name().contains(" ");
        String[] id = (leftover
                        ? event.resource().name()
                        : PlanStream.name(event.resource().toString()))
                .split(" ", 2);
        boolean removed =
                event.changes().stream().anyMatch(change -> "absent".equals(change.to()) && !isAboutPart(change));
        Item item = new Item(removed ? Action.REMOVE : leftover ? Action.PRUNE : Action.CHANGE, id[0], id[1]);
        planned.add(new Planned(event.module(), event.resource().toString(), item, event.undecided()));
    }

    void planned(RunEvent.HandlerPlanned event) {
        planned.add(new Planned(
                event.module(),
                HANDLER + " " + event.handler(),
                new Item(Action.RUN, HANDLER, event.handler()),
                event.undecided()));
    }

    /** Whether only something that the resource does not declare goes, such as the other files of a folder. */
    private static boolean isAboutPart(RunEvent.ShownChange change) {
        return change.what().equals("others") || "undeclared".equals(change.from());
    }

    void ended(RunEvent.OperationEnded event) {
        if (event.status() == 0) {
            done.add(List.of(event.module(), event.resource()));
        } else {
            failed = event;
        }
    }

    /** The first line of the message of a failed node. If an operation failed, its reason comes first. */
    String cause(String message) {
        String line = message.replaceFirst("\\A(.*:)\\n\\s*", "$1 ")
                .lines()
                .findFirst()
                .orElse("");
        RunEvent.@Nullable OperationEnded last = failed;
        return last == null || last.status() < 0 || !line.contains("'" + last.summary() + "'")
                ? line
                : last.reason()
                        .map(reason -> last.module() + ": " + reason + " (" + last.resource() + ")")
                        .orElse(line);
    }

    /** @param applied whether the operations have run, so that it is known which undecided items were needed */
    Map<String, Set<Item>> byModule(boolean applied) {
        Map<String, Set<Item>> modules = new LinkedHashMap<>();
        for (Planned one : planned) {
            Item item = one.item();
            boolean certain = !one.undecided() && item.action() != Action.RUN; // a handler can be left pending
            if (!applied || certain || done.contains(List.of(one.module(), one.step()))) {
                modules.computeIfAbsent(one.module(), key -> new LinkedHashSet<>())
                        .add(!applied && one.undecided() ? new Item(Action.UNDECIDED, item.type(), item.name()) : item);
            }
        }
        return modules;
    }

    /** One line that counts the items by type. The shortest names replace their counts while they fit. */
    static String text(Collection<Item> items, int room) {
        List<List<Item>> groups = List.copyOf(items.stream()
                .sorted(Comparator.comparing(Item::action).thenComparing(item -> MINOR.contains(item.type())))
                .collect(Collectors.groupingBy(
                        item -> item.action() == Action.UNDECIDED ? "" : item.action() + item.type(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values());
        List<String> parts = new ArrayList<>();
        groups.forEach(group -> parts.add(counted(group)));
        int left = 0;
        for (int last = groups.size() - 1; last > 0 && !fits(parts, room); last--) {
            left += groups.get(last).size();
            parts.subList(last, parts.size()).clear();
            parts.add(Messages.text("NodeChanges.more", left));
        }
        List<String> named = groups.stream().map(NodeChanges::named).toList();
        List<Integer> order = IntStream.range(0, parts.size() - (left > 0 ? 1 : 0))
                .boxed()
                .sorted(Comparator.comparing((Integer i) -> groups.get(i).get(0).action() != Action.REMOVE)
                        .thenComparing(i -> named.get(i).length()))
                .toList();
        for (int i : order) {
            String count = parts.set(i, named.get(i));
            if (!fits(parts, room)) {
                parts.set(i, count);
            }
        }
        return String.join("; ", parts);
    }

    private static boolean fits(List<String> parts, int room) {
        return Wrapping.width(String.join("; ", parts)) <= room;
    }

    private static String counted(List<Item> group) {
        Item first = group.get(0);
        String count = RunText.count(group.size(), first.type());
        return switch (first.action()) {
            case REMOVE -> Messages.text("NodeChanges.remove", count);
            case PRUNE -> Messages.text("NodeChanges.prune", count);
            case UNDECIDED -> Messages.text("NodeChanges.undecided", RunText.count(group.size(), "step"));
            default -> count;
        };
    }

    private static String named(List<Item> group) {
        Item first = group.get(0);
        String names =
                group.stream().map(Item::name).collect(Collectors.joining(", ")).replace('\n', ' ');
        return switch (first.action()) {
            case REMOVE -> Messages.text("NodeChanges.remove", first.type() + " " + names);
            case PRUNE -> Messages.text("NodeChanges.prune", first.type() + " " + names);
            case CHANGE, RUN -> first.type() + " " + names;
            case UNDECIDED -> counted(group);
        };
    }
}
