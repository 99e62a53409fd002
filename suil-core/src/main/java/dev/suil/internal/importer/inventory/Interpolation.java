package dev.suil.internal.importer.inventory;

import dev.suil.data.KeyPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Jinja string that only inserts variables, such as <code>{{ app.root }}/{{ users[0]['name'] }}</code>.
 *
 * @param paths the variables with their keys, in order
 * @param literals the text before each variable and after the last one
 */
record Interpolation(List<KeyPath> paths, List<String> literals) {

    private static final Pattern NAME = Pattern.compile("\\{\\{\\s*+([A-Za-z_]\\w*+)");
    private static final Pattern KEY =
            Pattern.compile("\\.(\\w++)|\\[\\s*+(?:([0-9]{1,9})|'([^'\\\\{}]*+)'|\"([^\"\\\\{}]*+)\")\\s*+]");
    private static final Pattern END = Pattern.compile("\\s*+}}");

    /** After a dot, Jinja finds these methods of a mapping before its keys. */
    private static final Set<String> METHODS = Set.of(
            "clear", "copy", "fromkeys", "get", "items", "keys", "pop", "popitem", "setdefault", "update", "values");

    private static final Set<String> CONSTANTS = Set.of("true", "false", "none", "True", "False", "None");

    /** Whether Ansible evaluates {@code text} as a template. */
    static boolean isTemplate(String text) {
        return text.contains("{{") || text.contains("{%") || text.contains("{#");
    }

    /** Parses a template; empty if it has filters, operators, statements, comments or settings. */
    static Optional<Interpolation> parse(String text) {
        if (text.startsWith("#jinja2:") || text.contains("\r")) { // Jinja changes line ends
            return Optional.empty();
        }
        List<KeyPath> paths = new ArrayList<>();
        List<String> literals = new ArrayList<>();
        int at = 0;
        for (int open = text.indexOf("{{"); open >= 0; open = text.indexOf("{{", at)) {
            literals.add(text.substring(at, open));
            Matcher name = NAME.matcher(text).region(open, text.length());
            if (!name.lookingAt() || CONSTANTS.contains(name.group(1))) {
                return Optional.empty();
            }
            KeyPath path = KeyPath.of(name.group(1));
            at = name.end();
            Matcher key = KEY.matcher(text);
            while (key.region(at, text.length()).lookingAt() && !METHODS.contains(String.valueOf(key.group(1)))) {
                path = path.child(Stream.of(key.group(1), key.group(2), key.group(3), key.group(4))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseThrow());
                at = key.end();
            }
            Matcher end = END.matcher(text).region(at, text.length());
            if (!end.lookingAt()) {
                return Optional.empty();
            }
            paths.add(path);
            at = end.end();
        }
        literals.add(text.substring(at));
        return literals.stream().anyMatch(Interpolation::isTemplate)
                ? Optional.empty()
                : Optional.of(new Interpolation(paths, literals));
    }

    /** Whether the string is exactly one variable. */
    boolean isWhole() {
        return paths.size() == 1 && literals.get(0).isEmpty() && literals.get(1).isEmpty();
    }
}
