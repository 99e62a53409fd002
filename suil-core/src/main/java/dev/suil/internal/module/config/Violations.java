package dev.suil.internal.module.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.path.NodePath;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.UnknownFact;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts schema validation errors to problems, in file order. If a value matches none of a schema's alternatives,
 * only the errors for the most likely alternative are reported.
 *
 * @param data the validated data
 * @param above the path of the data
 * @param schema the schema
 */
record Violations(Value data, KeyPath above, JsonNode schema) {

    private static final Comparator<Origin> IN_FILE = Comparator.comparing((Origin place) -> place.file())
            .thenComparingInt(Origin::line)
            .thenComparingInt(Origin::column);

    /** An alternative of the schema. All alternatives of one choice have the same {@code choice}. */
    private record Alternative(List<Object> choice, int number) {}

    List<Problem> problems(List<Error> errors) {
        List<Problem> problems = new ArrayList<>();
        Map<Integer, List<Violation>> open = new TreeMap<>();
        @Nullable Alternative last = null;
        for (Error error : errors) {
            Violation violation = new Violation(error, data, above, schema);
            if (violation.isOfNoAlternative()) {
                continue;
            }
            Alternative alternative = alternative(error.getEvaluationPath());
            // each item of a list makes its own choice
            if (last == null
                    || alternative == null
                    || !alternative.choice.equals(last.choice)
                    || alternative.number < last.number) {
                problems.addAll(chosen(open.values()));
                open.clear();
            }
            List<Violation> own =
                    open.computeIfAbsent(alternative == null ? 0 : alternative.number, number -> new ArrayList<>());
            if (!violation.isOfUnknownText() && !violation.isOfUnknownFact()) {
                own.add(violation);
            }
            last = alternative;
        }
        problems.addAll(chosen(open.values()));
        return problems.stream()
                .distinct()
                .sorted(Comparator.comparing(problem -> Objects.requireNonNull(problem.place()), IN_FILE))
                .toList();
    }

    private static @Nullable Alternative alternative(NodePath path) {
        List<Object> above = new ArrayList<>();
        for (int i = 0; i < path.getNameCount() - 1; i++) {
            Object element = path.getElement(i);
            above.add(element);
            if ((element.equals("anyOf") || element.equals("oneOf"))
                    && path.getElement(i + 1) instanceof Integer number) {
                return new Alternative(above, number);
            }
        }
        return null;
    }

    /**
     * Returns the problems for one choice, given the violations for each alternative. Violations outside a choice count
     * as one alternative.
     */
    private static List<Problem> chosen(Collection<List<Violation>> alternatives) {
        if (alternatives.stream().anyMatch(List::isEmpty)) {
            return List.of(); // only an unknown value speaks against this one
        }
        int top = alternatives.stream()
                .flatMap(List::stream)
                .mapToInt(Violation::depth)
                .min()
                .orElse(0);
        List<List<Violation>> meant = meant(alternatives, top);
        boolean alike = meant.size() > 1
                && meant.stream().allMatch(all -> all.size() == 1 && all.get(0).depth() == top);
        if (!alike) {
            return meant.stream().flatMap(List::stream).map(Violation::problem).toList();
        }
        List<Violation> each = meant.stream().map(all -> all.get(0)).toList();
        Problem first = each.get(0).problem();
        String message = each.stream().allMatch(Violation::isOfType)
                ? each.get(0).notOfType(each.stream().map(Violation::wanted).collect(Collectors.joining(" or ")))
                : each.stream().map(one -> one.problem().message()).distinct().collect(Collectors.joining(", or "));
        return List.of(Problem.of(first.code(), first.place(), message).withPath(first.path()));
    }

    /**
     * The alternatives that the user probably meant: those with only nested errors, or else those that match the
     * value's type.
     */
    private static List<List<Violation>> meant(Collection<List<Violation>> alternatives, int top) {
        List<Predicate<Violation>> farFromIt =
                List.of(one -> one.depth() == top, one -> one.depth() == top && one.isOfType());
        for (Predicate<Violation> far : farFromIt) {
            List<List<Violation>> near = alternatives.stream()
                    .filter(all -> all.stream().noneMatch(far))
                    .toList();
            if (!near.isEmpty()) {
                return near;
            }
        }
        return List.copyOf(alternatives);
    }

    /**
     * Converts one validation error to a problem.
     *
     * @param data the validated data
     * @param above the path of the data
     * @param schema the schema
     */
    private record Violation(Error error, Value data, KeyPath above, JsonNode schema) {

        /** Whether the error concerns the content of a secret, which is unknown here. */
        boolean isOfUnknownText() {
            return at(data, error.getInstanceLocation()) instanceof Secret && !isOfType();
        }

        /** Whether the value of a fact that is not saved can make the error go away. */
        boolean isOfUnknownFact() {
            Value value = at(data, error.getInstanceLocation());
            if (UnknownFact.is(value) && error.getKeyword().equals("pattern")) {
                // The known start of a formatted value can already rule the pattern out.
                Matcher start = Pattern.compile(error.getSchemaNode().asText())
                        .matcher(UnknownFact.PART.split(String.valueOf(value), 2)[0]);
                return start.find() || start.hitEnd();
            } else if (UnknownFact.is(value)) {
                return !(isOfType() && error.getSchemaNode().asText().matches("array|object"));
            }
            return (error.getKeyword().matches("(min|max|unique)Items|(minC|maxC|c)ontains|enum|const|not|oneOf")
                            && UnknownFact.isIn(value))
                    || (error.getEvaluationPath().contains("then")
                                    || error.getEvaluationPath().contains("else"))
                            && testsUnknown(data);
        }

        /** Whether an {@code if} of the schema names a key with an unknown fact. */
        private boolean testsUnknown(@Nullable Value value) {
            if (value instanceof Mapping mapping) {
                return mapping.entries().keys().stream()
                        .anyMatch(key -> UnknownFact.isIn(mapping.entries().get(key))
                                && (schema.findValues("if").stream().anyMatch(test -> test.findValue(key) != null)
                                        || testsUnknown(mapping.entries().get(key))));
            }
            return value instanceof Sequence list && list.items().stream().anyMatch(this::testsUnknown);
        }

        /**
         * Whether the error only says that no alternative matches. The errors for each alternative are reported
         * separately.
         */
        boolean isOfNoAlternative() {
            return error.getKeyword().equals("oneOf") && "0".equals(error.getArguments()[0]);
        }

        boolean isOfType() {
            return error.getKeyword().equals("type");
        }

        /** The value's nesting depth in the data. */
        int depth() {
            return error.getInstanceLocation().getNameCount();
        }

        Problem problem() {
            NodePath location = error.getInstanceLocation();
            Value value = at(data, location);
            KeyPath path = path(location);
            Origin place = value == null ? data.origin() : value.origin();
            String property = error.getProperty();
            if (property != null && isOfKey() && value instanceof Mapping mapping) {
                int position = mapping.entries().indexOf(property);
                if (position >= 0) {
                    place = mapping.entries().keyOrigin(position);
                }
                path = path.child(property);
            }
            return Problem.of(ProblemCode.MODULE_CONFIG, place, message(property))
                    .withPath(path)
                    .withHint(hint(value, property));
        }

        private boolean isUnknownKey() {
            return error.getKeyword().equals("additionalProperties")
                    || error.getKeyword().equals("unevaluatedProperties");
        }

        private boolean isOfKey() {
            return isUnknownKey() || error.getKeyword().equals("propertyNames");
        }

        private String message(@Nullable String property) {
            String description =
                    error.getSchemaNode() == null ? "" : error.getSchemaNode().asText();
            return switch (error.getKeyword()) {
                case "type" -> notOfType(wanted());
                case "additionalProperties", "unevaluatedProperties" ->
                    Messages.text("ModulesFile.unknownKey", property);
                case "required" -> Messages.text("Binder.missing", property);
                case "dependentRequired" ->
                    Messages.text("Violations.missingDependency", error.getArguments()[0], error.getArguments()[1]);
                case "propertyNames" -> Messages.text("Violations.key", property, error.getArguments()[1]);
                case "enum" ->
                    Messages.text("Violations.unknownChoice", String.join(", ", texts(error.getSchemaNode())));
                case "const" -> Messages.text("Binder.expected", description);
                case "minimum" -> Messages.text("Violations.minimum", description);
                case "maximum" -> Messages.text("Violations.maximum", description);
                case "exclusiveMinimum" -> Messages.text("Violations.exclusiveMinimum", description);
                case "exclusiveMaximum" -> Messages.text("Violations.exclusiveMaximum", description);
                case "multipleOf" -> Messages.text("Violations.multipleOf", description);
                case "pattern" -> Messages.text("Violations.mustMatch", description);
                case "uniqueItems" -> Messages.text("Violations.duplicateItems");
                case "not" -> forbidden(error.getSchemaNode());
                case "oneOf" -> Messages.text("Violations.mustMatchOneAlternative", error.getArguments()[0]);
                default -> sentence(error.getMessage());
            };
        }

        private static String forbidden(JsonNode schema) {
            JsonNode keys = schema.path("required");
            return keys.size() > 1 && schema.size() == (schema.has("type") ? 2 : 1)
                    ? Messages.text("Violations.notTogether", String.join("' and '", texts(keys)))
                    : Messages.text("Violations.mustNotMatch", schema);
        }

        /** The library's message in the style of suil's messages. */
        private static String sentence(String message) {
            String open = message.endsWith(".") ? message.substring(0, message.length() - 1) : message;
            return open.substring(0, 1).toLowerCase(Locale.ROOT) + open.substring(1);
        }

        private @Nullable String hint(@Nullable Value value, @Nullable String property) {
            if (isUnknownKey() && property != null) {
                List<String> known = new ArrayList<>();
                NodePath keyword = error.getSchemaLocation().getFragment();
                at(schema, keyword.getParent()).path("properties").fieldNames().forEachRemaining(known::add);
                return known.isEmpty() ? null : Suggest.hint(property, known);
            } else if (error.getKeyword().equals("required") && property != null) {
                NodePath holder = error.getSchemaLocation().getFragment().getParent();
                // A key that is required only in some cases is described beside the condition.
                holder = "then".equals(holder.getName(-1)) ? holder.getParent() : holder;
                String description = at(schema, holder)
                        .path("properties")
                        .path(property)
                        .path("description")
                        .asText();
                return description.isBlank() ? null : Messages.text("Violations.addKey", property, description.strip());
            } else if (error.getKeyword().equals("enum") && value instanceof Scalar scalar) {
                return Suggest.nearest(scalar.text(), texts(error.getSchemaNode()))
                        .map(near -> Messages.text("Suggest.didYouMean", near))
                        .orElse(null);
            }
            return null;
        }

        private static JsonNode at(JsonNode schema, NodePath location) {
            JsonNode here = schema;
            for (int i = 0; i < location.getNameCount(); i++) {
                here = location.getElement(i) instanceof Integer index
                        ? here.path(index)
                        : here.path(location.getElement(i).toString());
            }
            return here;
        }

        private static List<String> texts(JsonNode list) {
            List<String> texts = new ArrayList<>();
            list.forEach(one -> texts.add(one.isValueNode() ? one.asText() : one.toString()));
            return texts;
        }

        /** The message for a value of the wrong type. */
        String notOfType(String wanted) {
            Value value = at(data, error.getInstanceLocation());
            return Messages.text(
                    "Violations.expected",
                    wanted,
                    value == null ? "" : Messages.text("Violations.actualValue", Kinds.one(value)));
        }

        /** The types that the schema allows. */
        String wanted() {
            JsonNode type = error.getSchemaNode();
            return type.isArray()
                    ? String.join(
                            " or ", texts(type).stream().map(Violation::word).toList())
                    : word(type.asText());
        }

        /** The names of types in messages. */
        private static String word(String type) {
            return switch (type) {
                case "object" -> Messages.text("Kinds.mapping");
                case "array" -> Messages.text("Kinds.list");
                case "string" -> Messages.text("Kinds.string");
                case "integer" -> Messages.text("Binder.wholeNumber");
                case "boolean" -> Messages.text("Scalars.yesOrNo");
                case "null" -> "empty";
                default -> "a " + type;
            };
        }

        private KeyPath path(NodePath location) {
            KeyPath path = above;
            for (int i = 0; i < location.getNameCount(); i++) {
                if (!(location.getElement(i) instanceof Integer)) {
                    path = path.child(location.getElement(i).toString());
                }
            }
            return path;
        }

        /** The value at {@code location}; null if there is none. */
        static @Nullable Value at(Value data, NodePath location) {
            @Nullable Value here = data;
            for (int i = 0; i < location.getNameCount(); i++) {
                Object element = location.getElement(i);
                if (here instanceof Mapping mapping) {
                    here = mapping.entries().get(element.toString());
                } else if (here instanceof Sequence sequence
                        && element instanceof Integer index
                        && index < sequence.items().size()) {
                    here = sequence.items().get(index);
                } else {
                    return null;
                }
            }
            return here;
        }
    }
}
