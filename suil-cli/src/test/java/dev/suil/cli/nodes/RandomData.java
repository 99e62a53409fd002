package dev.suil.cli.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Data that changes at random: its pieces are added, changed, renamed, moved to another module and removed. */
final class RandomData {

    private static final List<String> NAMES = List.of("alpha", "beta");
    private static final List<String> VALUES = List.of("red", "green");
    private static final List<String> MODULES = List.of("one", "two");

    private record Choice(String name, String value, String module) {

        String in(String text) {
            return text.replace("NAME", name).replace("VALUE", value);
        }
    }

    private final Random random;
    private final Map<String, String> types;
    private final Map<String, String> ready;
    private final Map<String, Choice> chosen = new TreeMap<>();

    /** The pieces are YAML: items of a module, and the settings of ready modules. */
    RandomData(Random random, Map<String, String> types, Map<String, String> ready) {
        this.random = random;
        this.types = new TreeMap<>(types);
        this.ready = new TreeMap<>(ready);
    }

    /** @param share how likely it is that a piece is in the data afterwards */
    void change(double share) {
        List<String> all = new ArrayList<>(types.keySet());
        all.addAll(ready.keySet());
        for (String piece : all) {
            if (random.nextDouble() >= share) {
                chosen.remove(piece);
            } else if (!chosen.containsKey(piece) || random.nextInt(4) > 0) {
                chosen.put(piece, new Choice(any(NAMES), any(VALUES), any(MODULES)));
            }
        }
    }

    private String any(List<String> words) {
        return words.get(random.nextInt(words.size()));
    }

    /** @param last more items at the end of the module {@code two} */
    void write(ExampleSite site, String last) {
        for (String module : MODULES) {
            StringBuilder items = new StringBuilder("- run_handlers: yes\n");
            chosen.forEach((piece, choice) -> {
                if (types.containsKey(piece) && choice.module().equals(module)) {
                    items.append(choice.in(types.get(piece)));
                }
            });
            site.file(
                    "modules/" + module + "/module.yaml", "resources:\n" + items + (module.equals("two") ? last : ""));
        }
        List<String> modules = new ArrayList<>(MODULES);
        StringBuilder settings = new StringBuilder();
        chosen.forEach((piece, choice) -> {
            if (ready.containsKey(piece)) {
                modules.add(piece);
                settings.append(piece + ": " + choice.in(ready.get(piece)) + "\n");
            }
        });
        site.file("data/roles/server.yaml", "modules: " + modules + "\n" + settings);
    }

    @Override
    public String toString() {
        return chosen.toString();
    }
}
