package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.Access.Way;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Words the access that begins and ends. An account that comes or goes has one row, with its keys, groups and rules. */
final class AccessRows {

    private AccessRows() {}

    /** @param all the nodes of each piece of access */
    static Map<Row, Set<String>> of(Map<Access, Set<String>> all) {
        Map<Access, Set<String>> left = new LinkedHashMap<>();
        Map<List<?>, Set<String>> byMark = new HashMap<>();
        all.forEach((access, nodes) -> byMark.put(List.of(access.mark(), access.identity()), nodes));
        // A rule that moves to another file, or gets another name, neither begins nor ends.
        all.forEach((access, nodes) -> {
            RowMark opposite = access.mark() == RowMark.NEW ? RowMark.REMOVED : RowMark.NEW;
            Set<String> real = new LinkedHashSet<>(nodes);
            real.removeAll(byMark.getOrDefault(List.of(opposite, access.identity()), Set.of()));
            if (!real.isEmpty()) {
                left.put(access, real);
            }
        });
        Map<Access, List<Access>> along = new LinkedHashMap<>();
        left.forEach((access, nodes) -> {
            Access account = new Access(access.mark(), Way.ACCOUNT, access.who(), "");
            along.computeIfAbsent(nodes.equals(left.get(account)) ? account : access, any -> new ArrayList<>())
                    .add(access);
        });
        Map<Row, Set<String>> rows = new LinkedHashMap<>();
        along.forEach((access, own) -> rows.computeIfAbsent(
                        Row.of(access.mark(), words(access, own)), any -> new LinkedHashSet<>())
                .addAll(left.getOrDefault(access, Set.of())));
        return rows;
    }

    private static String words(Access access, List<Access> along) {
        boolean begins = access.mark() == RowMark.NEW;
        String who = access.who();
        String what = access.what();
        return switch (access.way()) {
            case ACCOUNT -> begins ? account(who, along) : Messages.text("AccessRows.accountEnds", who);
            case KEY ->
                begins
                        ? Messages.text("AccessRows.key", who, what)
                        : Messages.text("AccessRows.keyEnds", who, what).strip();
            case GROUP ->
                begins
                        ? Messages.text("AccessRows.group", who, what)
                        : Messages.text("AccessRows.groupEnds", who, what);
            case SUDO -> Messages.text("AccessRows.sudo", what);
            case PORT, OTHER -> what;
        };
    }

    private static String account(String who, List<Access> along) {
        int keys = of(Way.KEY, along).size();
        List<String> words = new ArrayList<>();
        words.add(
                keys == 0
                        ? Messages.text("AccessRows.account", who)
                        : Messages.text("AccessRows.login", who, Messages.count(keys, "key")));
        of(Way.GROUP, along).forEach(group -> words.add(Messages.text("AccessRows.inGroup", group)));
        of(Way.SUDO, along)
                .forEach(rule -> words.add(Messages.text(
                        "AccessRows.withSudo", rule.substring(who.length()).strip())));
        return String.join(", ", words);
    }

    private static List<String> of(Way way, List<Access> all) {
        return all.stream().filter(one -> one.way() == way).map(Access::what).toList();
    }
}
