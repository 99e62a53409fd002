package dev.suil.cli.history;

import dev.suil.testing.TypeExamples;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One of a type's {@code host_edits}. " ; " separates the items of a row, and the last one is edited.
 *
 * <ul>
 *   <li>Each {@code (a|b)} is one edit, in either direction. {@code (a|>b)} goes only from a to b, because b declares less
 *       than a, or needs it. {@code (a|!b)} also goes only to b, and a used host does not get it: the plan must say so.
 *   <li>{@code $P} is the row's own path, {@code NAME} its own name, and {@code <<script>>} what the script prints on the
 *       host. The files of {@code fixtures.sh} are in {@code $H}, and at the address {@code $W}.
 *   <li>Below a row, {@code before} prepares both hosts, and {@code ask} adds to the questions of {@code state.sh}.
 *       {@code only} replaces them, as where a field says how to remove something that is gone by then.
 * </ul>
 *
 * @param field such as {@code file.mode}
 * @param arrives false if a used host does not get the edit
 * @param scripts those of its row, by their word
 */
record FieldEdit(int number, String field, String from, String to, boolean arrives, Map<String, String> scripts) {

    static final Path FILES = Path.of("src/test/resources/nodes/history");

    private static final Pattern EDIT = Pattern.compile("\\(([^()|]*)\\|([>!]?)([^()]*)\\)");
    private static final Pattern FIELD = Pattern.compile("(?:.*[,(] ?)?\\b([a-z_]{2,}): .*");
    private static final String KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI";

    /** The seed chooses the direction of each edit that has two. */
    static List<FieldEdit> all(int seed) throws IOException {
        Random random = new Random(7919L * seed);
        List<FieldEdit> edits = new ArrayList<>();
        Map<String, String> scripts = new HashMap<>();
        for (String line : TypeExamples.lines("host_edits")) {
            if (line.startsWith("  ")) {
                String[] script = line.strip().split(": ", 2);
                scripts.put(script[0], script[1]);
            } else if (!line.startsWith("#")) {
                scripts = new HashMap<>();
                for (Matcher edit = EDIT.matcher(line); edit.find(); ) {
                    edits.add(of(edits.size(), line, edit, edit.group(2).isEmpty() && random.nextBoolean(), scripts));
                }
            }
        }
        return edits;
    }

    private static FieldEdit of(int number, String row, Matcher edit, boolean backwards, Map<String, String> scripts) {
        String start = row.substring(0, edit.start()) + edit.group(3);
        String item = start.replaceFirst(".* ; ", "");
        String field =
                item.substring(0, item.indexOf(':')) + "." + FIELD.matcher(item).replaceFirst("$1");
        String first = module(row);
        String second = module(start + row.substring(edit.end()));
        return new FieldEdit(
                number,
                field,
                backwards ? second : first,
                backwards ? first : second,
                !edit.group(2).equals("!"),
                scripts);
    }

    private static String module(String row) {
        return Stream.of(EDIT.matcher(row).replaceAll("$1").split(" ; ", -1))
                .collect(Collectors.joining("}, {", "resources: [{", "}]\n"));
    }

    String name() {
        return "law" + number;
    }

    /** Fills in the words of the table. */
    String named(String text) {
        return text.replace("$APT", "uris: $W/apt, suites: one, options: {Trusted: yes}")
                .replace("$PWD", "\0")
                .replace("$P", "/srv/NAME")
                .replace("\0", "$PWD")
                .replace("$H", "/var/www/html")
                .replace("$W", "http://127.0.0.1")
                .replace("$ONE", KEY + "AEB" + "AQEB".repeat(10))
                .replace("$TWO", KEY + "AIC" + "AgIC".repeat(10))
                .replace("NUMBER", "%04d".formatted(number))
                .replace("NAME", name());
    }

    String preparation() {
        return named(scripts.getOrDefault("before", ":"));
    }

    /** The script that prints the state. */
    String question() {
        return named(scripts.getOrDefault("only", "state; " + scripts.getOrDefault("ask", ":")));
    }

    @Override
    public String toString() {
        return name() + " " + field + ": " + from.strip() + " becomes " + to.strip();
    }
}
