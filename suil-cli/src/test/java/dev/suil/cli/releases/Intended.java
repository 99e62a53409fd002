package dev.suil.cli.releases;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of {@code intended.txt}, whose first lines explain the form.
 *
 * @param page in {@code docs}
 * @param words a part of that page's row about it
 * @param lines its indented lines
 */
record Intended(String page, String words, List<Line> lines) {

    private static final Path FILE = Path.of("src/test/releases/intended.txt");
    private static final Pattern HEAD = Pattern.compile("(\\S+[.]md): (.+)");
    private static final Pattern LINE = Pattern.compile("  (wrong|right|accept|for|with):(?: (.*))?");
    private static final Pattern FROM = Pattern.compile("(?m)^#+ Upgrading from ([\\d.]+)$");

    record Line(String key, String value) {}

    /** @param conditions the lines {@code for} and {@code with} before it */
    record Accepted(Pattern difference, List<Line> conditions) {
        boolean excuses(String text, String input, String printed) {
            return difference.matcher(text).matches()
                    && conditions.stream()
                            .allMatch(condition -> Pattern.compile(condition.value())
                                    .matcher(condition.key().equals("for") ? input : printed)
                                    .find());
        }
    }

    static List<Intended> all() throws IOException {
        return parse(Files.readString(FILE));
    }

    static List<Intended> parse(String text) {
        List<Intended> entries = new ArrayList<>();
        for (String line : text.lines().toList()) {
            Matcher head = HEAD.matcher(line);
            Matcher part = LINE.matcher(line);
            if (head.matches()) {
                entries.add(new Intended(head.group(1), head.group(2), new ArrayList<>()));
            } else if (part.matches() && !entries.isEmpty()) {
                String value = part.group(2) == null ? "" : part.group(2);
                entries.get(entries.size() - 1).lines().add(new Line(part.group(1), value));
            } else if (!line.isBlank() && !line.strip().startsWith("#")) {
                throw new IllegalArgumentException(FILE + " has a line of no known form: " + line);
            }
        }
        return entries;
    }

    List<String> values(String key) {
        return lines.stream()
                .filter(line -> line.key().equals(key))
                .map(Line::value)
                .toList();
    }

    List<Accepted> accepted() {
        List<Accepted> accepted = new ArrayList<>();
        List<Line> conditions = new ArrayList<>();
        String previous = "";
        for (Line line : lines) {
            if (line.key().equals("accept")) {
                accepted.add(new Accepted(Pattern.compile(line.value()), List.copyOf(conditions)));
            } else if (line.key().matches("for|with")) {
                if (previous.equals("accept")) {
                    conditions.clear();
                }
                conditions.add(line);
            }
            previous = line.key();
        }
        return accepted;
    }

    /** Whether this change came after {@code old}, and {@code next} has it. */
    boolean isBetween(Version old, Version next) throws IOException {
        Matcher from = FROM.matcher(Files.readString(Path.of("../docs", page)));
        if (!from.find()) {
            throw new IllegalArgumentException(page + " has no heading 'Upgrading from VERSION'");
        }
        Version lastWithout = Version.parse(from.group(1));
        return old.compareTo(lastWithout) <= 0 && next.compareTo(lastWithout) > 0;
    }

    @Override
    public String toString() {
        return page + ": " + words;
    }
}
