package dev.suil.internal.module;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Text;
import dev.suil.internal.template.Variables;
import dev.suil.internal.template.python.Builtin;
import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.value.Unknown;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The value of a field in {@code module.yaml}: one string, or a list of strings.
 *
 * @param parts the compiled strings
 * @param list whether it is written as a list
 * @param place where it is written
 * @param path its path in the file
 */
public record Texts(List<Text> parts, boolean list, Origin place, KeyPath path) {

    public Texts {
        parts = List.copyOf(parts);
    }

    /**
     * The result of rendering.
     *
     * @param list whether it is a list, even if it has only one item
     */
    public record Rendered(List<CharSequence> parts, boolean list, Origin place) {

        public Rendered {
            parts = List.copyOf(parts);
        }

        /** The strings as they are shown. */
        public List<String> texts() {
            return parts.stream().map(CharSequence::toString).toList();
        }

        /** All strings with commas between them, and with their {@link Unknown} parts. */
        public CharSequence joined() {
            return Unknown.join(", ", parts);
        }

        public boolean isKnown() {
            return parts.stream().noneMatch(Unknown.class::isInstance);
        }

        /** The strings as a value of the data. */
        public Value value() {
            List<Value> items = parts.stream()
                    .<Value>map(text -> Scalar.text(text.toString(), place))
                    .toList();
            return list ? new Sequence(items, place) : items.get(0);
        }

        /** The values of some fields. */
        public static Map<String, Value> values(Map<String, Rendered> fields) {
            Map<String, Value> values = new LinkedHashMap<>();
            fields.forEach((name, field) -> values.put(name, field.value()));
            return values;
        }
    }

    public boolean hasPlaceholder() {
        return parts.stream().anyMatch(Texts::hasPlaceholder);
    }

    private static boolean hasPlaceholder(Text text) {
        if (text instanceof Text.Assignment one) {
            return hasPlaceholder(one.value());
        } else if (text instanceof Text.Assignments all) {
            return hasPlaceholder(all.text());
        }
        return !(text instanceof Text.Literal || text instanceof Text.Encrypted);
    }

    /** Renders the strings. If one is an expression whose value is a list, the items of that list replace it. */
    public Optional<Rendered> render(Variables variables, Problems problems) {
        List<CharSequence> texts = new ArrayList<>();
        boolean isList = list;
        try {
            for (Text part : parts) {
                @Nullable Object value = part.value(variables);
                if (value instanceof Collection<?> items) {
                    isList = true;
                    add(items, texts, problems);
                } else if (value instanceof CharSequence text) {
                    texts.add(text);
                } else if (value == null || value instanceof Map || value instanceof Builtin) {
                    CharSequence printed = part.print(variables); // fails for a key that a fact lacks
                    texts.add(value == null ? "" : printed);
                } else {
                    texts.add(Python.str(value));
                }
            }
        } catch (TemplateException e) {
            problems.add(placed(e.problem(), place, path));
            return Optional.empty();
        }
        return Optional.of(new Rendered(texts, isList, place));
    }

    /**
     * Returns a copy that treats the strings as environment variables. Each is {@code NAME=value}, or an expression
     * that yields several variables.
     */
    public Texts asVariables() {
        return new Texts(parts.stream().<Text>map(Text.Assignments::new).toList(), list, place, path);
    }

    private void add(Collection<?> items, List<CharSequence> texts, Problems problems) {
        for (Object item : items) {
            if (item == null || item instanceof Map || item instanceof Collection || item instanceof Builtin) {
                problems.add(ItemProblem.at(place, path, Messages.text("Texts.itemNotString")));
            } else {
                texts.add(item instanceof CharSequence text ? text : Python.plain(item));
            }
        }
    }

    /**
     * Adds the item's path to a problem that is in the same file. For a problem in a template, adds the item's location
     * instead.
     */
    public static Problem placed(Problem problem, Origin place, KeyPath path) {
        boolean here =
                problem.place() != null && place.file().equals(problem.place().file());
        return problem.withPath(here ? path : null).withOther(here ? null : place);
    }
}
