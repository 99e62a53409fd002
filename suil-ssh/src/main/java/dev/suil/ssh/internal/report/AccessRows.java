package dev.suil.ssh.internal.report;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.AccessChange.Effect;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.step.Way;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Words the access that begins and ends. An account that comes or goes has one row, with its keys, groups and rules. */
final class AccessRows {

    /** The access of a step, and whether that step is certain. */
    private record Entry(AccessChange access, boolean certain) {
        Entry as(Way way, String who, String what) {
            return new Entry(new AccessChange(access.effect(), way, who, what, access.condition()), certain);
        }
    }

    /** The senders for which some ports open and close on some nodes. */
    private record Ports(ListChange senders, boolean certain, boolean ifPruned, Set<String> nodes) {}

    private final Map<Entry, Set<String>> all = new LinkedHashMap<>();

    void add(AccessChange access, boolean certain, List<String> nodes) {
        all.computeIfAbsent(
                        new Entry(access, certain && access.condition() != AccessChange.Condition.HOST),
                        any -> new LinkedHashSet<>())
                .addAll(nodes);
    }

    /** Each row with its nodes. */
    Map<Row, Set<String>> rows() {
        Map<Entry, Set<String>> left = withoutMoves();
        Map<Entry, List<AccessChange>> along = new LinkedHashMap<>();
        left.forEach((entry, nodes) -> {
            Entry account = entry.as(Way.ACCOUNT, entry.access().who(), "");
            if (entry.access().way() != Way.PORT) {
                along.computeIfAbsent(nodes.equals(left.get(account)) ? account : entry, any -> new ArrayList<>())
                        .add(entry.access());
            }
        });
        Map<Row, Set<String>> rows = new LinkedHashMap<>();
        along.forEach((entry, own) -> {
            AccessChange access = entry.access();
            Row row = row(
                    access.effect(),
                    words(access, own),
                    entry.certain(),
                    access.condition() == AccessChange.Condition.PRUNING);
            rows.computeIfAbsent(row, any -> new LinkedHashSet<>()).addAll(left.getOrDefault(entry, Set.of()));
        });
        ports(left)
                .forEach((change, ports) -> rows.computeIfAbsent(row(ports, change), any -> new LinkedHashSet<>())
                        .addAll(change.nodes()));
        return rows;
    }

    /**
     * A rule that moves to another file, or gets another name, neither begins nor ends. If only one half of the move is
     * certain, that half may have an effect.
     */
    private Map<Entry, Set<String>> withoutMoves() {
        Map<List<?>, Set<String>> byEffect = new HashMap<>();
        all.forEach((entry, nodes) -> byEffect.computeIfAbsent(
                        List.of(entry.access().effect(), entry.access().identity(), entry.certain()),
                        any -> new HashSet<>())
                .addAll(nodes));
        Map<Entry, Set<String>> left = new LinkedHashMap<>();
        all.forEach((entry, nodes) -> {
            Effect opposite = entry.access().effect() == Effect.BEGINS ? Effect.ENDS : Effect.BEGINS;
            Set<String> undone =
                    byEffect.getOrDefault(List.of(opposite, entry.access().identity(), true), Set.of());
            Set<String> mayBeUndone =
                    byEffect.getOrDefault(List.of(opposite, entry.access().identity(), false), Set.of());
            for (String node : nodes) {
                if (!undone.contains(node) && (entry.certain() || !mayBeUndone.contains(node))) {
                    Entry rest = mayBeUndone.contains(node) ? new Entry(entry.access(), false) : entry;
                    left.computeIfAbsent(rest, any -> new LinkedHashSet<>()).add(node);
                }
            }
        });
        return left;
    }

    private static Row row(Effect effect, String words, boolean certain, boolean ifPruned) {
        RowMark mark =
                effect == Effect.BEGINS ? RowMark.NEW : effect == Effect.ENDS ? RowMark.REMOVED : RowMark.CHANGED;
        String text = ifPruned ? Messages.text("AccessRows.ifPruned", words) : words;
        return certain
                ? Row.of(mark, text)
                : Row.of(RowMark.UNKNOWN, Messages.text("AccessRows.maybe", mark.before(text)));
    }

    private static String words(AccessChange access, List<AccessChange> along) {
        boolean begins = access.effect() == Effect.BEGINS;
        boolean ends = access.effect() == Effect.ENDS;
        String who = access.who();
        String what = access.what();
        return switch (access.way()) {
            case ACCOUNT -> ends ? Messages.text("AccessRows.accountEnds", who) : account(who, along);
            case KEY ->
                ends ? Messages.text("AccessRows.keyEnds", who, what) : Messages.text("AccessRows.key", who, what);
            case GROUP ->
                ends ? Messages.text("AccessRows.groupEnds", who, what) : Messages.text("AccessRows.group", who, what);
            case SUDO -> Messages.text("AccessRows.sudo", what);
            case OTHER_PORTS ->
                begins ? Messages.text("AccessRows.firewallOff") : Messages.text("AccessRows.firewallOn");
            case PORT, RIGHT ->
                !who.isEmpty() ? who + ": " + what : ends ? Messages.text("AccessRows.ends", what) : what;
        };
    }

    private static String account(String who, List<AccessChange> along) {
        int keys = of(Way.KEY, along).size();
        List<String> words = new ArrayList<>();
        words.add(
                keys == 0
                        ? Messages.text("AccessRows.account", who)
                        : Messages.text("AccessRows.login", who, Messages.count(keys, "key")));
        of(Way.GROUP, along).stream().sorted().forEach(group -> words.add(Messages.text("AccessRows.inGroup", group)));
        of(Way.SUDO, along)
                .forEach(rule -> words.add(Messages.text(
                        "AccessRows.withSudo", rule.substring(who.length()).strip())));
        of(Way.RIGHT, along).forEach(right -> words.add(Messages.text("AccessRows.withRight", right)));
        return String.join(", ", words);
    }

    private static List<String> of(Way way, List<AccessChange> all) {
        return all.stream()
                .filter(one -> one.way() == way)
                .map(AccessChange::what)
                .toList();
    }

    /** The ports with the same change of their senders share a row. */
    private static Map<Ports, List<String>> ports(Map<Entry, Set<String>> entries) {
        Map<List<?>, List<Entry>> byPort = new LinkedHashMap<>();
        entries.forEach((entry, nodes) -> {
            if (entry.access().way() == Way.PORT) {
                byPort.computeIfAbsent(List.of(entry.access().what(), entry.certain(), nodes), any -> new ArrayList<>())
                        .add(entry);
            }
        });
        Map<Ports, List<String>> alike = new LinkedHashMap<>();
        for (List<Entry> port : byPort.values()) {
            Entry first = port.get(0);
            Function<Effect, List<String>> senders = effect -> port.stream()
                    .filter(one -> one.access().effect() == effect)
                    .map(one -> one.access().who())
                    .toList();
            Ports change = new Ports(
                    new ListChange(senders.apply(Effect.BEGINS), senders.apply(Effect.ENDS)),
                    first.certain(),
                    port.stream().allMatch(one -> one.access().condition() == AccessChange.Condition.PRUNING),
                    entries.getOrDefault(first, Set.of()));
            alike.computeIfAbsent(change, any -> new ArrayList<>())
                    .add(first.access().what());
        }
        return alike;
    }

    private static Row row(List<String> ports, Ports change) {
        String port =
                ports.equals(List.of("")) ? Messages.text("AccessRows.allPorts") : "port " + String.join(", ", ports);
        ListChange senders = change.senders();
        String added = names(senders.added());
        String removed = names(senders.removed());
        boolean closes = senders.added().isEmpty() || senders.removed().contains("");
        String words;
        if (closes) {
            words = senders.added().isEmpty()
                    ? Messages.text("AccessRows.closes", port, removed)
                    : Messages.text("AccessRows.narrows", port, added);
        } else {
            words = senders.removed().isEmpty()
                    ? Messages.text("AccessRows.opens", port, added)
                    : Messages.text("AccessRows.moves", port, added, removed);
        }
        return row(closes ? Effect.ENDS : Effect.BEGINS, words, change.certain(), change.ifPruned());
    }

    private static String names(List<String> senders) {
        return senders.contains("") ? Messages.text("AccessRows.everyone") : String.join(", ", senders);
    }
}
