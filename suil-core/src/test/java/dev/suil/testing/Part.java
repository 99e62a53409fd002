package dev.suil.testing;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One of several parts of the whole suite: {@code -Dsuil.part=3/16}. The name of a test class decides its part. The rows
 * of a {@link SampleSource} are dealt to all parts in turn, starting with that one. The seed changes neither.
 */
public record Part(int number, int count) {

    static final String PROPERTY = "suil.part";

    private static final Pattern FORM = Pattern.compile("([1-9]\\d{0,3})/([1-9]\\d{0,3})");

    /** The part that this run has, or none if it runs a {@link Sample}. */
    public static Optional<Part> ofThisRun() {
        return Optional.ofNullable(System.getProperty(PROPERTY)).map(Part::parse);
    }

    static Part parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches() || Integer.parseInt(form.group(1)) > Integer.parseInt(form.group(2))) {
            throw new IllegalArgumentException("-D" + PROPERTY + " is '" + text
                    + "': write 3/16 for the third of 16 parts, or 1/1 for everything");
        }
        return new Part(Integer.parseInt(form.group(1)), Integer.parseInt(form.group(2)));
    }

    boolean hasClass(String testClass) {
        return hasRow(testClass, 0);
    }

    <T> List<T> rows(String testClass, List<T> all) {
        return IntStream.range(0, all.size())
                .filter(row -> hasRow(testClass, row))
                .mapToObj(all::get)
                .toList();
    }

    private boolean hasRow(String testClass, int row) {
        return Math.floorMod((long) testClass.hashCode() + row, count) == number - 1;
    }
}
