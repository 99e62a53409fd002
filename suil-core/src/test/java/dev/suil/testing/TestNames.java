package dev.suil.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stops the build if {@code -Dtest} has a name that no module knows. Surefire sees one module at a time, so it cannot
 * tell. Maven runs this source file before it compiles anything, so the file uses only the JDK.
 */
public final class TestNames {

    private TestNames() {}

    /** @param arguments the project's folder, and the value of {@code -Dtest} */
    public static void main(String[] arguments) throws IOException {
        List<String> unknown = unknown(Path.of(arguments[0]), arguments[1]);
        if (!unknown.isEmpty()) {
            System.err.println(
                    "[ERROR] -Dtest: no test is named " + String.join(" or ", unknown) + ". Check the spelling.");
            System.exit(1);
        }
    }

    static List<String> unknown(Path project, String names) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("suil-core", "suil-ssh", "suil-testkit", "suil-cli")) {
            try (Stream<Path> files = Files.walk(project.resolve(module).resolve("src/test/java"))) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        return Stream.of(names.split(","))
                .map(String::strip)
                .filter(name -> !name.startsWith("!") && !name.startsWith("%regex") && !exists(name, sources))
                .toList();
    }

    /** A method can be inherited, so it may be in any file. */
    private static boolean exists(String name, List<Path> sources) {
        String[] parts = name.split("#", 2);
        String simple = parts[0].replaceFirst("\\$.*|\\.(java|class)$", "").replaceFirst(".*[./]", "");
        Pattern type = Pattern.compile(regex(simple.isEmpty() ? "*" : simple) + "\\.java");
        return sources.stream()
                        .anyMatch(file ->
                                type.matcher(file.getFileName().toString()).matches())
                && (parts.length == 1
                        || Stream.of(parts[1].split("\\+"))
                                .map(method ->
                                        Pattern.compile(" " + regex(method.replaceFirst("[(\\[].*", "")) + "\\("))
                                .allMatch(method -> sources.stream()
                                        .anyMatch(file ->
                                                method.matcher(read(file)).find())));
    }

    private static String regex(String glob) {
        return Pattern.quote(glob).replace("*", "\\E\\w*\\Q").replace("?", "\\E\\w\\Q");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
