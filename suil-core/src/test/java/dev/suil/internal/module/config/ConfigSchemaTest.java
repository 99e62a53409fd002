package dev.suil.internal.module.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.suil.data.Mapping;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigSchemaTest {

    private static final String SCHEMA = """
            type: object
            additionalProperties: false
            required: [port]
            properties:
              port: {type: integer, maximum: 65535}
              tls: {type: boolean}
              mode: {type: string}
              name: {type: string, pattern: "^[a-z]+$"}
              sites:
                type: array
                items:
                  type: object
                  required: [name]
                  properties:
                    name: {type: string}
                    enabled: {type: [boolean, "null"]}
            """;

    private final Problems problems = new Problems();

    private Optional<ConfigSchema> schema(String yaml) {
        return ConfigSchema.read("m", yaml.getBytes(StandardCharsets.UTF_8), "modules/m/schema.yaml", false, problems);
    }

    @Test
    void schemasOfTheReadyModulesAreValid() throws IOException {
        List<Path> files;
        try (Stream<Path> found = Files.walk(Path.of("src/main/resources/dev/suil/modules"))) {
            files = found.filter(file -> file.endsWith(ConfigSchema.FILE)).toList();
        }

        assertThat(files).hasSizeGreaterThan(15);
        for (Path file : files) {
            assertThat(schema(Files.readString(file)))
                    .as(file + problems.list().toString())
                    .isPresent();
        }
    }

    private List<Problem> problems(String configuration) {
        return problems(SCHEMA, configuration);
    }

    private List<Problem> problems(String schema, String configuration) {
        byte[] bytes = configuration.getBytes(StandardCharsets.UTF_8);
        Mapping mapping = (Mapping) Objects.requireNonNull(
                YamlReader.readLayer(bytes, "data/roles/web.yaml").root());
        return schema(schema).orElseThrow().problems(mapping);
    }

    @Test
    void validConfigurationHasNoProblems() {
        assertThat(problems("port: 80\ntls: yes\nmode: 0644\nname: abc\nsites: [{name: a, enabled: Off}, {name: b}]"))
                .isEmpty();
        assertThat(problems("port: 80\ntls: true\nsites: []")).isEmpty();
    }

    @Test
    void everyViolationIsReportedAtItsLocationInTheData() {
        assertThat(problems("""
                        prot: 80
                        tls: maybe
                        name: ABC
                        sites:
                          - name: a
                            enabled: 1
                          - {}
                          - text
                        """))
                .extracting(p -> String.valueOf(p.place()), p -> String.valueOf(p.path()), Problem::message)
                .containsExactlyInAnyOrder(
                        tuple("data/roles/web.yaml:1:1", "m.prot", "unknown key 'prot'"),
                        tuple("data/roles/web.yaml:1:1", "m", "'port' is missing"),
                        tuple("data/roles/web.yaml:2:6", "m.tls", "must be yes or no, not a string"),
                        tuple("data/roles/web.yaml:3:7", "m.name", "must match ^[a-z]+$"),
                        tuple(
                                "data/roles/web.yaml:6:14",
                                "m.sites.enabled",
                                "must be yes or no or empty, not a number"),
                        tuple("data/roles/web.yaml:7:5", "m.sites", "'name' is missing"),
                        tuple("data/roles/web.yaml:8:5", "m.sites", "must be a mapping, not a string"));
    }

    @Test
    void missingKeyIsDescribed() {
        for (String required : List.of("required: [keys]", "if: {}\nthen: {required: [keys]}")) {
            assertThat(problems("properties: {keys: {description: The public keys.}}\n" + required, "a: 1"))
                    .extracting(Problem::hint)
                    .containsExactly("add 'keys': The public keys.");
        }
    }

    @Test
    void typoIsReportedWithTheKnownNames() {
        assertThat(problems("port: 80\nnmae: a")).extracting(Problem::hint).containsExactly("did you mean 'name'?");
        assertThat(problems(
                        "$defs: {size: {enum: [small, large]}}\nproperties: {size: {$ref: '#/$defs/size'}}",
                        "size: lagre"))
                .extracting(Problem::message, Problem::hint)
                .containsExactly(tuple("must be one of small, large", "did you mean 'large'?"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {oneOf: [{type: string}, {type: integer}]}                            | [a]             | must be a string or a whole number, not a list
            {oneOf: [{type: string}, {type: array, items: {type: string}}]}       | [a, {}]         | must be a string, not a mapping
            {anyOf: [{type: string, minLength: 2}, {type: integer}]}              | a               | must be at least 2 characters long
            {anyOf: [{required: [a]}, {required: [b]}]}                           | {c: 1}          | 'a' is missing, or 'b' is missing
            {oneOf: [{type: integer}, {minimum: 1}]}                              | 5               | must match one alternative of the schema, but matches 2
            {items: {anyOf: [{type: string}, {type: integer}]}}                   | [a, [], 5]      | must be a string or a whole number, not a list
            {type: integer, minimum: 1}                                           | 0               | must be at least 1
            {exclusiveMaximum: 1.50}                                              | 2               | must be less than 1.50
            {type: array, uniqueItems: true}                                      | [a, a]          | must not have duplicate items
            {dependentRequired: {a: [b]}}                                         | {a: 1}          | 'b' is missing, but 'a' needs it
            {not: {type: string}}                                                 | a               | must not match {"type":"string"}
            {not: {required: [a, b]}}                                             | {a: 1, b: 2}    | must not have 'a' and 'b' together
            """)
    void aViolationIsReportedInPlainWords(String schema, String value, String message) {
        assertThat(problems("properties: {x: " + schema + "}", "x: " + value))
                .extracting(Problem::message)
                .containsExactly(message);
    }

    @Test
    void secretIsValidatedAsAnOpaqueString() {
        String payload = SecretSyntax.BRACKETS.write(Age.encrypt(
                "x".getBytes(StandardCharsets.UTF_8),
                Recipients.parse(Age.newKey().recipient())));

        assertThat(problems("port: 80\nname: " + payload)).isEmpty();
        assertThat(problems("port: " + payload))
                .extracting(Problem::message)
                .containsExactly("must be a whole number, not a secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "type: strng",
                "properties: [a]",
                "properties: {a: {type: text}}",
                "required: name",
                "[a]",
                "properties: {a: {pattern: '['}}",
                "$ref: https://example.com/schema.json",
                "$ref: file:///etc/passwd",
                "$ref: '#/nowhere'",
                "!foo a"
            })
    void invalidSchemaIsReportedAsASchemaProblem(String yaml) {
        assertThat(schema(yaml)).isEmpty();
        assertThat(problems.list())
                .isNotEmpty()
                .allSatisfy(problem -> assertThat(
                                Objects.requireNonNull(problem.place()).file())
                        .isEqualTo("modules/m/schema.yaml"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            type: intger          | 13 | must be one of array, boolean, integer, null, number, object, string
            type: [strng]         | 14 | must be one of array, boolean, integer, null, number, object, string
            pattern: '(['         | 16 | '([' is not a regular expression: Unclosed character class
            $ref: '#/$defs/nope'  | 13 | there is no '#/$defs/nope' in this file
            $ref: other.yaml      | 13 | a schema can only refer to its own file
            """)
    void anErrorInASchemaIsReportedAtItsLocation(String flaw, int column, String message) {
        schema("type: object\nproperties:\n  x: {" + flaw + "}\n");

        assertThat(problems.list())
                .extracting(Problem::code, p -> String.valueOf(p.place()), Problem::message)
                .containsExactly(tuple(ProblemCode.MODULE_CONFIG, "modules/m/schema.yaml:3:" + column, message));
    }

    @Test
    void stringOfAnOverrideCountsAsANumber() {
        byte[] text = "properties: {port: {type: integer, maximum: 99}, name: {type: string}}"
                .getBytes(StandardCharsets.UTF_8);
        ConfigSchema schema = ConfigSchema.read("m", text, "schema.yaml", false, new Problems())
                .orElseThrow();
        BiFunction<String, String, List<Problem>> problems = (yaml, source) ->
                schema.problems((Mapping) YamlReader.readValue(yaml, source).root());

        assertThat(problems.apply("{port: '77', name: '1'}", "--set m")).isEmpty();
        assertThat(problems.apply("{port: '100'}", "--set m"))
                .singleElement()
                .asString()
                .contains("99");
        assertThat(problems.apply("{port: '77'}", "data/m.yaml")).hasSize(1);
    }
}
