package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.moduletest.ModuleTests;
import dev.suil.internal.types.TypePages;
import dev.suil.internal.workspace.ModuleHomes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each resource type's example in {@code docs/reference/types} can be tested as a module, without a host. */
class ResourcesPageTest {

    private static final Pattern EXAMPLE = Pattern.compile("(?ms)^## (\\w+)\n.*?```yaml\n(.*?)```");

    /** These examples need something that an empty host lacks, such as a file to edit. */
    private static final Set<String> MORE = Set.of("file", "line", "replace", "block", "timezone");

    @TempDir
    Path folder;

    static Stream<List<String>> examples() throws IOException {
        return TypePages.sections().stream()
                .flatMap(section -> EXAMPLE.matcher(section.text()).results())
                .map((MatchResult found) -> List.of(found.group(1), found.group(2)));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void hostNeedsNoChangesAfterApply(List<String> example) throws IOException {
        write("data/common.yaml", "");
        write("modules/m/module.yaml", "resources:\n- package: curl\n" + example.get(1));
        write("modules/m/data/main.yaml", "m: {passwords: {app: x, shop: x, backup: x, report: x, monitor: x}}\n");
        for (String file : List.of(
                "files/errors/en/404.html",
                "files/example.asc",
                "files/www.tar.gz",
                "templates/nginx.conf",
                "system.nix")) {
            write("modules/m/" + file, "x");
        }
        write("modules/m/tests/main.yaml", "an applied host:\n  state: applied\n  want: nothing\n");

        assertThat(ModuleTests.run(ModuleHomes.read(folder, folder.resolve("cache")), "m", false))
                .hasSize(1)
                .allSatisfy(
                        result -> assertThat(result.failures().isEmpty()).isNotEqualTo(MORE.contains(example.get(0))));
    }

    private void write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
