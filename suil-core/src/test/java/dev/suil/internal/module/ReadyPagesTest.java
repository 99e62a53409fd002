package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.data.Entries;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.testing.Expected;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * The pages in {@code docs/reference/ready} and their index match the ready modules. {@code -Dsuil.rewrite}
 * writes them.
 */
final class ReadyPagesTest {

    private static final Path MODULES = Path.of("src/main/resources/dev/suil/modules");
    private static final Path INDEX = Path.of("..", "docs", "reference", "ready-modules.md");
    private static final Path PAGES = INDEX.resolveSibling("ready");
    private static final String HEADER = "| module | what it is |\n| --- | --- |\n";

    @ParameterizedTest
    @MethodSource("dev.suil.internal.module.ReadyModulesTest#modules")
    void pageHasTheKeysAndAllDefaults(String module) throws IOException {
        JsonNode schema = yaml(module, "schema.yaml");
        StringBuilder rows = new StringBuilder();
        addRows("", schema, schema, defaults(module), rows);

        assertPage(
                PAGES.resolve(module + ".md"),
                "# " + module + "\n\n" + description(module) + "\n\nThis is a [ready module](../ready-modules.md)."
                        + required(module) + "\n\n```yaml\n" + read(module, "example.yaml") + "```\n"
                        + (rows.isEmpty()
                                ? ""
                                : "\n## Keys\n\n| key | meaning | default |\n| --- | --- | --- |\n" + rows)
                        + dataFiles(module));
    }

    @Test
    void indexListsEveryModule() throws IOException {
        List<String> modules = ReadyModulesTest.modules().toList();
        StringBuilder table = new StringBuilder(HEADER);
        for (String module : modules) {
            table.append("| " + link("ready/", module) + " | " + description(module) + " |\n");
        }
        String page = Files.readString(INDEX);
        int start = page.indexOf(HEADER);

        assertPage(INDEX, page.substring(0, start) + table + page.substring(page.indexOf("\n\n", start) + 1));
    }

    private static void assertPage(Path page, String text) throws IOException {
        if (Expected.REWRITE) {
            Files.writeString(page, text);
        }
        assertThat(page).as(Expected.HINT).hasContent(text);
    }

    private static String description(String module) throws IOException {
        return yaml(module, "module.yaml").path("description").asText() + ".";
    }

    private static String required(String module) throws IOException {
        if (!Files.exists(MODULES.resolve(module).resolve("requires.yaml"))) {
            return "";
        }
        return yaml(module, "requires.yaml")
                .valueStream()
                .map(other -> link("", other.asText()))
                .collect(Collectors.joining(", ", " It also applies ", "."));
    }

    private static String link(String folder, String module) {
        return "[`" + module + "`](" + folder + module + ".md)";
    }

    /** The module's data as it is written, so that no default is missing. */
    private static String dataFiles(String module) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path file : files(module)) {
            String name = MODULES.resolve(module).relativize(file).toString();
            text.append("\n`" + name + "`:\n\n```yaml\n" + Files.readString(file) + "```\n");
        }
        return text.isEmpty() ? "" : "\n## Defaults\n\nYour data [merges](../data.md#merging) with these.\n" + text;
    }

    private static List<Path> files(String module) throws IOException {
        Path folder = MODULES.resolve(module);
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.startsWith(folder.resolve("data"))
                            && file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }

    /** The table cells for the values in the module's data, by dotted path. */
    private static Map<String, String> defaults(String module) throws IOException {
        Map<String, String> cells = new HashMap<>();
        for (Path file : files(module)) {
            Written data =
                    YamlReader.readLayer(Files.readAllBytes(file), module).root();
            Written own = Objects.requireNonNull(Contents.entries(data)).get(module);
            addCells("", own, file.endsWith("main.yaml"), cells);
        }
        return cells;
    }

    /** @param everywhere whether the values hold for every OS */
    private static void addCells(
            String path, @Nullable Written mapping, boolean everywhere, Map<String, String> cells) {
        Entries<? extends Written> entries = mapping == null ? null : Contents.entries(mapping);
        for (int i = 0; entries != null && i < entries.size(); i++) {
            String cell = everywhere ? shortCell(entries.value(i)) : null;
            cells.put(path + entries.key(i), cell == null ? "[below](#defaults)" : cell);
            addCells(path + entries.key(i) + ".", entries.value(i), everywhere, cells);
        }
    }

    /** Returns null for a value that does not fit into a table. */
    private static @Nullable String shortCell(Written value) {
        Entries<? extends Written> entries = Contents.entries(value);
        String text = null;
        if (value instanceof Scalar scalar) {
            text = scalar.isNull() ? "" : scalar.text();
        } else if (value instanceof Sequence list && areScalars(list.items())) {
            text = list.items().stream().map(item -> ((Scalar) item).text()).collect(Collectors.joining(", "));
        } else if (entries != null && hasOnlyScalars(entries)) {
            text = entries.keys().stream()
                    .map(key -> key + ": " + ((Scalar) Objects.requireNonNull(entries.get(key))).text())
                    .collect(Collectors.joining(", "));
        }
        return text == null || text.length() > 60 ? null : cell(text);
    }

    private static boolean areScalars(Collection<?> values) {
        return values.stream().allMatch(Scalar.class::isInstance);
    }

    private static boolean hasOnlyScalars(Entries<? extends Written> entries) {
        return entries.keys().stream().allMatch(key -> entries.get(key) instanceof Scalar);
    }

    private static String cell(String text) {
        return text.isEmpty() ? "empty" : "`" + text.replace("|", "\\|") + "`";
    }

    private static String cell(JsonNode value) {
        if (value.isMissingNode()) {
            return "";
        }
        return cell(value.isValueNode() ? value.asText() : value.isEmpty() ? "" : value.toString());
    }

    /** Adds a row for each key in a mapping, including nested keys. */
    private static void addRows(
            String path, JsonNode given, JsonNode root, Map<String, String> defaults, StringBuilder rows) {
        JsonNode schema = resolved(given, root);
        schema.path("properties").properties().forEach(property -> {
            String key = path + property.getKey();
            JsonNode value = property.getValue();
            if (value.isBoolean()) {
                return; // a key that is not allowed
            }
            String description = value.path("description").asText();
            assertThat(description).as(key).matches("(?s)[A-Z`0-9].*[.!`]");
            rows.append("| `" + key + "` | "
                    + description.strip().replace("\n", " ").replace("|", "\\|") + " | "
                    + defaults.getOrDefault(key, cell(resolved(value, root).path("default"))) + " |\n");
            addRows(key + ".", value, root, defaults, rows);
        });
        if (schema.path("additionalProperties").isObject()) {
            addRows(path + "NAME.", schema.get("additionalProperties"), root, defaults, rows);
        }
        if (schema.has("items")) {
            addRows(path, schema.get("items"), root, defaults, rows);
        }
    }

    /** The keywords beside a reference apply too. */
    private static JsonNode resolved(JsonNode schema, JsonNode root) {
        if (!schema.has("$ref")) {
            return schema;
        }
        ObjectNode both = root.at(schema.get("$ref").asText().substring(1)).deepCopy();
        return both.setAll((ObjectNode) schema);
    }

    private static JsonNode yaml(String module, String file) throws IOException {
        return new ObjectMapper()
                .valueToTree(new Load(LoadSettings.builder().build()).loadFromString(read(module, file)));
    }

    private static String read(String module, String file) throws IOException {
        return Files.readString(MODULES.resolve(module).resolve(file));
    }
}
