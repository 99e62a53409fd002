package dev.suil.internal.support.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BundledTest {

    private static final Pattern CALL =
            Pattern.compile("Bundled\\.script\\((?:\\s*(\\w+)\\.class,\\s*\"([\\w.-]+)\"\\))?");
    private static final Pattern NAME = Pattern.compile("\"([\\w-]+\\.sh)\"");

    @Test
    void scriptIsSentWithoutItsHeaderAndExplainedDirectives() {
        assertThat(Bundled.script(BundledTest.class, "sample.sh")).isEqualTo("""
                # A comment.
                show() {
                  printf '%s\\n' $1
                  # shellcheck disable=SC2086
                  echo $2
                }
                """);
    }

    @Test
    void scriptIsReadOnce() {
        String first = Bundled.script(BundledTest.class, "sample.sh");

        assertThat(Bundled.script(BundledTest.class, "sample.sh")).isSameAs(first);
    }

    @Test
    void everyNamedScriptIsInThePackageOfItsClassAndHasAHeader() throws IOException {
        List<Path> named = new ArrayList<>();
        for (Path source : files("java", ".java")) {
            Matcher call = CALL.matcher(Files.readString(source));
            while (call.find()) {
                assertThat(source)
                        .as("Bundled.script takes the calling class and a literal name")
                        .hasFileName(call.group(1) + ".java");
                named.add(beside(source, call.group(2)));
            }
        }

        assertThat(named)
                .isNotEmpty()
                .allSatisfy(
                        script -> assertThat(script).content().containsPattern("\\A(#.*\n)+# shellcheck shell=sh\n"));
    }

    @Test
    void everyScriptIsUsed() throws IOException {
        Set<Path> named = new HashSet<>();
        for (Path source : files("java", ".java")) {
            NAME.matcher(Files.readString(source)).results().forEach(name -> named.add(beside(source, name.group(1))));
        }

        assertThat(scripts()).isNotEmpty().isSubsetOf(named);
    }

    @Test
    void scriptNamesAreUnique() throws IOException {
        assertThat(scripts()).map(Path::getFileName).doesNotHaveDuplicates();
    }

    private static Path beside(Path source, String name) {
        return Path.of(source.toString().replace("/src/main/java/", "/src/main/resources/"))
                .resolveSibling(name);
    }

    /** All scripts, except the files and templates of ready modules. */
    private static List<Path> scripts() throws IOException {
        return files("resources", ".sh").stream()
                .filter(file -> !file.toString().contains("/dev/suil/modules/"))
                .toList();
    }

    private static List<Path> files(String folder, String ending) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String module : List.of("suil-core", "suil-ssh", "suil-cli")) {
            try (Stream<Path> all = Files.walk(Path.of("..", module, "src/main", folder))) {
                all.filter(file -> file.toString().endsWith(ending)).forEach(files::add);
            }
        }
        return files;
    }
}
