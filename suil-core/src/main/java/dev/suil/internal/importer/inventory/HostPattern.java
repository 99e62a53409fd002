package dev.suil.internal.importer.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An inventory host pattern. For example, {@code web[01:03].example.com:2222} means three hosts and their port.
 *
 * @param names empty if a range is not valid
 * @param port null if there is none
 */
record HostPattern(List<String> names, @Nullable String port) {

    private static final Pattern RANGE = Pattern.compile("\\[([0-9]*|[A-Za-z]):([0-9]+|[A-Za-z])(?::([0-9]+))?]");
    private static final Pattern ADDRESS = Pattern.compile("\\[([0-9a-fA-F:]*::?[0-9a-fA-F:.]*)](?::([0-9]+))?");
    private static final Pattern WITH_PORT = Pattern.compile("((?:[^:\\[\\]]|\\[[^\\]]*])+):([0-9]+)");
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final int MAX_HOSTS = 100_000;

    static HostPattern of(String text) {
        Matcher address = ADDRESS.matcher(text);
        if (address.matches() && !RANGE.matcher(text).lookingAt()) {
            return new HostPattern(List.of(address.group(1)), address.group(2));
        }
        Matcher port = WITH_PORT.matcher(text);
        return port.matches()
                ? new HostPattern(expand(port.group(1)), port.group(2))
                : new HostPattern(expand(text), null);
    }

    private static List<String> expand(String text) {
        Matcher range = RANGE.matcher(text);
        if (!range.find()) {
            return text.isEmpty() || text.indexOf('[') >= 0 ? List.of() : List.of(text);
        }
        String end = text.substring(range.end());
        List<String> ends = end.isEmpty() ? List.of("") : expand(end);
        List<String> names = new ArrayList<>();
        for (String item : items(range.group(1), range.group(2), range.group(3))) {
            for (String rest : ends) {
                names.add(text.substring(0, range.start()) + item + rest);
            }
            if (names.size() > MAX_HOSTS) {
                return List.of();
            }
        }
        return names;
    }

    private static List<String> items(String from, String to, @Nullable String step) {
        boolean letters = Character.isLetter(to.charAt(0));
        if (letters != (!from.isEmpty() && Character.isLetter(from.charAt(0)))
                || from.length() > 9
                || to.length() > 9) {
            return List.of();
        }
        int first = letters ? LETTERS.indexOf(from) : from.isEmpty() ? 0 : Integer.parseInt(from);
        int last = letters ? LETTERS.indexOf(to) : Integer.parseInt(to);
        int by = step == null ? 1 : Math.max(1, Integer.parseInt(step.substring(0, Math.min(9, step.length()))));
        // A leading zero sets the width of all numbers.
        String format = from.startsWith("0") && from.length() > 1 ? "%0" + from.length() + "d" : "%d";
        List<String> items = new ArrayList<>();
        for (int i = first; i <= last && items.size() <= MAX_HOSTS; i += by) {
            items.add(letters ? LETTERS.substring(i, i + 1) : format.formatted(i));
        }
        return items;
    }
}
