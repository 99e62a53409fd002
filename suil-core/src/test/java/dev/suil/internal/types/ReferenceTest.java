package dev.suil.internal.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OsFacts;
import dev.suil.internal.binding.RecordField;
import dev.suil.internal.module.ItemOptions;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.module.yaml.ModuleKeys;
import dev.suil.internal.types.TypePages.TypeSection;
import dev.suil.resource.Description;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.testing.Expected;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The reference matches the resource types, and its examples are valid. */
public class ReferenceTest {

    public static final NodeContext DEBIAN =
            new NodeContext("n", "r", new OsFacts("debian", "12", "debian", "bookworm", null), Map.of());

    /** The first example of a section, and the fields after it. A new section has no fields yet. */
    private static final Pattern OPENING =
            Pattern.compile("(```yaml\n(?s:.*?)```\n)(?:\n(?:\\| field |It takes no fields)(?:.+\n)+)?");

    static Stream<TypeRecord> types() {
        return TypeRecord.installed().stream();
    }

    @ParameterizedTest
    @MethodSource("types")
    void typeSectionHasADescriptionAndFields(TypeRecord type) throws IOException {
        if (Expected.REWRITE) {
            write(type);
        }
        assertThat(section(type)).startsWith(opening(type));
    }

    /** The heading, the description, the section's first example, and the table of fields. */
    private static String opening(TypeRecord type) throws IOException {
        return "## " + type.name() + "\n\n" + type.description() + "\n\n"
                + writtenOpening(type).group(1) + "\n" + table(type.fields());
    }

    private static Matcher writtenOpening(TypeRecord type) throws IOException {
        Matcher opening = OPENING.matcher(section(type));
        assertThat(opening.find()).as("%s has an example", type.name()).isTrue();
        return opening;
    }

    private static void write(TypeRecord type) throws IOException {
        String section = section(type);
        String text = opening(type) + section.substring(writtenOpening(type).end());
        Path page = find(type).page();
        Files.writeString(page, Files.readString(page).replace(section, text));
    }

    @ParameterizedTest
    @MethodSource("types")
    void typeExamplesDeclareResources(TypeRecord type) throws IOException {
        Matcher examples = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL).matcher(section(type));
        int found = 0;
        while (examples.find()) {
            Object items = new Load(LoadSettings.builder().build()).loadFromString(examples.group(1));
            for (Object item : (List<?>) items) {
                assertThat(declare(type, (Map<?, ?>) item)).isNotEmpty();
                found++;
            }
        }
        assertThat(found).isPositive();
    }

    @Test
    void typesAndSectionsMatchOneToOne() throws IOException {
        assertThat(TypePages.sections().stream().map(TypeSection::type))
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(
                        types().map(TypeRecord::name).toList());
    }

    @Test
    void indexListsEveryType() throws IOException {
        Map<String, String> descriptions = types().collect(Collectors.toMap(TypeRecord::name, TypeRecord::description));
        String header = "| page | type | what it is |\n";
        StringBuilder table = new StringBuilder(header + "| --- | --- | --- |\n");
        String subject = "";
        for (TypeSection section : TypePages.sections()) {
            String page = "types/" + section.subject() + ".md";
            String description = descriptions.getOrDefault(section.type(), "");
            table.append("| " + (subject.equals(section.subject()) ? "" : "[" + section.subject() + "](" + page + ")")
                    + " | [`" + section.type() + "`](" + page + "#" + section.type() + ") | "
                    + description.replaceFirst("[.:] .*", ".") + " |\n");
            subject = section.subject();
        }
        String index = Files.readString(TypePages.INDEX);
        int start = index.indexOf(header);
        String text = index.substring(0, start) + table + index.substring(index.indexOf("\n\n", start) + 1);

        if (Expected.REWRITE) {
            Files.writeString(TypePages.INDEX, text);
        }
        assertThat(TypePages.INDEX).hasContent(text);
    }

    @Test
    void indexListsTheKeysOfEveryItem() {
        assertThat(Stream.concat(ModuleKeys.ITEM.stream(), ItemOptions.KEYS.stream()))
                .allSatisfy(key -> assertThat(TypePages.INDEX).content().contains("\n| `" + key + "` | "));
    }

    /** The types that are named by a string, except those that exist only once per host. */
    static Stream<TypeRecord> namedTypes() {
        return types().filter(type -> {
            RecordComponent name = type.type().getRecordComponents()[0];
            Description description = name.getAnnotation(Description.class);
            return name.getType() == String.class && (description == null || !description.single());
        });
    }

    @ParameterizedTest
    @MethodSource("namedTypes")
    void listOfNamesDeclaresOneResourcePerName(TypeRecord type) throws IOException {
        Matcher example = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL).matcher(section(type));
        assertThat(example.find()).isTrue();
        List<?> items = (List<?>) new Load(LoadSettings.builder().build()).loadFromString(example.group(1));
        Map<Object, Object> item = new HashMap<>((Map<?, ?>) items.get(0));
        Object names = Objects.requireNonNull(item.get(type.name()));
        Object name = names instanceof List<?> list ? list.get(0) : names;
        item.put(type.name(), name);
        int one = declare(type, item).size();
        item.put(type.name(), List.of(name, name));
        assertThat(declare(type, item)).hasSize(2 * one);
    }

    private static List<Resource> declare(TypeRecord type, Map<?, ?> item) {
        Map<String, Object> given = new HashMap<>();
        item.forEach((key, value) -> given.put(key.toString(), value));
        ModuleKeys.ITEM.forEach(given::remove);
        List<String> known =
                new ArrayList<>(type.fields().stream().map(RecordField::name).toList());
        known.add(type.name());
        assertThat(known).containsAll(given.keySet());
        Object about = Objects.requireNonNull(given.get(type.name()));
        List<String> names = about instanceof List<?> list
                ? list.stream().map(Object::toString).toList()
                : List.of(about.toString());
        given.remove(type.name());
        return Items.declare(type.name(), names, given, DEBIAN);
    }

    private static TypeSection find(TypeRecord type) throws IOException {
        return TypePages.sections().stream()
                .filter(section -> section.type().equals(type.name()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no page in docs/reference/types has ## " + type.name()));
    }

    private static String section(TypeRecord type) throws IOException {
        return find(type).text();
    }

    /** A link in a description starts at {@code docs/reference}. */
    private static String linked(String description) {
        return description.replace("](", "](../");
    }

    private static String table(List<RecordField> fields) {
        if (fields.isEmpty()) {
            return "It takes no fields of its own.\n";
        }
        StringBuilder table = new StringBuilder("| field | takes | meaning |\n| --- | --- | --- |\n");
        for (RecordField field : fields) {
            table.append("| `" + field.name() + "` | " + takes(field.type()) + " | "
                    + (field.isRequired() ? "Required. " : "") + linked(field.description()) + " |\n");
        }
        return table.toString();
    }

    private static String takes(Class<?> type) {
        if (type == Long.class) {
            return "number";
        }
        return switch (type.getSimpleName()) {
            case "boolean", "Boolean" -> "yes or no";
            case "List" -> "string or list";
            case "Map" -> "mapping or list";
            case "Mode" -> "file mode";
            case "Command" -> "command";
            default -> "string";
        };
    }
}
