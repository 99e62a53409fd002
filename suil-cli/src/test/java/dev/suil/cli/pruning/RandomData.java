package dev.suil.cli.pruning;

import dev.suil.cli.testing.ExampleSite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Data that changes at random: its pieces are added, changed, renamed, moved to another module and removed. */
public final class RandomData {

    public static final Path FILES = Path.of("src/test/resources/nodes/pruning");
    public static final int STEPS = 4;

    private static final int READY_MODULES = 4;
    private static final List<String> NAMES = List.of("alpha", "beta");
    private static final List<String> VALUES = List.of("red", "green");
    private static final List<String> MODULES = List.of("one", "two");

    private record Choice(String name, String value, String module) {

        String in(String text) {
            return text.replace("NAME", name)
                    .replace("VALUE", value)
                    .replaceAll("<([^<|\n]*)[|]([^>\n]*)>", "$" + (VALUES.indexOf(value) + 1));
        }

        @Override
        public String toString() {
            return name + " " + value + " " + module;
        }
    }

    private final Random random;
    private final String key;
    private final Map<String, String> types;
    private final Map<String, String> ready = new LinkedHashMap<>();
    private final Map<String, Choice> items = new TreeMap<>();
    private final Map<String, Choice> modules = new TreeMap<>();

    /** The step in which each ready module leaves the data. */
    private final Map<String, Integer> leaves = new TreeMap<>();

    /**
     * Seed 0 has no ready modules. The other seeds take turns, so five in a row have all of them.
     *
     * @param key a public SSH key
     */
    public RandomData(int seed, Random random, String key) throws IOException {
        this.random = random;
        this.key = key;
        this.types = pieces("types");
        if (seed > 0) {
            types.putAll(turn(pieces("rare"), seed, 1));
            ready.putAll(turn(pieces("ready"), seed, READY_MODULES));
            ready.keySet().forEach(name -> leaves.put(name, 1 + random.nextInt(STEPS - 1)));
        }
    }

    /** The pieces of a section. They are YAML: items of a module, or the settings of a ready module. */
    static Map<String, String> pieces(String section) throws IOException {
        Object all =
                new Load(LoadSettings.builder().build()).loadFromString(Files.readString(FILES.resolve("pieces.yaml")));
        Map<String, String> pieces = new LinkedHashMap<>();
        if (all instanceof Map<?, ?> sections && sections.get(section) instanceof Map<?, ?> named) {
            named.forEach((name, text) -> pieces.put(String.valueOf(name), String.valueOf(text)));
        }
        return pieces;
    }

    private static Map<String, String> turn(Map<String, String> pieces, int seed, int count) {
        List<String> names = new ArrayList<>(pieces.keySet());
        Collections.rotate(names, -count * (seed - 1));
        pieces.keySet().retainAll(names.subList(0, count));
        return pieces;
    }

    List<String> readyModules() {
        return List.copyOf(ready.keySet());
    }

    /** Each ready module is there at first, leaves, and may come back. */
    public void change(int step) {
        types.keySet().forEach(piece -> change(items, piece, step == 0 ? 0.9 : 0.6));
        leaves.forEach((piece, last) -> change(modules, piece, step < last ? 1 : step == last ? 0 : 0.5));
    }

    /** Changes a few items, as a user does after a run that went wrong. */
    void correct() {
        types.keySet().stream().filter(piece -> random.nextInt(3) == 0).forEach(piece -> change(items, piece, 0.5));
    }

    /** @param share how likely it is that the piece is in the data afterwards */
    private void change(Map<String, Choice> chosen, String piece, double share) {
        if (random.nextDouble() >= share) {
            chosen.remove(piece);
        } else if (!chosen.containsKey(piece) || random.nextInt(4) > 0) {
            chosen.put(piece, new Choice(any(NAMES), any(VALUES), any(MODULES)));
        }
    }

    private String any(List<String> words) {
        return words.get(random.nextInt(words.size()));
    }

    /** @param more modules that get a random place among the others */
    public void write(ExampleSite site, String... more) {
        for (String module : MODULES) {
            StringBuilder text = new StringBuilder("resources:\n- run_handlers: yes\n");
            items.forEach((piece, choice) -> {
                if (choice.module().equals(module)) {
                    text.append(choice.in(types.getOrDefault(piece, "")));
                }
            });
            site.file("modules/" + module + "/module.yaml", text.toString().replace("KEY", key));
        }
        List<String> names = new ArrayList<>(MODULES);
        names.addAll(modules.keySet());
        for (String module : more) {
            names.add(1 + random.nextInt(names.size()), module);
        }
        StringBuilder role = new StringBuilder("modules: " + names + "\n");
        modules.forEach((piece, choice) -> role.append(piece + ":\n")
                .append(choice.in(ready.getOrDefault(piece, "")).indent(2)));
        site.file("data/roles/server.yaml", role.toString().replace("KEY", key));
    }

    @Override
    public String toString() {
        return items + " " + modules;
    }
}
