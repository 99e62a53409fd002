package dev.suil.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Prints one line about the tests of all modules, from the folder of their {@link OutcomeLists}. */
public final class Totals {

    private Totals() {}

    public static void main(String[] arguments) throws IOException {
        if (Files.isDirectory(Path.of(arguments[0]))) {
            System.out.println(of(Path.of(arguments[0])));
        }
    }

    static String of(Path record) throws IOException {
        int failures = lines(record, "classes").stream()
                .mapToInt(line -> Integer.parseInt(line.substring(line.lastIndexOf('\t') + 1)))
                .sum();
        int skipped = lines(record, "skipped").size()
                + lines(record, "without-corpora").size();
        return "Tests run: " + lines(record, "ran").size() + ", Failures: " + failures + ", Skipped: " + skipped
                + ". They are listed in " + record;
    }

    private static List<String> lines(Path record, String name) throws IOException {
        return Files.exists(record.resolve(name)) ? Files.readAllLines(record.resolve(name)) : List.of();
    }
}
