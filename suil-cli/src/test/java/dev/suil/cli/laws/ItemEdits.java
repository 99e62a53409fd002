package dev.suil.cli.laws;

import dev.suil.cli.laws.Slip.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Drops, renames, moves and misspells each item and each key of a workspace in turn. Unlike {@link Slips}, it draws
 * nothing.
 *
 * <p>A comment {@code # for PATTERN} names the clients that a line is there for. So the text alone says what is still
 * declared after any edit.
 */
public final class ItemEdits {

    public static final String ROLE = "data/roles/web.yaml";
    public static final String NODE = "data/nodes/web-01.yaml";

    private static final String OTHER_MODULE = "modules/extra/module.yaml";
    private static final String NOTE = "  # for ";
    private static final Pattern KEY = Pattern.compile("^ *([a-z_]+):");

    private final WorkspaceText correct;
    private final Map<WorkspaceText, Slip> all = new LinkedHashMap<>();

    /**
     * A line with those that are indented below it.
     *
     * @param keys the lines above that contain it
     * @param end the number of the first line after it
     */
    private record Entry(String file, List<String> keys, String code, String clients, int start, int end) {
        List<Object> identity() {
            return List.of(keys, code);
        }
    }

    private ItemEdits(WorkspaceText correct) {
        this.correct = correct;
    }

    /** @param names the words that the author of the workspace chose */
    public static List<Slip> of(WorkspaceText correct, List<String> names) {
        ItemEdits edits = new ItemEdits(correct);
        List<Entry> entries = entries(correct).stream()
                .filter(entry ->
                        !entry.code().equals("resources:") && !entry.file().matches(NODE + "|" + OTHER_MODULE))
                .toList();
        entries.forEach(edits::drop);
        names.forEach(name -> edits.rename(name, entries));
        entries.forEach(edits::move);
        entries.forEach(entry -> edits.misspell(entry, names));
        edits.all.remove(correct);
        return List.copyOf(edits.all.values());
    }

    /** Matches the clients for which the edit has left something out of the data. */
    public static Predicate<String> released(WorkspaceText correct, Slip edit) {
        if (edit.kind() == Kind.RENAMED) {
            return client -> List.of(client.split("-", -1)).contains(edit.place());
        }
        Set<List<Object>> left =
                entries(edit.result()).stream().map(Entry::identity).collect(Collectors.toSet());
        return Pattern.compile(entries(correct).stream()
                        .filter(entry -> !left.contains(entry.identity()))
                        .map(Entry::clients)
                        .collect(Collectors.joining("|")))
                .asMatchPredicate();
    }

    private static List<Entry> entries(WorkspaceText text) {
        List<Entry> entries = new ArrayList<>();
        for (String file : text.files().keySet()) {
            if (file.matches("data/.*|modules/\\w+/module.yaml")) {
                List<String> lines = text.text(file).lines().toList();
                collect(file, lines, List.of(), 0, lines.size(), entries);
            }
        }
        return entries;
    }

    private static void collect(String file, List<String> lines, List<String> keys, int from, int to, List<Entry> all) {
        for (int start = from; start < to; ) {
            int end = start + 1;
            while (end < to && depth(lines.get(end)) > depth(lines.get(start))) {
                end++;
            }
            String[] parts = (lines.get(start) + NOTE).split(NOTE, -1);
            all.add(new Entry(file, keys, parts[0], parts[1], start, end));
            collect(
                    file,
                    lines,
                    Stream.concat(keys.stream(), Stream.of(parts[0])).toList(),
                    start + 1,
                    end,
                    all);
            start = end;
        }
    }

    private static int depth(String line) {
        return line.length() - line.stripLeading().length();
    }

    private void drop(Entry entry) {
        add(Kind.DROPPED_LINE, entry, "dropped", replaced(correct, entry, List.of()));
    }

    private void rename(String name, List<Entry> entries) {
        WorkspaceText renamed = correct;
        WorkspaceText without = correct;
        // From the end, so that the numbers of the other lines stay right.
        for (int i = entries.size() - 1; i >= 0; i--) {
            Entry entry = entries.get(i);
            Matcher use = word(name).matcher(entry.code());
            if (use.find()) {
                renamed = withCode(renamed, entry, use.replaceAll(name + "2"));
                if (entry.keys().stream().noneMatch(word(name).asPredicate())) {
                    without = replaced(without, entry, List.of());
                }
            }
        }
        all.putIfAbsent(renamed, new Slip(Kind.RENAMED, name, "renamed everywhere", renamed));
        all.putIfAbsent(without, new Slip(Kind.DROPPED_LINE, name, "dropped everywhere", without));
    }

    /** An item that uses its module's data or files cannot move. */
    private void move(Entry entry) {
        boolean data = entry.file().equals(ROLE);
        if (entry.keys().size() != 1
                || entry.keys().contains("modules:")
                || entry.code().matches(".*(each:|source:|\\{\\{ \\w).*")) {
            return;
        }
        String target = data ? NODE : OTHER_MODULE;
        List<String> lines = new ArrayList<>(data ? entry.keys() : List.of());
        lines.addAll(lines(correct, entry).subList(entry.start(), entry.end()));
        add(
                Kind.MOVED,
                entry,
                "moved",
                replaced(correct, entry, List.of())
                        .with(target, correct.text(target) + String.join("\n", lines) + "\n"));
    }

    private void misspell(Entry entry, List<String> names) {
        Matcher key = KEY.matcher(entry.code());
        if (entry.file().equals(ROLE) && key.find() && !names.contains(key.group(1))) {
            misspell(Kind.MISSPELT_KEY, entry, key.group(1));
        }
        names.stream()
                .filter(name -> word(name).matcher(entry.code()).find())
                .findFirst()
                .ifPresent(name -> misspell(Kind.MISSPELT_NAME, entry, name));
    }

    private void misspell(Kind kind, Entry entry, String right) {
        String wrong = right.substring(0, right.length() - 1);
        String code = word(right).matcher(entry.code()).replaceAll(wrong);
        add(kind, entry, "misspelt as " + wrong, withCode(correct, entry, code));
    }

    private static Pattern word(String word) {
        return Pattern.compile("(?<![\\w-])" + Pattern.quote(word) + "(?![\\w-])");
    }

    private static List<String> lines(WorkspaceText text, Entry entry) {
        return new ArrayList<>(text.text(entry.file()).lines().toList());
    }

    private static WorkspaceText withCode(WorkspaceText text, Entry entry, String code) {
        List<String> lines = lines(text, entry).subList(entry.start(), entry.end());
        lines.set(0, code + lines.get(0).substring(entry.code().length()));
        return replaced(text, entry, lines);
    }

    private static WorkspaceText replaced(WorkspaceText text, Entry entry, List<String> replacement) {
        List<String> lines = lines(text, entry);
        lines.subList(entry.start(), entry.end()).clear();
        lines.addAll(entry.start(), replacement);
        return text.with(entry.file(), String.join("\n", lines) + "\n");
    }

    private void add(Kind kind, Entry entry, String what, WorkspaceText result) {
        String start = entry.code().strip().replaceFirst(", .*", "");
        all.putIfAbsent(
                result,
                new Slip(kind, entry.file(), "line %d '%s' %s".formatted(entry.start() + 1, start, what), result));
    }
}
