package dev.suil.cli.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of {@code intended.txt}, whose first lines explain the form.
 *
 * @param words a part of its step in the changelog
 * @param lines its indented lines
 */
record Intended(String words, List<Line> lines) {

    private static final Path FILE = Path.of("src/test/releases/intended.txt");
    private static final Pattern HEAD = Pattern.compile("changelog: (.+)");
    private static final Pattern LINE = Pattern.compile("  (accept|for|with): (.*)");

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
                entries.add(new Intended(head.group(1), new ArrayList<>()));
            } else if (part.matches() && !entries.isEmpty()) {

                entries.get(entries.size() - 1).lines().add(new Line(part.group(1), part.group(2)));
            } else if (!line.isBlank() && !line.strip().startsWith("#")) {
                throw new IllegalArgumentException(FILE + " has a line of no known form: " + line);
            }
        }
        return entries;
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

    boolean isInChangelog() throws IOException {
        return Files.readString(Path.of("../docs/CHANGELOG.md"))
                .replaceAll("\\s+", " ")
                .contains(words);
    }
}
