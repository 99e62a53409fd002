package dev.suil.internal.types.lines;

import java.util.function.Predicate;

/**
 * A test for lines that lets {@link TextLines} skip most of a long file.
 *
 * @param part what every wanted line contains, with one character per byte
 */
public record LineSearch(String part, Predicate<String> wanted) implements Predicate<String> {

    public static LineSearch equalTo(String line) {
        return new LineSearch(line, line::equals);
    }

    public static LineSearch containing(String part) {
        return new LineSearch(part, line -> true);
    }

    @Override
    public boolean test(String line) {
        return line.contains(part) && wanted.test(line);
    }
}
