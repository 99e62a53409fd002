package dev.suil.internal.resolve.model;

import static dev.suil.internal.resolve.model.Tree.Kind.LOOKUP;
import static dev.suil.internal.resolve.model.Tree.Kind.NULL;
import static dev.suil.internal.resolve.model.Tree.Kind.SECRET;
import static dev.suil.internal.resolve.model.Tree.Kind.STRING;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/**
 * The random choices of a generator. jqwik shrinks a case by dropping rolls or setting them to 0, so the first choice
 * should be the simplest.
 */
final class Dice {

    private final byte[] rolls;
    private int used;
    private int lines;

    private Dice(byte[] rolls) {
        this.rolls = rolls;
    }

    static <T> Arbitrary<T> cases(Function<Dice, T> generator) {
        return Arbitraries.fromGenerator(random -> {
            byte[] rolls = new byte[512];
            random.nextBytes(rolls);
            return new Rolled<>(rolls, generator);
        });
    }

    int below(int bound) {
        return used < rolls.length ? Byte.toUnsignedInt(rolls[used++]) % bound : 0;
    }

    boolean oneIn(int times) {
        return below(times) == times - 1;
    }

    String pick(String... choices) {
        return choices[below(choices.length)];
    }

    <T> T pick(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    <T> List<T> several(int least, int most, Supplier<T> item) {
        List<T> items = new ArrayList<>();
        for (int left = least + below(most - least + 1); left > 0; left--) {
            items.add(item.get());
        }
        return items;
    }

    /** Most of the choices, starting at any of them. */
    List<String> mostOf(String... choices) {
        List<String> chosen = new ArrayList<>(List.of(choices));
        Collections.rotate(chosen, below(choices.length));
        chosen.removeIf(choice -> below(4) == 0);
        return chosen;
    }

    Tree single(Tree.Kind kind, String... choices) {
        return Tree.single(kind, pick(choices), ++lines);
    }

    Tree string(String... choices) {
        return single(STRING, choices);
    }

    Tree empty() {
        return single(NULL, "");
    }

    Tree secret() {
        return single(SECRET, "<one>", "<other>");
    }

    Tree list(List<Tree> items) {
        return Tree.list(items, ++lines);
    }

    Tree mapping(List<String> keys, Function<String, Tree> value) {
        Map<String, Tree> entries = new LinkedHashMap<>();
        keys.forEach(key -> entries.put(key, value.apply(key)));
        return Tree.mapping(entries, ++lines);
    }

    Tree lookup(Map<String, String> options) {
        Map<String, Tree> entries = new TreeMap<>();
        int line = ++lines;
        options.forEach((key, text) -> entries.put(key, Tree.single(STRING, text, line)));
        return new Tree(LOOKUP, "", entries, List.of(), line);
    }

    /** A lookup of the field {@code app}, without other keys. */
    Tree lookup() {
        return lookup(Map.of("field", "app"));
    }

    private record Rolled<T>(byte[] rolls, Function<Dice, T> generator) implements Shrinkable<T> {

        @Override
        public T value() {
            return generator.apply(new Dice(rolls));
        }

        @Override
        public Stream<Shrinkable<T>> shrink() {
            return Stream.of(128, 32, 8, 3, 2, 1)
                    .flatMap(count -> IntStream.rangeClosed(0, rolls.length - count)
                            .boxed()
                            .flatMap(from -> Stream.of(replaced(from, count, 0), replaced(from, count, 1))))
                    .filter(smaller -> smaller.distance().compareTo(distance()) < 0);
        }

        private Shrinkable<T> replaced(int from, int count, int zeros) {
            byte[] fewer = new byte[rolls.length - count + zeros];
            System.arraycopy(rolls, 0, fewer, 0, from);
            System.arraycopy(rolls, from + count, fewer, from + zeros, rolls.length - from - count);
            return new Rolled<>(fewer, generator);
        }

        @Override
        public ShrinkingDistance distance() {
            return ShrinkingDistance.of(
                    rolls.length,
                    IntStream.range(0, rolls.length).filter(i -> rolls[i] != 0).count());
        }
    }
}
