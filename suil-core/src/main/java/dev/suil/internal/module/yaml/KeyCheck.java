package dev.suil.internal.module.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.config.ConfigSchema;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.reads.PathUse;
import dev.suil.internal.template.reads.PathUse.Mark;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the paths that the conditions of a {@code module.yaml} and its templates test. A wrong one has no error. */
final class KeyCheck {

    private static final int DEEPEST = 8;

    private final ModuleScope scope;
    private final List<PathUse> uses;
    private final List<PathUse> guards;
    private final List<PathUse> tested;
    private final List<Problem> misspelt;

    KeyCheck(ModuleReads reads, ModuleYaml yaml, ModuleScope scope) {
        this.uses = reads.uses();
        Set<String> own = new HashSet<>(ModuleScope.RESERVED);
        own.add("outer");
        own.addAll(reads.given());
        yaml.allVars().forEach(one -> own.add(one.name()));
        this.scope = scope;
        this.guards = uses.stream()
                .filter(use -> use.is(Mark.WHEN) && use.is(Mark.GUARD))
                .toList();
        this.tested = uses.stream()
                .filter(use -> !use.is(Mark.UNCHECKED) && (use.is(Mark.TESTED) || use.is(Mark.OPTIONAL)))
                .filter(use -> !use.keys().isEmpty() && !own.contains(use.keys().get(0)))
                .toList();
        ConfigSchema schema = scope.schema();
        this.misspelt = Stream.concat(
                        schema == null
                                ? Stream.empty()
                                : tested.stream().flatMap(use -> misspelt(use, schema.tree()).stream()),
                        yaml.facts().stream().flatMap(fact -> uses.stream().flatMap(use -> notOf(fact, use).stream())))
                .distinct()
                .toList();
    }

    private static Optional<Problem> notOf(NamedFact fact, PathUse use) {
        List<String> path = use.keys();
        List<String> known = fact.kind().keys();
        if (known.isEmpty() || path.size() < 3 || !path.subList(0, 2).equals(List.of("facts", fact.name()))) {
            return Optional.empty();
        }
        String kind = fact.kind().key();
        return Optional.of(path.get(2))
                .filter(key -> key.matches("\\w+") && !known.contains(key))
                .map(key -> Problem.of(
                                ProblemCode.MODULE_TEMPLATE,
                                use.place().apply(key),
                                Messages.text("KeyCheck.notOfFact", kind, key))
                        .withHint(Suggest.didYouMean(key, known)
                                .orElseGet(() -> Messages.text(
                                        "KeyCheck.notOfFactHint", kind, fact.name(), Suggest.hint(key, known)))));
    }

    /** The keys that the schema does not allow, or that a kind of fact lacks, so that they never have a value. */
    List<Problem> misspelt() {
        return misspelt;
    }

    boolean hasGuards() {
        return !guards.isEmpty();
    }

    /**
     * The tests with {@code is defined} of a name that nothing defines or uses, and that is one slip from a {@code known}
     * name which no such test has.
     */
    List<Mistake> misspeltGuards(Set<String> known, Predicate<String> defined) {
        Set<String> guarded = new HashSet<>();
        Set<String> used = new HashSet<>(known);
        for (PathUse use : uses) {
            Stream.ofNullable(use.name()).forEach(name -> (use.is(Mark.GUARD) ? guarded : used).add(name.name()));
        }
        List<Mistake> found = new ArrayList<>();
        for (PathUse use : guards) {
            use.guarded()
                    .filter(name -> !used.contains(name))
                    .ifPresent(name -> known.stream()
                            .filter(meant ->
                                    NameTypos.isSlip(name, meant) && !guarded.contains(meant) && !defined.test(name))
                            .findFirst()
                            .map(meant -> Problem.of(
                                            ProblemCode.MODULE_TEMPLATE,
                                            use.place().apply(name),
                                            Messages.text("KeyCheck.neverDefined", name))
                                    .withHint(Messages.text("Suggest.didYouMean", meant)))
                            .ifPresent(problem -> found.add(Mistake.of(problem, true, name))));
        }
        return found;
    }

    /** The conditions of templates that are true although their value is a quoted {@code "no"}. A {@code when} refuses it itself. */
    List<Mistake> trueWords(Mapping configuration) {
        List<Mistake> found = new ArrayList<>();
        ConfigSchema schema = scope.schema();
        for (PathUse use : tested) {
            if (use.is(Mark.TRUTH)
                    && !use.is(Mark.WHEN)
                    && values(configuration, use.keys()).anyMatch(KeyCheck::isQuotedNo)) {
                values(schema == null ? configuration : schema.typed(configuration), use.keys())
                        .filter(value -> isQuotedNo(value) && !testsForText(use))
                        .forEach(value -> found.add(trueWord(use, value)));
            }
        }
        return found;
    }

    private static boolean isQuotedNo(Value value) {
        return value instanceof Scalar word
                && word.type() == Scalar.Type.TEXT
                && Boolean.FALSE.equals(Truth.ofWord(word.text()))
                && !word.word();
    }

    /** A template that prints the value too only asks whether there is one, as for {@code PermitRootLogin "no"}. */
    private boolean testsForText(PathUse test) {
        return uses.stream()
                .anyMatch(use -> !use.is(Mark.TESTED)
                        && use.keys().equals(test.keys())
                        && place(use).file().equals(place(test).file()));
    }

    private static Origin place(PathUse use) {
        return use.place().apply(use.keys().get(0));
    }

    private static Mistake trueWord(PathUse use, Value value) {
        Problem problem = Problem.of(ProblemCode.MODULE_TEMPLATE, place(use), Messages.text("KeyCheck.trueWord", value))
                .withOther(value.origin())
                .withHint(Messages.text("KeyCheck.trueWordHint"));
        List<String> names = new ArrayList<>(
                use.keys().stream().filter(key -> !key.startsWith("\0")).toList());
        Collections.reverse(names);
        return Mistake.of(problem, true, names.toArray(String[]::new));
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

    private static Optional<Problem> misspelt(PathUse use, JsonNode root) {
        List<JsonNode> here = List.of(root);
        for (int i = 0; i < use.keys().size() && !here.isEmpty(); i++) {
            String key = use.keys().get(i);
            List<JsonNode> all = new ArrayList<>();
            here.forEach(schema -> parts(schema, root, all, DEEPEST));
            if (key.equals(PathUse.LOOPED) && all.stream().noneMatch(schema -> schema.has("items"))) {
                break; // a loop over a mapping gives only its keys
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
                    && (i > 0 || use.is(Mark.OPTIONAL))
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
