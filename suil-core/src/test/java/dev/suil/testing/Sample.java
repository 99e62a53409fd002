package dev.suil.testing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.params.provider.Arguments;

/**
 * How much of a large table runs: a few rows, or all of them if the run is a {@link Part} of the whole suite.
 * {@code -Dsuil.seed=N} draws other rows and other random input, and {@code -Dsuil.rows=PATTERN} takes the rows whose
 * names contain the pattern.
 */
public final class Sample {

    /** A size that leaves no row out. */
    public static final int ALL = Integer.MAX_VALUE;

    private Sample() {}

    /** The seed for all random input. */
    public static int seed() {
        return Integer.parseInt(System.getProperty("suil.seed", "0"));
    }

    /** One of two values: for a sample, or for the whole suite. */
    public static <T> T size(T few, T all) {
        return isAll() ? all : few;
    }

    public static boolean isAll() {
        return Part.ofThisRun().isPresent();
    }

    /**
     * Draws from rows that run together, and keeps their order. In the whole suite, the part of their class has them all.
     * For rows that can run apart, use {@link SampleSource}.
     *
     * @param table a name, so that tests which share their rows draw different ones
     */
    public static <T> List<T> of(String table, List<T> rows, int few) {
        String pattern = System.getProperty("suil.rows", "");
        List<T> chosen = pattern.isEmpty()
                ? draw(rows, size(few, ALL), new Random(table.hashCode() + 7919L * seed()))
                : matching(rows, Pattern.compile(pattern));
        if (pattern.isEmpty() && chosen.size() < rows.size()) {
            System.out.printf("%s: %d of %d rows (-Dsuil.part=1/1 runs all)%n", table, chosen.size(), rows.size());
        }
        return chosen;
    }

    static <T> List<T> draw(List<T> rows, int count, Random random) {
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, rows.size()).boxed().toList());
        Collections.shuffle(order, random);
        return order.stream().limit(count).sorted().map(rows::get).toList();
    }

    static <T> List<T> matching(List<T> rows, Pattern pattern) {
        List<T> found =
                rows.stream().filter(row -> pattern.matcher(name(row)).find()).toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("-Dsuil.rows=" + pattern
                    + " matches no row. It is a regular expression, such as 'one|other'. The first rows are "
                    + rows.stream().limit(10).map(Sample::name).toList());
        }
        return found;
    }

    private static String name(Object row) {
        if (row instanceof Arguments arguments) {
            return Stream.of(arguments.get()).map(String::valueOf).collect(Collectors.joining(" "));
        }
        return row instanceof DynamicNode test ? test.getDisplayName() : row.toString();
    }
}
