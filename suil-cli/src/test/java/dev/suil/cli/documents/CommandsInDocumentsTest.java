package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.suil.cli.SuilCommand;
import dev.suil.cli.arguments.Arguments;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.command.Commands;
import dev.suil.cli.command.Options;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the commands in the text of the documentation, outside the examples that other tests follow. */
@Tag("slow")
final class CommandsInDocumentsTest {

    private static final Pattern INDENTED = Pattern.compile("(?m)^    (suil [^\\[\n][^\n]*?)(?:  [^\n]*)?$");
    private static final Pattern INLINE = Pattern.compile("`(?:[^` ,.)\n][^`\n]*[( ])?(suil [a-z][^`\n]*)`");
    private static final Predicate<String> CONNECTS =
            Pattern.compile("--dry-run|--confirm").asPredicate();

    @TempDir
    Path scratch;

    static Stream<String> onHosts() throws IOException {
        return Stream.of(
                        indented(Pages.DOCS.resolve("reference/operations.md")),
                        indented(Pages.DOCS.resolve("reference/cli.md")),
                        indented(Pages.DOCS.resolve("example/README.md")).filter(CONNECTS))
                .flatMap(lines -> lines)
                .distinct();
    }

    static Stream<String> example() throws IOException {
        return indented(Pages.DOCS.resolve("example/README.md")).filter(CONNECTS.negate());
    }

    static Stream<String> named() throws IOException {
        return Pages.all().stream()
                .flatMap(page -> matches(INLINE, Pages.text(page)))
                .map(line -> line.split("[|>]|\\\\\\|")[0].strip())
                .filter(line -> !line.startsWith("suil help"))
                .distinct();
    }

    private static Stream<String> indented(Path page) throws IOException {
        return matches(INDENTED, Pages.text(page));
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }

    @ParameterizedTest
    @MethodSource("onHosts")
    void commandWorksOnHosts(String line) throws Exception {
        try (ExampleWorld world = ExampleWorld.in(scratch)) {
            SuilCommand.Result result = world.suil().line(line);
            assertThat(result.exit()).as(result.all()).isEqualTo(line.contains("--detailed-exit-code") ? 4 : 0);
        }
    }

    @ParameterizedTest
    @MethodSource("example")
    void commandOfTheExampleWorks(String line) throws IOException {
        SuilCommand.Result result =
                SuilCommand.in(Pages.DOCS.resolve("example"), scratch).line(line);
        assertThat(result.exit()).as(result.all()).isZero();
    }

    @ParameterizedTest
    @MethodSource("named")
    void commandThatIsNamedIsOneWithItsOptions(String line) {
        assertValid(line);
    }

    static void assertValid(String line) {
        Matcher words = Pattern.compile("'[^']*'|\\S+").matcher(line);
        List<String> all = words.results().map(word -> word.group()).toList();
        assertThat(Commands.NAMES).contains(all.get(1));
        Definition definition = Commands.named(all.get(1)).orElseThrow().definition();
        List<String> arguments = all.subList(2, all.size());
        if (!arguments.isEmpty()) { // without arguments, the text only mentions the command
            assertThatCode(() -> Arguments.read(definition.with(Options.COMMON), arguments))
                    .doesNotThrowAnyException();
        }
    }
}
