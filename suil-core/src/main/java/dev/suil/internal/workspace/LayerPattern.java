package dev.suil.internal.workspace;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A hierarchy pattern: the path of layer files under {@code data/}, with placeholders for the parts that differ from
 * node to node.
 *
 * @param text the pattern as it is written
 * @param origin where it is written
 * @param placeholders the names of its placeholders, such as {@code node} or {@code label.rack}, in order
 */
public record LayerPattern(String text, Origin origin, List<String> placeholders) {

    /** The placeholders that have a value only if the OS is known. */
    public static final Set<String> OS = Set.of("family", "release", "distribution", "codename", "major", "arch");

    private static final Set<String> PLAIN = Set.of("module", "role", "node");
    private static final String LABEL = "label.";
    private static final int MOST_CHOICES = 100_000;
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}]*)}");

    public LayerPattern {
        placeholders = List.copyOf(placeholders);
    }

    /** Thrown if a pattern is invalid. The message gives the reason. */
    public static final class BadPattern extends Exception {
        private static final long serialVersionUID = 1L;

        private final @Nullable String unknown;

        BadPattern(String message) {
            this(message, null);
        }

        BadPattern(String message, @Nullable String unknown) {
            super(message);
            this.unknown = unknown;
        }

        /** The unknown placeholder, if that is the reason; otherwise null. */
        @Nullable
        String unknown() {
            return unknown;
        }
    }

    /** Reads a pattern. */
    public static LayerPattern parse(String text, Origin origin) throws BadPattern {
        if (text.isEmpty()) {
            throw new BadPattern(Messages.text("LayerPattern.empty"));
        }
        if (text.startsWith("/") || text.indexOf('\\') >= 0 || text.indexOf('\0') >= 0) {
            throw new BadPattern(Messages.text("LayerPattern.notRelative", text));
        }
        for (String segment : text.split("/", -1)) {
            if (segment.isEmpty() || segment.equals(".") || segment.equals("..")) {
                throw new BadPattern(Messages.text("LayerPattern.invalidSegment", text));
            }
        }
        List<String> placeholders = new ArrayList<>();
        Matcher matcher = PLACEHOLDER.matcher(text);
        while (matcher.find()) {
            String name = matcher.group(1);
            if (!PLAIN.contains(name) && !OS.contains(name) && !isLabel(name)) {
                throw new BadPattern(Messages.text("LayerPattern.unknownPlaceholder", name), name);
            }
            placeholders.add(name);
        }
        if (PLACEHOLDER.matcher(text).replaceAll("").matches(".*[{}].*")) {
            throw new BadPattern(Messages.text("LayerPattern.unbalancedBrace", text));
        }
        return new LayerPattern(text, origin, placeholders);
    }

    /** All placeholder names, for suggestions. */
    public static List<String> known() {
        return List.of(
                "family",
                "release",
                "distribution",
                "codename",
                "major",
                "arch",
                "module",
                "role",
                "node",
                "label.NAME");
    }

    private static boolean isLabel(String name) {
        return name.startsWith(LABEL) && Names.isName(name.substring(LABEL.length()));
    }

    public boolean has(String placeholder) {
        return placeholders.contains(placeholder);
    }

    /** Whether {@code placeholder} is the only placeholder, even if it occurs several times. */
    public boolean hasOnly(String placeholder) {
        return !placeholders.isEmpty() && placeholders.stream().allMatch(placeholder::equals);
    }

    /** Whether the pattern has placeholders, and all of them are labels. Its layers may list modules. */
    public boolean hasOnlyLabels() {
        return !placeholders.isEmpty() && placeholders.stream().allMatch(name -> name.startsWith(LABEL));
    }

    /**
     * Returns {@code labels} once for each layer of this pattern, with one value for each label in it. The first label
     * changes slowest. A label without values is left out.
     */
    public List<Map<String, String>> choices(Map<String, String> labels) {
        List<Map<String, String>> choices = List.of(labels);
        if (!(labels instanceof LabelMap)) {
            return choices;
        }
        for (String placeholder : new LinkedHashSet<>(placeholders)) {
            String name = label(placeholder);
            List<String> values = name == null ? null : LabelMap.list(labels, name);
            if (name != null && values != null) {
                if (choices.size() * (long) values.size() > MOST_CHOICES) {
                    throw new SuilException(List.of(Problem.of(
                                    ProblemCode.WORKSPACE_HIERARCHY,
                                    origin,
                                    Messages.text("LayerPattern.tooManyChoices", text, MOST_CHOICES))
                            .withHint(Messages.text("LayerPattern.tooManyChoicesHint"))));
                }
                choices = choices.stream()
                        .flatMap(choice -> with(choice, name, values).stream())
                        .toList();
            }
        }
        return choices;
    }

    private static List<Map<String, String>> with(Map<String, String> choice, String name, List<String> values) {
        Map<String, String> without = new HashMap<>(choice);
        without.remove(name);
        List<Map<String, String>> all = new ArrayList<>();
        for (String value : values) {
            Map<String, String> one = new HashMap<>(without);
            one.put(name, value);
            all.add(one);
        }
        return all.isEmpty() ? List.of(without) : all;
    }

    /** The path of the layer under {@code data/}; null if a value is missing. */
    public @Nullable String path(Function<String, @Nullable String> values) {
        if (placeholders.isEmpty()) {
            return text;
        }
        StringBuilder path = new StringBuilder(text.length() + 32);
        int at = 0;
        while (at < text.length()) {
            int open = text.indexOf('{', at);
            if (open < 0) {
                return path.append(text, at, text.length()).toString();
            }
            int close = text.indexOf('}', open);
            String value = values.apply(text.substring(open + 1, close));
            if (value == null) {
                return null;
            }
            path.append(text, at, open).append(value);
            at = close + 1;
        }
        return path.toString();
    }

    /** The label's name, if {@code placeholder} refers to a label; otherwise null. */
    public static @Nullable String label(String placeholder) {
        return placeholder.startsWith(LABEL) ? placeholder.substring(LABEL.length()) : null;
    }
}
