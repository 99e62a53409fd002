package dev.suil.cli.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the output of {@code --json} matches the schemas in {@code docs/schemas/output}. */
@Tag(Tier.VERIFY)
final class OutputSchemasTest {

    private static final Path FOLDER = Path.of("../docs/schemas/output");
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path folder = Path.of("");

    private final Age.NewKey key = Age.newKey();

    @BeforeEach
    void layOut() throws IOException {
        write(
                "data/common.yaml",
                "deployment: {ssh_user: deploy, sudo: no}\nphases: [{name: first, when: {role: db}}, {name: rest}]\n"
                        + "exports: {names: '[.nodes[].name]'}\n");
        write("data/roles/web.yaml", "modules: [web]\nlabels: {env: prod}\nweb:\n  ports: [80]\n  old: 1\n");
        write("data/roles/db.yaml", "modules: [db]\ndb: {port: 5432}\n");
        write(
                "data/nodes/web-01.example.com.yaml",
                "role: web\nweb:\n  ports: !append [8080]\n  old: !delete\n"
                        + "  names: !LOOKUP {field: web.missing, self: exclude}\n  all: [!LOOKUP {field: web.ports}]\n"
                        + "  password: "
                        + SecretSyntax.BRACKETS.write(Age.encrypt(bytes("a b c"), Recipients.parse(key.recipient())))
                        + "\n");
        write("data/nodes/web-02.example.com.yaml", "role: web\nweb: {missing: x}\n");
        write("data/nodes/db-01.example.com.yaml", "role: db\n");
        write(
                "facts/web-02.example.com/suil.yaml",
                "family: debian\nrelease: \"12\"\ndistribution: debian\ncodename: bookworm\narch: x86_64\n");
        write("modules/base/module.yaml", "resources: []\n");
        write("modules/web/requires.yaml", "[base]\n");
        write("modules/db/module.yaml", "resources: []\n");
        write("modules/web/module.yaml", "resources: []\n");
        write("modules/web/tests/main.yaml", "nothing to do:\n  want: nothing\n");
        write("site.yml", "- {hosts: cache, tasks: [{pip: name=a}]}\n");
        write("hosts", "[cache]\ncache-01 url='{{ x }}'\n");
    }

    @ParameterizedTest
    @CsvSource({
        "config, config --all --json",
        "config, config --role web --limit web-0* --set web.x=1 --json",
        "config, config --all --origins --json",
        "config, apply --node web-02.example.com --scope workspace --json",
        "values, config --all web.ports --json",
        "nodes, nodes --json",
        "modules, modules --json",
        "ansible, nodes --ansible",
        "explain, explain --role web web --json",
        "explain, explain --role web web --all-layers --json",
        "validate, validate --json",
        "secrets-list, secrets list --json",
        "secrets-check, secrets check --json",
        "test, test --json",
        "install, install --json",
        "autoupdate, autoupdate --json",
        "schemas, schema --json",
        "key, keygen --json",
        "encrypted, encrypt x --json",
        "decrypted, decrypt data/nodes/web-01.example.com.yaml:web.password --json",
        "rekey, rekey --json",
        "rekey, rekey --dry-run --json",
        "written, new-module hello --json",
        "import, import ansible hosts --json",
        "import, import ansible hosts --playbook site.yml --json",
        "runs-list, runs --json"
    })
    void commandOutputMatchesItsSchema(String schema, String line) throws IOException {
        SuilCommand.Result result = suil(line);

        assertThat(result.exit()).as(result.all()).isZero();
        check(schema, result.out());
    }

    @Test
    void initOutputMatchesItsSchema() throws IOException {
        Path empty = Files.createDirectory(folder.resolve("empty"));

        SuilCommand.Result result =
                SuilCommand.in(empty, folder.resolve("home")).run("init", "--json");

        assertThat(result.exit()).as(result.all()).isZero();
        check("written", result.out());
    }

    @ParameterizedTest
    @CsvSource({
        "nodes, nodes --json",
        "config, config --all --json",
        "values, config --all web.ports --json",
        "explain, explain --all web.ports --json"
    })
    void resultsIncludeTheirProblems(String schema, String line) throws IOException {
        write("data/nodes/web-03.example.com.yaml", "role: [");

        SuilCommand.Result result = suil(line);

        assertThat(result.exit()).as(result.all()).isEqualTo(3);
        assertThat(result.out()).contains("web-02.example.com", "yaml.syntax");
        check(schema, result.out());
    }

    @ParameterizedTest
    @CsvSource({
        "3, config --role app --json",
        "2, config --role nowhere --json",
        "2, config --json",
        "2, config --al --json",
        "2, runs show --json",
        "3, apply --role app --confirm --json"
    })
    void failuresAreJsonToo(int exit, String line) throws IOException {
        write("data/roles/app.yaml", "modules: [web]\nweb: {a: !unknown 1}\n");
        write("data/nodes/app-01.example.com.yaml", "role: app\n");

        SuilCommand.Result result = suil(line);

        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        check("problems", result.out());
    }

    @Test
    void runEventsAndRecordsMatchTheirSchemas() throws IOException {
        try (EmbeddedNode node = EmbeddedNode.start()) {
            StringBuilder data = new StringBuilder("role: app\ndeployment:\n  ssh_config_file: /dev/null\n");
            node.deployment().forEach((name, value) -> data.append("  " + name + ": " + value + "\n"));
            write("data/nodes/app-01.example.com.yaml", data + "app: {root: " + node.root() + "}\n");
            write("data/roles/app.yaml", "modules: [nothing, app]\n");
            write("data/modules/nothing.yaml", "nothing: {}\n");
            write(
                    "data/common.yaml",
                    "phases: [{name: main, before: {on: {role: app}, command: 'true'}}]\nexports: {}\n");
            write("modules/app/module.yaml", """
                    resources:
                      - file: "{{ root }}/a"
                        content: "a\\n"
                        notify: tell
                      - {file: "{{ root }}/large", source: large}
                      - risk: the old file is lost
                    handlers:
                      tell: {command: ["true"]}
                    """);
            write("modules/app/files/large", "\0".repeat(2 << 20));

            Set<String> events = new TreeSet<>();
            events(
                    events,
                    "apply --role app --dry-run --json",
                    "facts --role app --json",
                    "apply --role app --confirm --json",
                    "exec --role app --json true",
                    "apply --role app --confirm --json");
            // suil reports resources that are no longer declared.
            write("modules/app/module.yaml", "resources: []\n");
            events(events, "apply --role app --confirm --json");
            // A resource that would fail has its own event.
            write("modules/app/module.yaml", "resources: [{file: '{{ root }}/none/f', content: a}]\n");
            events(ExitCode.FAILED, events, "apply --role app --dry-run --json");
            write("modules/app/module.yaml", "resources: []\n");
            assertThat(events).containsExactlyInAnyOrderElementsOf(known());
            check("history", suil("history --role app --json").out());
            check("handlers", suil("handlers --role app --json").out());
            check("runs-list", suil("runs list --json").out());
            check("runs-show", suil("runs show --json").out());
            write("data/roles/app.yaml", "modules: [app]\n");
            suil("apply --role app --confirm");
            check("runs-diff", suil("runs diff --json").out());
        }
    }

    private void events(Set<String> events, String... lines) throws IOException {
        events(ExitCode.OK, events, lines);
    }

    private void events(int exitCode, Set<String> events, String... lines) throws IOException {
        for (String line : lines) {
            SuilCommand.Result result = suil(line);
            assertThat(result.exit()).as(result.all()).isEqualTo(exitCode);
            for (String event : result.out().lines().toList()) {
                check("event", event);
                events.add(JSON.readTree(event).path("event").asText());
            }
        }
    }

    @Test
    void everySchemaHasATitleAndADescription() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            for (Path file : files.toList()) {
                JsonNode schema = JSON.readTree(file.toFile());
                assertThat(schema.path("title").asText()).as("%s", file).isNotEmpty();
                assertThat(schema.path("description").asText()).as("%s", file).isNotBlank();
            }
        }
    }

    /** The events in the schema. */
    private static Set<String> known() throws IOException {
        Set<String> names = new TreeSet<>();
        JSON.readTree(FOLDER.resolve("event.schema.json").toFile())
                .path("oneOf")
                .forEach(one -> names.add(one.at("/properties/event/const").asText()));
        names.remove("");
        return names;
    }

    private static void check(String name, String json) throws IOException {
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(Files.readString(FOLDER.resolve(name + ".schema.json")), InputFormat.JSON);
        assertThat(schema.validate(json, InputFormat.JSON)).as(json).isEmpty();
    }

    private SuilCommand.Result suil(String line) {
        return SuilCommand.in(folder.resolve("workspace"), folder)
                .with("SUIL_AGE_KEY", key.identity())
                .with("SUIL_AGE_RECIPIENT", key.recipient())
                .run(line.split(" "));
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve("workspace").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
