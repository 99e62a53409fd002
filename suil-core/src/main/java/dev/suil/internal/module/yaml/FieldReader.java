package dev.suil.internal.module.yaml;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.Texts;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Expression;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.Text;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the fields of a {@code module.yaml}, and compiles the strings in them. */
record FieldReader(Templates templates, Problems problems) {

    /** One expression in braces, as in Ansible's {@code loop}. */
    private static final Pattern IN_BRACES = Pattern.compile("\\s*\\{\\{(?!-)(.*)}}\\s*", Pattern.DOTALL);

    /** The field {@code key}, a string or a list of strings; empty if it is missing, null or invalid. */
    Optional<Texts> texts(Entries<Value> entries, String key, KeyPath parent) {
        Value value = entries.get(key);
        if (value == null || ModuleYaml.isNull(value)) {
            return Optional.empty();
        }
        KeyPath path = parent.child(key);
        List<Text> parts = new ArrayList<>();
        boolean well = true;
        List<Value> items = value instanceof Sequence sequence ? sequence.items() : List.of(value);
        for (Value item : items) {
            well &= text(item, path, parts);
        }
        return well ? Optional.of(new Texts(parts, value instanceof Sequence, value.origin(), path)) : Optional.empty();
    }

    /** Reads the field {@code key} as name-value pairs: either a mapping or {@code NAME=value} strings. */
    Optional<Texts> variables(Entries<Value> entries, String key, KeyPath parent) {
        if (!(entries.get(key) instanceof Mapping mapping)) {
            return texts(entries, key, parent).map(Texts::asVariables);
        }
        List<Text> variables = new ArrayList<>();
        boolean well = true;
        for (int i = 0; i < mapping.entries().size(); i++) {
            List<Text> value = new ArrayList<>();
            well &= text(mapping.entries().value(i), parent.child(key), value);
            String name = mapping.entries().key(i);
            value.forEach(text -> variables.add(new Text.Assignment(name, text)));
        }
        return well ? Optional.of(new Texts(variables, true, mapping.origin(), parent.child(key))) : Optional.empty();
    }

    /** Reads the field {@code key} as a condition. */
    Optional<Texts> condition(Entries<Value> entries, String key, KeyPath parent) {
        Origin place = entries.value(entries.indexOf(key)).origin();
        return expression(entries, key, parent)
                .map(condition -> new Texts(List.of(new Text.YesOrNo(condition)), false, place, parent.child(key)));
    }

    /** The field {@code when}: a condition, or a list of conditions. Empty if it is missing or invalid. */
    Optional<Expression> when(Entries<Value> entries, KeyPath parent) {
        if (!(entries.get("when") instanceof Sequence list)) {
            return expression(entries, "when", parent);
        }
        List<Expression> all = list.items().stream()
                .flatMap(one -> expression(one, "when", parent).stream())
                .toList();
        return all.size() < list.items().size() ? Optional.empty() : Optional.of(new Expression.All(all));
    }

    /** The expression in the field {@code key}; empty if it is missing or invalid. */
    Optional<Expression> expression(Entries<Value> entries, String key, KeyPath parent) {
        return expression(entries.get(key), key, parent);
    }

    private Optional<Expression> expression(@Nullable Value value, String key, KeyPath parent) {
        if (value == null || isReported(value)) {
            return Optional.empty();
        } else if (!(value instanceof Scalar scalar) || scalar.isNull()) {
            problems.add(ItemProblem.at(
                            value.origin(),
                            parent.child(key),
                            Messages.text("FieldReader.expectedExpression", key, Kinds.one(value)))
                    .withHint(expressionHint(value)));
            return Optional.empty();
        } else {
            try {
                Matcher braces = IN_BRACES.matcher(scalar.text());
                String text = key.equals("each") && braces.matches() ? braces.group(1) : scalar.text();
                return Optional.of(templates.expression(text, scalar.origin()));
            } catch (TemplateException e) {
                problems.add(Texts.placed(e.problem(), scalar.origin(), parent.child(key)));
                return Optional.empty();
            }
        }
    }

    private static String expressionHint(Value value) {
        return value instanceof Sequence
                ? Messages.text("FieldReader.joinConditions")
                : Messages.text("FieldReader.expressionHint");
    }

    /** Whether {@code value} results from unquoted double braces, which have already been reported. */
    boolean isReported(Value value) {
        return value instanceof Mapping mapping
                && mapping.entries().isEmpty()
                && problems.list().stream()
                        .anyMatch(problem -> problem.code() == ProblemCode.YAML_BAD_KEY
                                && problem.place() != null
                                && problem.place().file().equals(value.origin().file())
                                && problem.place().line() == value.origin().line());
    }

    private boolean text(Value value, KeyPath path, List<Text> parts) {
        if (value instanceof Secret secret) {
            parts.add(new Text.Encrypted(secret));
            return true;
        } else if (isReported(value)) {
            return false;
        } else if (!(value instanceof Scalar scalar) || scalar.isNull()) {
            wrong(value, path, Messages.text("FieldReader.expectedString", Kinds.one(value)));
            return false;
        } else {
            try {
                parts.add(templates.text(scalar.text(), scalar.origin()));
                return true;
            } catch (TemplateException e) {
                problems.add(Texts.placed(e.problem(), scalar.origin(), path));
                return false;
            }
        }
    }

    private void wrong(Value value, KeyPath path, String message) {
        problems.add(ItemProblem.at(value.origin(), path, message));
    }
}
