package dev.suil.internal.module.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.json.PublicTree;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.NothingFound;
import dev.suil.internal.support.data.Overrides;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.TemplateValues;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code schema.yaml} of a module: a JSON Schema (2020-12) for its configuration. References to other files are
 * never followed. Thread-safe.
 */
public final class ConfigSchema {

    public static final String FILE = "schema.yaml";

    /** The keyword for a list that restricts nothing if it is empty. */
    private static final String EMPTY_ALLOWS_ALL = "x-empty-allows-all";

    private final String module;
    private final JsonNode tree;
    private final Schema schema;
    private final Map<JsonNode, Value> defaults;
    private final boolean hasRestrictions;

    private ConfigSchema(String module, Mapping written, JsonNode tree, Schema schema) {
        this.defaults = SchemaDefaults.find(written, tree);
        this.module = module;
        this.tree = tree;
        this.schema = schema;
        this.hasRestrictions = tree.findValue(EMPTY_ALLOWS_ALL) != null;
    }

    /** The schema of all schemas. It takes longer to load than most runs need for their own. */
    private static final class Meta {
        private static final Schema SCHEMA =
                registry().getSchema(SchemaLocation.of(SpecificationVersion.DRAFT_2020_12.getDialectId()));

        static {
            SCHEMA.initializeValidators();
        }
    }

    private static SchemaRegistry registry() {
        return SchemaRegistry.withDefaultDialect(
                SpecificationVersion.DRAFT_2020_12,
                builder -> builder.schemaLoader(
                        loader -> loader.allow(iri -> iri.toString().startsWith("https://json-schema.org/"))));
    }

    /**
     * Reads a schema.
     *
     * @param file the file as shown in messages
     * @param ready whether the schema comes with suil, so that it is known to be valid
     * @return empty if the schema is invalid; the errors are reported
     */
    public static Optional<ConfigSchema> read(
            String module, byte[] bytes, String file, boolean ready, Problems problems) {
        ReadFile read = YamlReader.readPlain(bytes, file);
        problems.addAll(read.problems());
        if (!read.problems().isEmpty() || !(read.root() instanceof Value root)) {
            return Optional.empty();
        }
        if (!(root instanceof Mapping mapping)) {
            problems.add(Problem.of(
                    ProblemCode.MODULE_CONFIG,
                    root.origin(),
                    Messages.text("ConfigSchema.expectedMapping", Kinds.one(root))));
            return Optional.empty();
        }
        JsonNode tree = PublicTree.of(root);
        List<Error> flaws = ready ? List.of() : Meta.SCHEMA.validate(tree);
        if (!flaws.isEmpty()) {
            problems.addAll(new Violations(mapping, KeyPath.ROOT, tree).problems(flaws));
            return Optional.empty();
        }
        List<Problem> circles = new ArrayList<>();
        if (!ready) {
            new SchemaFlaws(tree).circles(mapping, KeyPath.ROOT, circles);
        }
        if (!circles.isEmpty()) {
            problems.addAll(circles);
            return Optional.empty();
        }
        try {
            Schema schema = registry().getSchema(tree);
            schema.initializeValidators();
            return Optional.of(new ConfigSchema(module, mapping, tree, schema));
        } catch (SchemaException e) {
            problems.addAll(new SchemaFlaws(tree).of(mapping, e));
            return Optional.empty();
        }
    }

    /** The schema as JSON. */
    public JsonNode tree() {
        return tree;
    }

    /** {@code configuration}, with words such as {@code no} converted to the type that the schema requires. */
    public Mapping typed(Mapping configuration) {
        return new SchemaTypes(new Subschemas(tree)).typed(configuration) instanceof Mapping typed
                ? typed
                : configuration;
    }

    /**
     * Returns {@code configuration} as templates see it, with every key that the schema defines. A key that the data
     * does not set gets the schema's {@code default}, or null.
     */
    public Map<String, @Nullable Object> completed(Mapping configuration, TemplateValues values) {
        return new SchemaDefaults(new Subschemas(tree), defaults, values).completed(configuration);
    }

    /** {@code scalar} with the type that its schemas require, if it is a string that spells such a value. */
    static Scalar typed(Scalar scalar, List<JsonNode> schemas) {
        if (scalar.type() != Scalar.Type.TEXT) {
            return scalar;
        }
        Boolean word = Truth.ofWord(scalar.text());
        if (word != null) {
            return SchemaTypes.wants("boolean", schemas)
                    ? new Scalar(Scalar.Type.BOOLEAN, word.toString(), scalar.origin())
                    : scalar;
        }
        Scalar number = Overrides.asNumber(scalar);
        boolean wanted = number.type() != Scalar.Type.TEXT
                && (SchemaTypes.wants("integer", schemas) || SchemaTypes.wants("number", schemas));
        return wanted ? number : scalar;
    }

    /** All violations of the schema in {@code configuration}. A secret counts as a string whose content is unknown. */
    public List<Problem> problems(Mapping configuration) {
        List<Error> errors = schema.validate(PublicTree.of(typed(configuration)));
        List<Problem> problems = new ArrayList<>(
                new Violations(configuration, KeyPath.of(module), schema.getSchemaNode()).problems(errors));
        if (hasRestrictions) {
            lostRestrictions(configuration, KeyPath.of(module), List.of(tree), problems);
        }
        return problems;
    }

    private void lostRestrictions(Value value, KeyPath path, List<JsonNode> schemas, List<Problem> problems) {
        List<JsonNode> all = new Subschemas(tree).ofSameValue(schemas);
        if (NothingFound.is(value)
                && all.stream()
                        .anyMatch(one -> Boolean.TRUE.equals(
                                Truth.ofWord(one.path(EMPTY_ALLOWS_ALL).asText())))) {
            problems.add(
                    Problem.of(ProblemCode.MODULE_CONFIG, value.origin(), Messages.text("ConfigSchema.emptyAllowsAll"))
                            .withPath(path)
                            .withHint(Messages.text("ConfigSchema.emptyAllowsAllHint")));
        } else if (value instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                String key = mapping.entries().key(i);
                lostRestrictions(mapping.entries().value(i), path.child(key), Subschemas.ofKey(key, all), problems);
            }
        } else if (value instanceof Sequence list) {
            for (int i = 0; i < list.items().size(); i++) {
                lostRestrictions(list.items().get(i), path, Subschemas.ofItem(i, all), problems);
            }
        }
    }

    /**
     * Converts the words yes, no, on and off to booleans if a schema requires a boolean, and the strings of
     * {@link Overrides} to numbers, for validation and for JSON output. If the schema also allows a string, it stays one.
     *
     * @param parts the schema
     */
    private record SchemaTypes(Subschemas parts) {

        Value typed(Value value) {
            return typed(value, List.of(parts.root()));
        }

        private Value typed(Value value, List<JsonNode> schemas) {
            List<JsonNode> all = parts.ofSameValue(schemas);
            if (all.isEmpty()) {
                return value;
            } else if (value instanceof Mapping mapping) {
                Entries<Value> entries = mapping.entries();
                ArrayEntries.Builder<Value> typed = new ArrayEntries.Builder<>(entries.size());
                for (int i = 0; i < entries.size(); i++) {
                    typed.add(
                            entries.key(i),
                            entries.keyOrigin(i),
                            typed(entries.value(i), Subschemas.ofKey(entries.key(i), all)));
                }
                return new Mapping(typed.build(), mapping.origin());
            } else if (value instanceof Sequence sequence) {
                List<Value> typed = new ArrayList<>();
                for (Value item : sequence.items()) {
                    typed.add(typed(item, Subschemas.ofItem(typed.size(), all)));
                }
                return new Sequence(typed, sequence.origin());
            }
            return value instanceof Scalar scalar ? ConfigSchema.typed(scalar, all) : value;
        }

        private static boolean wants(String wanted, List<JsonNode> schemas) {
            List<String> types = new ArrayList<>();
            for (JsonNode schema : schemas) {
                JsonNode type = schema.path("type");
                if (type.isArray()) {
                    type.forEach(one -> types.add(one.asText()));
                } else {
                    types.add(type.asText());
                }
            }
            return types.contains(wanted) && !types.contains("string");
        }
    }

    /**
     * Finds invalid regular expressions and references in a schema, for which the library reports no location.
     *
     * @param tree the schema as JSON
     */
    private record SchemaFlaws(JsonNode tree) {

        /** The problems found in {@code schema}, which the library rejected with {@code e}. */
        List<Problem> of(Mapping schema, SchemaException e) {
            List<Problem> problems = new ArrayList<>();
            look(schema, KeyPath.ROOT, problems);
            return problems.isEmpty()
                    ? List.of(problem(
                            Origin.file(schema.origin().file()),
                            KeyPath.ROOT,
                            Messages.text("ConfigSchema.unusable", e.getMessage())))
                    : problems;
        }

        private void look(Value value, KeyPath path, List<Problem> problems) {
            if (value instanceof Sequence sequence) {
                sequence.items().forEach(item -> look(item, path, problems));
            } else if (value instanceof Mapping mapping) {
                for (int i = 0; i < mapping.entries().size(); i++) {
                    String key = mapping.entries().key(i);
                    Value keywordValue = mapping.entries().value(i);
                    if (keywordValue instanceof Scalar scalar && key.equals("pattern")) {
                        expression(scalar.text(), scalar.origin(), path.child(key), problems);
                    } else if (keywordValue instanceof Scalar scalar && key.equals("$ref")) {
                        reference(scalar, path.child(key), problems);
                    } else if (keywordValue instanceof Mapping expressions && key.equals("patternProperties")) {
                        for (int j = 0; j < expressions.entries().size(); j++) {
                            expression(
                                    expressions.entries().key(j),
                                    expressions.entries().keyOrigin(j),
                                    path.child(key),
                                    problems);
                        }
                    }
                    look(keywordValue, path.child(key), problems);
                }
            }
        }

        /** Adds the references that lead back to themselves without entering a key or an item. */
        void circles(Value value, KeyPath path, List<Problem> problems) {
            if (value instanceof Sequence sequence) {
                sequence.items().forEach(item -> circles(item, path, problems));
            } else if (value instanceof Mapping mapping) {
                for (String key : mapping.entries().keys()) {
                    Value inner = Objects.requireNonNull(mapping.entries().get(key));
                    if (key.equals("$ref")
                            && inner instanceof Scalar reference
                            && leadsTo(reference.text(), target(reference.text()), new HashSet<>())) {
                        problems.add(problem(
                                        inner.origin(),
                                        path.child(key),
                                        Messages.text("ConfigSchema.circle", reference.text()))
                                .withHint(Messages.text("ConfigSchema.circleHint")));
                    }
                    circles(inner, path.child(key), problems);
                }
            }
        }

        private JsonNode target(String reference) {
            return reference.matches("#(/.*)?") ? tree.at(reference.substring(1)) : MissingNode.getInstance();
        }

        private boolean leadsTo(String reference, JsonNode schema, Set<String> seen) {
            String next = schema.path("$ref").asText("");
            return next.equals(reference)
                    || !next.isEmpty() && seen.add(next) && leadsTo(reference, target(next), seen)
                    || Stream.concat(
                                    Stream.of("allOf", "anyOf", "oneOf", "dependentSchemas")
                                            .flatMap(key -> schema.path(key).valueStream()),
                                    Stream.of("not", "if", "then", "else").map(schema::path))
                            .filter(JsonNode::isObject)
                            .anyMatch(part -> leadsTo(reference, part, seen));
        }

        private static void expression(String text, Origin place, KeyPath path, List<Problem> problems) {
            try {
                Pattern.compile(text);
            } catch (PatternSyntaxException e) {
                problems.add(problem(
                        place, path, Messages.text("ConfigSchema.notRegularExpression", text, e.getDescription())));
            }
        }

        private void reference(Scalar written, KeyPath path, List<Problem> problems) {
            String text = written.text();
            if (!text.startsWith("#")) {
                problems.add(problem(written.origin(), path, Messages.text("ConfigSchema.externalReference"))
                        .withHint(Messages.text("ConfigSchema.referenceHint")));
            } else if (text.startsWith("#/") && tree.at(text.substring(1)).isMissingNode()) {
                problems.add(problem(written.origin(), path, Messages.text("ConfigSchema.unknownReference", text)));
            }
        }

        private static Problem problem(Origin place, KeyPath path, String message) {
            return Problem.of(ProblemCode.MODULE_CONFIG, place, message).withPath(path);
        }
    }
}
