package dev.suil.internal.diff;

import dev.suil.internal.step.ChangeRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The edits of one module's input, by the recorded reads that see them. The work is linear in edits and differences. */
final class Causes {
    /** The read that sees each edit of the data, and none of a module's files. */
    static final String ANY_VALUE = "#values/";

    /** A read that sees more edits than this says little about one resource. */
    private static final int MANY = 32;

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\w-]+");

    private final Set<Edits.Edit> all = new LinkedHashSet<>();
    private final Set<Edits.Edit> general = new LinkedHashSet<>();
    private final Map<String, Set<Edits.Edit>> at = new HashMap<>();
    private final Map<String, Set<Edits.Edit>> below = new HashMap<>();
    private final Map<String, Set<Edits.Edit>> byWord = new HashMap<>();

    /** Adds edits that can change anything, such as those of the module's code. */
    void add(List<Edits.Edit> edits) {
        all.addAll(edits);
        general.addAll(edits);
    }

    /** Adds edits that change only what reads {@code path}. */
    void add(String path, List<Edits.Edit> edits) {
        all.addAll(edits);
        at.computeIfAbsent(path, any -> new LinkedHashSet<>()).addAll(edits);
        starts(path)
                .forEach(start -> below.computeIfAbsent(start, any -> new LinkedHashSet<>())
                        .addAll(edits));
        if (!path.startsWith("/")) {
            below.computeIfAbsent(ANY_VALUE, any -> new LinkedHashSet<>()).addAll(edits);
        }
    }

    /** Adds an edit of a module's code. Its part in an item of {@code file} changes only what that item declares. */
    void addCode(Edits.Edit edit, LayerEdits file) {
        FoundDifference.Cause start = edit.place();
        Set<String> seen = new HashSet<>();
        for (int line = start.line(); seen.isEmpty() || (start.line() > 0 && edit.covers(line)); line++) {
            String item = file.item(line, start.old());
            List<Edits.Edit> part =
                    List.of(new Edits.Edit(new FoundDifference.Cause(start.file(), line, start.old()), edit.traces()));
            if (item.equals(LayerEdits.ITEMS) && seen.add(item)) {
                add(part);
            } else if (seen.add(item)) {
                add(item, part);
            }
        }
    }

    /** Notes the words by which a resource can be named after the entry that {@code edits} are in. */
    void name(String words, List<Edits.Edit> edits) {
        BETWEEN_WORDS
                .splitAsStream(words)
                .forEach(word -> byWord.computeIfAbsent(word, any -> new LinkedHashSet<>())
                        .addAll(edits));
    }

    private static List<String> starts(String path) {
        List<String> starts = new ArrayList<>(List.of(""));
        for (int i = path.indexOf('/'); i >= 0; i = path.indexOf('/', i + 1)) {
            starts.add(path.substring(0, i + 1));
        }
        return starts;
    }

    private Set<Edits.Edit> seen(Set<String> reads, String subject) {
        Set<Edits.Edit> found = new LinkedHashSet<>();
        List<Set<Edits.Edit>> broad = new ArrayList<>();
        for (String read : new TreeSet<>(reads)) {
            starts(read).forEach(start -> found.addAll(at.getOrDefault(start, Set.of())));
            Set<Edits.Edit> inside = below.getOrDefault(read, Set.of());
            if (inside.size() > MANY) {
                broad.add(inside);
            } else {
                found.addAll(inside);
            }
        }
        if (!broad.isEmpty()) {
            BETWEEN_WORDS
                    .splitAsStream(subject)
                    .map(word -> byWord.getOrDefault(word, Set.of()))
                    .filter(named -> named.size() <= MANY)
                    .flatMap(Set::stream)
                    .filter(edit -> broad.stream().anyMatch(inside -> inside.contains(edit)))
                    .forEach(found::add);
        }
        if (found.isEmpty()) {
            broad.forEach(found::addAll);
        }
        return found;
    }

    /**
     * Gives each difference its causes. Those whose text shows in it come first. A general edit that shows only in other
     * differences is left out.
     *
     * @param reads what was read to declare a subject
     */
    List<FoundDifference> assign(List<FoundDifference> differences, Function<String, Set<String>> reads) {
        if (all.size() < 2) {
            return differences.stream().map(one -> placed(one, all.stream())).toList();
        }
        List<String> texts = differences.stream().map(Causes::changedText).toList();
        Set<Edits.Edit> explained = general.stream()
                .filter(edit -> texts.stream().anyMatch(text -> shows(edit, text)))
                .collect(Collectors.toSet());
        List<FoundDifference> caused = new ArrayList<>();
        for (int i = 0; i < differences.size(); i++) {
            FoundDifference one = differences.get(i);
            String text = texts.get(i);
            Set<Edits.Edit> own = seen(reads.apply(one.subject()), one.subject());
            // The lines of a removed item can be in the edit of the item that replaces it.
            Set<Edits.Edit> ofItems = own.isEmpty() ? below.getOrDefault(LayerEdits.ITEMS, Set.of()) : Set.of();
            ofItems.stream().filter(edit -> shows(edit, text)).forEach(own::add);
            general.stream()
                    .filter(edit -> !explained.contains(edit) || shows(edit, text))
                    .forEach(own::add);
            Set<Edits.Edit> likely = !own.isEmpty() ? own : general.isEmpty() ? all : general;
            caused.add(placed(
                    one,
                    likely.size() > MANY
                            ? likely.stream()
                            : Stream.concat(likely.stream().filter(edit -> shows(edit, text)), likely.stream())));
        }
        return caused;
    }

    private static FoundDifference placed(FoundDifference one, Stream<Edits.Edit> edits) {
        return one.placed(edits.map(Edits.Edit::place).distinct().toList(), List.of());
    }

    private static boolean shows(Edits.Edit edit, String text) {
        return edit.traces().stream()
                .anyMatch(trace ->
                        (trace.length() > 2 || (trace.length() == 2 && trace.startsWith("/"))) && text.contains(trace));
    }

    private static String changedText(FoundDifference difference) {
        StringBuilder text = new StringBuilder(difference.subject());
        for (ChangeRow detail : difference.details()) {
            text.append('\n').append(detail.from()).append('\n').append(detail.to());
            Objects.requireNonNullElse(detail.diff(), "")
                    .lines()
                    .filter(line -> line.startsWith("+") || line.startsWith("-"))
                    .forEach(line -> text.append('\n').append(line));
        }
        return text.toString();
    }
}
