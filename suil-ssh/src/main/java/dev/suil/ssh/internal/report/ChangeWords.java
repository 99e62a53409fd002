package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Unknown;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says in a few words how a value changes. */
final class ChangeWords {

    /** The fields that are lists even with one item. */
    private static final Set<String> LISTS = Set.of("from", "ports", "groups", "modules", "member_of", "attributes");

    /** The items that come into a list, and those that go. */
    record Items(List<String> added, List<String> removed) {

        static Items between(List<String> before, List<String> after) {
            return new Items(without(after, before), without(before, after));
        }

        static Items of(ShownChange change) {
            String diff = change.diff();
            return diff == null
                    ? between(split(change.what(), change.from()), split(change.what(), change.to()))
                    : between(DiffLines.signed(diff, '-'), DiffLines.signed(diff, '+'));
        }

        private static List<String> split(String what, @Nullable String list) {
            return list == null || list.isEmpty() || list.equals("[]")
                    ? List.of()
                    : Unknown.split(list, LISTS.contains(what) ? ", ?" : ", ");
        }

        private static List<String> without(List<String> all, List<String> others) {
            Set<String> rest = new LinkedHashSet<>(all);
            others.forEach(rest::remove);
            return List.copyOf(rest);
        }

        int size() {
            return added.size() + removed.size();
        }

        @Override
        public String toString() {
            return Stream.concat(
                            added.stream().map("+"::concat), removed.stream().map("-"::concat))
                    .collect(Collectors.joining(" "));
        }
    }

    private ChangeWords() {}

    /** Such as {@code mode: 0600 -> 0644}, or {@code from: +0.0.0.0/0 -192.0.2.90}. */
    static String of(ShownChange change) {
        String from = change.from();
        String to = change.to();
        if (change.secret()) {
            return Messages.text("PlannedChange.secretDiffers", change.what());
        } else if (change.diff() != null) {
            return change.what() + ": " + DiffLines.count(change.diff());
        } else if (from != null && Objects.toString(change.preview(), "").startsWith("@@")) {
            return Messages.text("ChangeWords.unread");
        } else if (change.what().endsWith("key") && (from == null) != (to == null)) {
            return change.what() + ": " + (from == null ? "+" + to : "-" + from);
        } else if (from != null && to != null) {
            Items items = Items.of(change);
            int all = Items.split(change.what(), from).size()
                    + Items.split(change.what(), to).size();
            if (items.size() == 0 && change.what().equals("from") && all > 4) {
                return Messages.text("ChangeWords.sameItems", change.what());
            } else if (items.size() > 0 && (LISTS.contains(change.what()) || all > 2 && items.size() < all - 1)) {
                return change.what() + ": " + items;
            }
        }
        return change.what() + ": " + side(from) + " -> " + side(to);
    }

    /** Only the new value, such as {@code mode 0644}. */
    static String wanted(ShownChange change) {
        String diff = change.diff();
        if (diff != null && !change.secret()) {
            String size = diff.isEmpty() ? Messages.text("ChangeWords.empty") : DiffLines.count(diff);
            return (change.what().equals("content") ? "" : change.what() + " ")
                    + size.replaceFirst("^\\+(?=\\d+ l)", "");
        }
        return change.secret()
                        || change.to() == null
                        || !DiffLines.among(List.of(change)).isEmpty() && change.from() != null
                ? of(change)
                : change.what() + " "
                        + (LISTS.contains(change.what())
                                ? String.join(
                                        ", ",
                                        Items.between(List.of(), Items.split(change.what(), change.to()))
                                                .added())
                                : side(change.to()));
    }

    private static String side(@Nullable String value) {
        return value == null ? Messages.text("ChangeWords.unset") : value.isEmpty() ? "''" : value;
    }
}
