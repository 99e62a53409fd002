package dev.suil.cli.help;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names that the manual explains. Each page is a topic, or in {@code ready/} a module. A section is a type in
 * {@code types/}, and a code in {@code problems.md}. A table's row defines a name of the kind that heads its first column.
 */
final class Manual {

    /** If a name has several meanings, the first kind is the likeliest. */
    static final List<String> KINDS = List.of(
            "type", "module", "code", "topic", "tag", "term", "filter", "key", "test", "function", "variable", "field");

    private static final String SECTION = "section";
    private static final String TAG = "![A-Za-z]+";
    private static final Map<String, String> COLUMNS = Map.of("setting", "key", "option", "key", "name", "variable");
    private static final Pattern NAME = Pattern.compile("`([^` (]+)[^`]*`");
    private static final Pattern PASTED = Pattern.compile("[]!\\['\"`:(){%}]");
    private static final Pattern TERM = Pattern.compile("(\\w+)");

    /**
     * One meaning of a name.
     *
     * @param header the header of the table that defines the name; empty if the whole section does
     * @param row the cells of its row
     */
    record Entry(String kind, String name, ManualSection section, List<String> header, List<String> row) {

        /** What it is, in Markdown. */
        String summary() {
            if (!row.isEmpty()) {
                return row.get(meaning());
            }
            return kind.equals("topic") || kind.equals(SECTION)
                    ? section.heading()
                    : section.text().strip().split("(?<=\\.)\\s", 2)[0];
        }

        /** Whether {@code place} is its page, or the type that has it as a field. */
        boolean isOn(String place) {
            return section.level() > 1
                    && (plain(section.page()).equals(place) || plain(owner()).equals(place));
        }

        /** The type or the ready module of a field; otherwise the page. */
        String owner() {
            return kind.equals("field") && section.path().contains("/types/") ? section.heading() : section.page();
        }

        /** The entry's name as it is typed in a shell, where {@code !} is awkward. */
        String word() {
            return name.matches(TAG) ? plain(name) : name;
        }

        /** The column that says what it is. */
        int meaning() {
            return Math.max(1, header.indexOf("meaning"));
        }
    }

    final List<ManualSection> sections;
    final List<Entry> entries = new ArrayList<>();

    private final Map<String, List<Entry>> byName;

    /** The words that mean something else after {@code suil help}. */
    private final Collection<String> reserved;

    Manual(Collection<String> reserved, Predicate<String> pages) {
        this.sections = ManualSection.readAll(pages);
        this.reserved = reserved;
        for (ManualSection section : sections) {
            String path = section.path();
            if (section.level() == 1) {
                add(path.contains("/ready/") ? "module" : "topic", section.page(), section);
            } else if (path.contains("/types/") && section.heading().matches("[a-z_]+")) {
                add("type", section.heading(), section);
            } else if (section.page().equals("problems") && section.heading().matches("[a-z]+\\.[a-z-]+")) {
                add("code", section.heading(), section);
            } else {
                add(SECTION, section.anchor(), section);
            }
            if (path.startsWith("reference/") || section.page().equals("how-it-works")) {
                addRows(section);
            }
        }
        entries.sort(Comparator.comparingInt(Manual::rank));
        byName = entries.stream().collect(Collectors.groupingBy(entry -> plain(entry.name())));
    }

    /** Orders by kind. Within a kind, the keys of every item lead, and the reference comes before the guide. */
    private static int rank(Entry entry) {
        int kind = entry.kind().equals(SECTION) ? KINDS.size() : KINDS.indexOf(entry.kind());
        boolean leading = entry.kind().equals("key")
                ? entry.section().page().equals("resources")
                : entry.section().path().matches("reference/(?!problems|ready/).*");
        return 2 * kind + (leading ? 0 : 1);
    }

    private void add(String kind, String name, ManualSection section) {
        entries.add(new Entry(kind, name, section, List.of(), List.of()));
    }

    private void addRows(ManualSection section) {
        List<String> header = List.of();
        for (String line : section.text().lines().toList()) {
            List<String> row = line.startsWith("| ") ? ManualSection.cells(line) : List.of();
            if (row.size() < 2 || header.isEmpty()) {
                header = row;
                continue;
            }
            String kind =
                    section.path().contains("/ready/") ? "field" : COLUMNS.getOrDefault(header.get(0), header.get(0));
            Matcher name = (kind.equals("term") ? TERM : NAME).matcher(row.get(0));
            while (KINDS.indexOf(kind) >= KINDS.indexOf("tag") && name.find()) {
                entries.add(new Entry(kind, name.group(1), section, header, row));
            }
        }
    }

    /** A name without what does not matter: case, what separates words, and the punctuation that is pasted with it. */
    static String plain(String name) {
        return PASTED.matcher(name.toLowerCase(Locale.ROOT))
                .replaceAll("")
                .strip()
                .replace(' ', '-')
                .replace('_', '-');
    }

    /** The meanings of a name, the likeliest first. */
    List<Entry> named(String name) {
        return byName.getOrDefault(plain(name), List.of());
    }

    /** The meanings of {@code NAME}, {@code KIND NAME}, {@code PAGE SECTION} or {@code TYPE FIELD}, also with a dot. */
    List<Entry> find(List<String> words) {
        if (words.size() == 1 && words.get(0).matches(TAG)) {
            return find(List.of("tag", words.get(0)));
        }
        List<Entry> found = new ArrayList<>();
        for (int split = 1; split < words.size(); split++) {
            String first = plain(String.join("-", words.subList(0, split)));
            named(String.join("-", words.subList(split, words.size()))).stream()
                    .filter(entry -> first.matches(entry.kind() + "s?") || entry.isOn(first))
                    .forEach(found::add);
        }
        if (found.isEmpty()) {
            found.addAll(named(String.join("-", words)));
        }
        boolean isPath = words.size() == 1 && words.get(0).contains(".");
        return found.isEmpty() && isPath ? find(List.of(words.get(0).split("\\.", 2))) : found;
    }

    /** What the links in {@code markdown} lead to, as far as it is packaged. */
    Stream<Entry> linked(String markdown) {
        return ManualSection.LINK.matcher(markdown).results().flatMap(link -> {
            List<Entry> page = entries.stream()
                    .filter(entry ->
                            entry.row().isEmpty() && entry.section().path().equals(link.group(1)))
                    .toList();
            Optional<Entry> exact = page.stream()
                    .filter(entry -> ("#" + entry.section().anchor()).equals(link.group(2)))
                    .findFirst();
            return exact
                    .or(() -> page.stream()
                            .filter(entry -> entry.section().level() == 1)
                            .findFirst())
                    .stream();
        });
    }

    /** The words after {@code suil help} that show {@code entry}. */
    String words(Entry entry) {
        String name = entry.word();
        if (entry.kind().equals(SECTION) || entry.kind().equals("field")) {
            return entry.owner() + " " + name;
        }
        boolean first = !reserved.contains(name) && named(name).get(0).kind().equals(entry.kind());
        return first ? name : entry.kind() + " " + name;
    }
}
