package dev.suil.internal.validate.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.validate.mistakes.ShopWorkspace.Outcome;
import dev.suil.testing.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One slip in any name of a correct workspace gives each node a refusal that names the place, or the same plan. */
final class OneSlipLawTest {

    /** The names of files, keys, labels, roles and modules. The other words of the workspace are values. */
    private static final Pattern NAMES =
            Pattern.compile("(?<![\\w-])(?<!etc/|etc/shop.|name: |content: )(?:company|domain|debian"
                    + "|shop|store|relay|archive|tuning|runtime|bind|peers|mirrors|address|packages|limits|files|memory|tls"
                    + "|certificate|sites|hidden|upstream|workers|database|frontend|mail|production|stages?|groups|backup|ring"
                    + "|canary|tier|gold|zone|north|roles?|nodes|modules?|labels|deployment|ssh_user|ssh_port|lookups|hierarchy"
                    + "|phases|requires|common|yaml|(?<=/)data)(?![\\w-])");

    @TempDir
    Path folder;

    /** A name in the text of a file, or in a path if {@code inPath}. */
    private record Place(String file, boolean inPath, int start, String name) {}

    @Test
    void slipIsRefusedOrChangesNothing() throws IOException {
        ShopWorkspace correct = new ShopWorkspace();
        OpenWorkspace opened = correct.open(folder);
        Map<String, String> plans = new HashMap<>();
        ShopWorkspace.NODES.forEach(node ->
                plans.put(node, ShopWorkspace.apply(opened, Run.node(node)).plan()));
        assertThat(plans.values()).doesNotContain("");
        List<Place> places = places(correct);
        Random random = new Random(Sample.seed());
        Map<Place, String> silent = new LinkedHashMap<>();

        for (int i = 0; i < Sample.size(150, 10 * places.size()); i++) {
            Place place = places.get(Sample.isAll() ? i % places.size() : random.nextInt(places.size()));
            String slip = slip(place.name(), random);
            ShopWorkspace shop = new ShopWorkspace();
            String file = make(shop, place, slip);
            outcomes(shop).forEach((node, outcome) -> {
                String errors = outcome.errors().toString();
                boolean named = errors.contains(file) || errors.contains(slip) || errors.contains(place.name());
                if (outcome.errors().isEmpty() ? !outcome.plan().equals(plans.get(node)) : !named) {
                    silent.putIfAbsent(place, "'" + slip + "' on " + node + ": " + errors);
                }
            });
        }

        assertThat(silent).isEmpty();
    }

    private Map<String, Outcome> outcomes(ShopWorkspace shop) throws IOException {
        try {
            OpenWorkspace opened = shop.open(folder);
            return ShopWorkspace.NODES.stream()
                    .collect(Collectors.toMap(node -> node, node -> ShopWorkspace.apply(opened, Run.node(node))));
        } catch (SuilException e) {
            return Map.of("any", new Outcome(e.problems(), List.of(), ""));
        }
    }

    private static List<Place> places(ShopWorkspace shop) {
        List<Place> places = new ArrayList<>();
        shop.files.forEach((file, text) -> {
            NAMES.matcher(file)
                    .results()
                    .filter(name -> name.start() > 0)
                    .forEach(name -> places.add(new Place(file, true, name.start(), name.group())));
            NAMES.matcher(text)
                    .results()
                    .forEach(name -> places.add(new Place(file, false, name.start(), name.group())));
        });
        return places;
    }

    /** Swaps, drops, adds or replaces a letter, or changes the case, until that is what suil calls a slip. */
    private static String slip(String name, Random random) {
        while (true) {
            StringBuilder slip = new StringBuilder(name);
            int at = random.nextInt(name.length());
            char letter = (char) ('a' + random.nextInt(26));
            switch (random.nextInt(5)) {
                case 0 -> slip.deleteCharAt(at).insert(Math.min(at + 1, slip.length()), name.charAt(at));
                case 1 -> slip.deleteCharAt(at);
                case 2 -> slip.insert(at, letter);
                case 3 -> slip.setCharAt(at, letter);
                default -> slip.setCharAt(at, Character.toUpperCase(name.charAt(at)));
            }

            if (NameTypos.isSlip(slip.toString(), name)) {
                return slip.toString();
            }
        }
    }

    /** Returns the file or the folder that has the slip. */
    private static String make(ShopWorkspace shop, Place place, String slip) {
        String text = place.inPath() ? place.file() : shop.files.get(place.file());
        int end = place.start() + place.name().length();
        if (!place.inPath()) {
            shop.files.put(place.file(), text.substring(0, place.start()) + slip + text.substring(end));
            return place.file();
        }
        int rest = text.indexOf('/', end) < 0 ? text.length() : text.indexOf('/', end);
        String moved = text.substring(0, place.start()) + slip + text.substring(end, rest);
        shop.move(text.substring(0, rest), moved);
        return moved;
    }
}
