package dev.suil.internal.module.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.ReadKeys;
import dev.suil.internal.module.Texts;
import dev.suil.internal.module.config.ConfigSchema;
import dev.suil.internal.support.data.BareWords;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Expression;
import dev.suil.internal.template.PathUse;
import dev.suil.internal.template.TemplateException;
import dev.suil.internal.template.Templates;
import dev.suil.internal.template.Text;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the paths that the conditions of a {@code module.yaml} and its templates test. A wrong one has no error. */
final class KeyCheck {

    private static final int DEEPEST = 8;

    private final Templates templates;
    private final ModuleYaml yaml;
    private final ModuleScope scope;
    private @Nullable List<PathUse> uses;
    private @Nullable List<Problem> misspelt;
    private @Nullable ReadKeys reads;
    private List<PathUse> comparisons = List.of();

    KeyCheck(Templates templates, ModuleYaml yaml, ModuleScope scope) {
        this.templates = templates;
        this.yaml = yaml;
        this.scope = scope;
    }

    /** The keys that the schema does not allow, so that they never have a value. */
    synchronized List<Problem> misspelt() {
        if (misspelt == null) {
            ConfigSchema schema = scope.schema();
            misspelt = schema == null
                    ? List.of()
                    : uses().stream()
                            .flatMap(use -> misspelt(use, schema.tree()).stream())
                            .distinct()
                            .toList();
        }
        return misspelt;
    }

    /** The comparisons with a value that no node can have. */
    synchronized List<Problem> impossible(Function<String, List<String>> values) {
        uses();
        return comparisons.stream()
                .flatMap(use -> ImpossibleValues.of(use, templates.isJinja(), values))
                .distinct()
                .toList();
    }

    /** The tests with {@code is defined} of a name that is not {@code known}, unless it is reported as misspelt. */
    List<Problem> unknownGuards(Predicate<String> known, Set<String> others) {
        ConfigSchema schema = scope.schema();
        return Stream.concat(conditions(yaml.items()), handlerConditions())
                .flatMap(when -> when.guards().stream())
                .filter(use -> !known.test(use.keys().get(0)))
                .filter(use -> schema == null || misspelt(use, schema.tree()).isEmpty())
                .map(use -> unknownGuard(use.keys().get(0), use, others))
                .distinct()
                .toList();
    }

    private static Problem unknownGuard(String name, PathUse use, Set<String> others) {
        return Problem.of(
                        ProblemCode.MODULE_TEMPLATE,
                        use.place().apply(name),
                        Messages.text("KeyCheck.neverDefined", name))
                .withHint(Suggest.nearest(name, others)
                        .map(near -> Messages.text("Suggest.didYouMean", near))
                        .orElse(Messages.text("KeyCheck.neverDefinedHint")));
    }

    private static Stream<Expression> conditions(List<YamlItem> items) {
        return items.stream()
                .flatMap(item -> Stream.concat(
                        Stream.ofNullable(item.common().when()),
                        item instanceof YamlItem.Group group ? conditions(group.items()) : Stream.empty()));
    }

    private Stream<Expression> handlerConditions() {
        return yaml.handlers().values().stream().flatMap(handler -> Stream.ofNullable(handler.when()));
    }

    /** What the module can read of its configuration. */
    synchronized ReadKeys reads(ModuleFolder folder) {
        if (reads == null) {
            reads = ModuleReads.of(folder, templates, yaml);
        }
        return reads;
    }

    /** The conditions that are true in Jinja although their value is a word such as {@code no}. */
    List<Problem> trueWords(Mapping configuration) {
        ConfigSchema schema = scope.schema();
        Mapping typed = schema == null ? configuration : schema.typed(configuration);
        List<Problem> found = new ArrayList<>();
        for (PathUse use : uses()) {
            if (use.truth()) {
                values(typed, use.keys())
                        .filter(value -> value instanceof Scalar word
                                && word.type() == Scalar.Type.TEXT
                                && Boolean.FALSE.equals(Truth.ofWord(word.text()))
                                && !(scope.rules().wordsAreBooleans() && BareWords.truth(word.text()) != null))
                        .forEach(value -> found.add(Problem.of(
                                        ProblemCode.MODULE_TEMPLATE,
                                        use.place().apply(use.keys().get(0)),
                                        Messages.text("KeyCheck.trueWord", value))
                                .withOther(value.origin())
                                .withHint(Messages.text("KeyCheck.trueWordHint"))));
            }
        }
        return found;
    }

    private static Stream<Value> values(@Nullable Value value, List<String> keys) {
        if (keys.isEmpty()) {
            return Stream.ofNullable(value);
        }
        List<String> rest = keys.subList(1, keys.size());
        if (value instanceof Sequence list
                && (keys.get(0).equals(PathUse.ANY) || keys.get(0).equals(PathUse.LOOPED))) {
            return list.items().stream().flatMap(item -> values(item, rest));
        } else if (value instanceof Mapping mapping) {
            List<String> names = keys.get(0).equals(PathUse.ANY)
                    ? List.copyOf(mapping.entries().keys())
                    : keys.subList(0, 1);
            return names.stream().flatMap(name -> values(mapping.entries().get(name), rest));
        }
        return Stream.empty();
    }

    private synchronized List<PathUse> uses() {
        if (uses == null) {
            List<PathUse> all = new ArrayList<>();
            yaml.vars().forEach(one -> one.texts().values().forEach(text -> all.addAll(text.paths())));
            yaml.handlers()
                    .values()
                    .forEach(handler -> handler.command().parts().forEach(text -> all.addAll(text.paths())));
            yaml.items().forEach(item -> all.addAll(uses(item)));
            handlerConditions().forEach(when -> all.addAll(when.tested()));
            Set<String> own = new HashSet<>(ModuleScope.RESERVED);
            own.add("outer");
            yaml.vars().forEach(one -> own.add(one.name()));
            comparisons = all.stream().filter(use -> !use.literals().isEmpty()).toList();
            all.removeIf(
                    use -> own.contains(use.keys().get(0)) || !use.literals().isEmpty());
            uses = all;
        }
        return uses;
    }

    private List<PathUse> uses(YamlItem item) {
        List<PathUse> all = new ArrayList<>();
        List<Texts> fields = new ArrayList<>();
        Expression when = item.common().when();
        all.addAll(when == null ? List.of() : when.tested());
        if (item instanceof YamlItem.Group group) {
            fields.addAll(group.fields().values());
            group.items().forEach(one -> all.addAll(uses(one)));
        } else if (item instanceof YamlItem.Typed typed) {
            fields.add(typed.names());
            fields.addAll(typed.fields().values());
            Texts template = typed.fields().get("template");
            if (template != null
                    && template.parts().size() == 1
                    && template.parts().get(0) instanceof Text.Literal name) {
                try {
                    all.addAll(templates.file(name.text()).paths());
                } catch (TemplateException e) {
                    // NameCheck reports it
                }
            }
        }
        fields.forEach(texts -> texts.parts().forEach(text -> all.addAll(text.paths())));
        YamlItem.Each each = item.common().each();
        if (each != null) {
            Expression items = each.items();
            List<String> list = items == null
                    ? List.of()
                    : items.path().map(KeyPath::segments).orElse(List.of());
            all.removeIf(use -> list.isEmpty() && use.keys().get(0).equals("item"));
            all.replaceAll(use -> use.keys().get(0).equals("item") ? inside(list, use) : use);
        }
        return all;
    }

    /** A path that starts with {@code item}, as a path through {@code list}. */
    private static PathUse inside(List<String> list, PathUse use) {
        List<String> keys = new ArrayList<>(list);
        keys.add(PathUse.ANY);
        keys.addAll(use.keys().subList(1, use.keys().size()));
        return new PathUse(keys, use.optional(), use.truth(), use.place(), use.literals());
    }

    private Optional<Problem> misspelt(PathUse use, JsonNode root) {
        List<JsonNode> here = List.of(root);
        for (int i = 0; i < use.keys().size() && !here.isEmpty(); i++) {
            String key = use.keys().get(i);
            List<JsonNode> all = new ArrayList<>();
            here.forEach(schema -> parts(schema, root, all, DEEPEST));
            boolean entry = key.equals(PathUse.LOOPED) && all.stream().noneMatch(schema -> schema.has("items"));
            if (entry && (++i == use.keys().size() || !use.keys().get(i).equals("value"))) {
                break;
            }
            boolean any = key.equals(PathUse.ANY) || key.equals(PathUse.LOOPED) || key.matches("\\d+");
            List<JsonNode> next = new ArrayList<>();
            Set<String> known = new TreeSet<>();
            for (JsonNode schema : all) {
                schema.path("properties").properties().forEach(property -> {
                    known.add(property.getKey());
                    if (any || property.getKey().equals(key)) {
                        next.add(property.getValue());
                    }
                });
                schema.path("patternProperties").properties().stream()
                        .filter(pattern -> any
                                || Pattern.compile(pattern.getKey())
                                        .matcher(key)
                                        .find())
                        .forEach(pattern -> next.add(pattern.getValue()));
                Stream.of("additionalProperties", any ? "items" : "")
                        .map(schema::path)
                        .filter(JsonNode::isObject)
                        .forEach(next::add);
            }
            // An unknown first name is reported as an unknown variable, unless it may be unknown.
            if (!any
                    && next.isEmpty()
                    && (i > 0 || use.optional())
                    && here.stream().allMatch(schema -> isClosed(schema, root, DEEPEST))) {
                return Optional.of(Problem.of(
                                ProblemCode.MODULE_TEMPLATE,
                                use.place().apply(key),
                                Messages.text("KeyCheck.misspelt", key))
                        .withHint(Suggest.hint(key, known)));
            }
            here = next;
        }
        return Optional.empty();
    }

    /** Adds {@code schema} and the schemas that apply to the same value. */
    private static void parts(JsonNode schema, JsonNode root, List<JsonNode> all, int depth) {
        if (schema.isObject() && depth > 0) {
            all.add(schema);
            Stream.of(referenced(schema, root), schema.path("then"), schema.path("else"))
                    .forEach(one -> parts(one, root, all, depth - 1));
            Stream.of("allOf", "anyOf", "oneOf")
                    .forEach(name -> schema.path(name).forEach(one -> parts(one, root, all, depth - 1)));
        }
    }

    private static JsonNode referenced(JsonNode schema, JsonNode root) {
        String reference = schema.path("$ref").asText("");
        return reference.startsWith("#/") ? root.at(reference.substring(1)) : schema.path("$ref");
    }

    /** Whether a value can have only the keys that the schema names. */
    private static boolean isClosed(JsonNode schema, JsonNode root, int depth) {
        if (!schema.isObject() || depth == 0) {
            return false;
        }
        Predicate<JsonNode> closed = one -> isClosed(one, root, depth - 1);
        Predicate<JsonNode> noMapping =
                one -> one.has("type") && !one.path("type").toString().contains("object");
        return !schema.path("additionalProperties").asBoolean(true)
                || !schema.path("unevaluatedProperties").asBoolean(true)
                || closed.test(referenced(schema, root))
                || schema.path("allOf").valueStream().anyMatch(closed)
                || Stream.of(schema.path("anyOf"), schema.path("oneOf"))
                        .anyMatch(some -> some.valueStream().anyMatch(closed)
                                && some.valueStream().allMatch(closed.or(noMapping)));
    }
}
