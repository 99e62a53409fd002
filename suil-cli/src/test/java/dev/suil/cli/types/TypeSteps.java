package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.TypeExamples;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * The test of a resource type on real hosts: a file in {@code nodes/types}.
 *
 * @param steps applied in order
 * @param fields the fields that the steps use
 * @param remains the lines of the first step's state that remain after an undo
 * @param beforeExample a script that prepares a host for the type's example in the reference
 */
public record TypeSteps(List<Step> steps, Set<String> fields, List<String> remains, String beforeExample) {

    static final Path FILES = TypeExamples.FOLDER;

    /**
     * One apply.
     *
     * @param before a script for the host
     * @param resources the text of a {@code module.yaml}; defaults to that of the previous step
     * @param state a script that prints {@code expected} afterwards
     */
    record Step(String before, String resources, String state, String expected) {}

    /** The tests, by type name. */
    static Map<String, TypeSteps> all() {
        Map<String, TypeSteps> all = new TreeMap<>();
        try (Stream<Path> files = Files.list(FILES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = file.getFileName().toString();
                String type = name.substring(0, name.indexOf('.'));
                String text = Files.readString(file);
                if (read(text).containsKey("steps")) {
                    all.put(type, of(type, text));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }

    /** Gives a module the files and templates that the steps use. */
    static void copyFiles(Path module) throws IOException, InterruptedException {
        Process copy = new ProcessBuilder(
                        "cp",
                        "-a",
                        FILES + "/files",
                        FILES + "/templates",
                        Files.createDirectories(module).toString())
                .start();
        assertThat(copy.waitFor()).isZero();
    }

    private static TypeSteps of(String type, String text) {
        Map<String, Node> file = read(text);
        assertThat(Set.of("items", "edits", "host_edits", "steps", "remains", "before_example"))
                .containsAll(file.keySet());
        List<Step> steps = new ArrayList<>();
        String resources = "";
        Set<String> fields = new TreeSet<>();
        for (Node node : ((SequenceNode) Objects.requireNonNull(file.get("steps"))).getValue()) {
            Map<String, Node> step = mapping(node);
            assertThat(Set.of("before", "resources", "state", "expected")).containsAll(step.keySet());
            Node declared = step.get("resources");
            if (declared != null) {
                resources = "resources:\n" + lines(text, declared).indent(2);
                addFields(type, declared, fields);
            }
            steps.add(new Step(scalar(step, "before"), resources, scalar(step, "state"), scalar(step, "expected")));
        }
        return new TypeSteps(steps, fields, scalar(file, "remains").lines().toList(), scalar(file, "before_example"));
    }

    /** The raw text of a block, with tags and quotes preserved. */
    static String lines(String text, Node block) {
        int first = block.getStartMark().orElseThrow().getLine();
        int end = block.getEndMark().orElseThrow().getLine();
        return text.lines().toList().subList(first, end).stream()
                        .filter(line -> !line.startsWith("#"))
                        .collect(Collectors.joining("\n"))
                        .stripIndent()
                + "\n";
    }

    /** Parses a file that contains a mapping. */
    public static Map<String, Node> read(String text) {
        LoadSettings settings = LoadSettings.builder().setUseMarks(true).build();
        return mapping(new Compose(settings).composeString(text).orElseThrow());
    }

    public static Map<String, Node> mapping(Node node) {
        Map<String, Node> mapping = new HashMap<>();
        for (NodeTuple entry : ((MappingNode) node).getValue()) {
            mapping.put(((ScalarNode) entry.getKeyNode()).getValue(), entry.getValueNode());
        }
        return mapping;
    }

    public static String scalar(Map<String, Node> mapping, String key) {
        return mapping.containsKey(key) ? ((ScalarNode) mapping.get(key)).getValue() : "";
    }

    public static List<String> list(Map<String, Node> mapping, String key) {
        return mapping.get(key) instanceof SequenceNode list
                ? list.getValue().stream()
                        .map(item -> ((ScalarNode) item).getValue())
                        .toList()
                : List.of();
    }

    private static void addFields(String type, Node items, Set<String> fields) {
        for (Node item : ((SequenceNode) items).getValue()) {
            Map<String, Node> keys = mapping(item);
            if (keys.containsKey(type)) {
                fields.addAll(keys.keySet());
            } else if (keys.get("resources") instanceof SequenceNode group) {
                addFields(type, group, fields);
            }
        }
    }
}
