package dev.suil.cli.releases;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** Two lists of names, from the old side and from the new one. */
record Sequences(List<String> before, List<String> now) {

    /** A name that comes again gets its number, so that one more restart is a difference. */
    static List<String> numbered(List<String> names) {
        Map<String, Integer> counts = new HashMap<>();
        List<String> numbered = new ArrayList<>();
        for (String name : names) {
            int count = counts.merge(name, 1, Integer::sum);
            numbered.add(count == 1 ? name : name + " #" + count);
        }
        return numbered;
    }

    List<String> lost() {
        return before.stream().filter(name -> !now.contains(name)).toList();
    }

    List<String> gained() {
        return now.stream().filter(name -> !before.contains(name)).toList();
    }

    /** Each pair that has changed places, in its new order. */
    List<String> swapped(BiPredicate<String, String> matters) {
        List<String> shared = now.stream().filter(before::contains).toList();
        int[] places = shared.stream().mapToInt(before::indexOf).toArray();
        List<String> pairs = new ArrayList<>();
        for (int first = 0; first < places.length; first++) {
            for (int second = first + 1; second < places.length; second++) {
                if (places[first] > places[second] && matters.test(shared.get(first), shared.get(second))) {
                    pairs.add("'%s' before '%s'".formatted(shared.get(first), shared.get(second)));
                }
            }
        }
        return pairs;
    }
}
