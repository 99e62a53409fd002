package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.command.Commands;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the commands in the text of the documentation, outside the examples that other tests follow. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
final class CommandsInDocumentsTest {

    private static final Pattern INDENTED = Pattern.compile("(?m)^    (suil [^\\[\n][^\n]*?)(?:  [^\n]*)?$");
    private static final Pattern CALL = Pattern.compile("(.*[( ])?suil [a-z-].*");

    /** Values for the placeholders and sample names in sentences, and the node selection that a sentence leaves out. */
    private static final String[][] VALUES = {
        {"NODE", "web-01.example.com"},
        {"PATH", "nginx.port"},
        {"MODULE TEMPLATE", "nginx nginx.conf"},
        {"COMMAND", "apply"},
        {"TYPE", "file"},
        {"schema NAME", "schema module"},
        {"NAME|nginx(?= --copy)", "shop"},
        {"hello", "nginx"},
        {"INVENTORY", "hosts"},
        {"server.key", "password.txt"},
        {"data/\\S+yaml", "data/roles/web.yaml"},
        {"app.password", "nginx.password"},
        {" \\[RUN.*", ""},
        {"(--tests|facts -v)$", "$1 --all"},
        {"apply(?!.*--(confirm|dry-run))", "apply --confirm"}
    };

    private static final Predicate<String> CONNECTS =
            Pattern.compile("--dry-run|--confirm").asPredicate();

    @TempDir
    Path scratch;

    static Stream<String> onHosts() throws IOException {
        return Stream.of(
                        indented(Pages.DOCS.resolve("reference/handlers.md")),
                        indented(Pages.DOCS.resolve("reference/cli.md")),
                        indented(Pages.DOCS.resolve("example/README.md")).filter(CONNECTS))
                .flatMap(lines -> lines)
                .distinct();
    }

    static Stream<String> example() throws IOException {
        return indented(Pages.DOCS.resolve("example/README.md")).filter(CONNECTS.negate());
    }

    static Stream<String> inSentences() throws IOException {
        return Pages.all().stream()
                .flatMap(page -> CodeBlock.inline(Pages.text(page)))
                .filter(CALL.asMatchPredicate())
                // These only name a command. HelpExamplesTest runs every command.
                .filter(line -> !Commands.NAMES.contains(line.substring("suil ".length())))
                .distinct();
    }

    private static Stream<String> indented(Path page) throws IOException {
        return INDENTED.matcher(Pages.text(page)).results().map(match -> match.group(1));
    }

    @ParameterizedTest
    @MethodSource("onHosts")
    void commandWorksOnHosts(String line) throws Exception {
        try (ExampleWorld world = ExampleWorld.in(scratch)) {
            world.prepareFor(line);
            SuilCommand.Result result = world.suil().line(line);
            assertThat(result.exit()).as(result.all()).isEqualTo(line.contains("--detailed-exit-code") ? 4 : 0);
        }
    }

    @ParameterizedTest
    @MethodSource("example")
    void exampleCommandWorks(String line) throws IOException {
        SuilCommand.Result result =
                SuilCommand.in(Pages.DOCS.resolve("example"), scratch).line(line);
        assertThat(result.exit()).as(result.all()).isZero();
    }

    @ParameterizedTest
    @MethodSource("inSentences")
    @Needs(programs = "zsh")
    void inlineCommandWorks(String line) throws Exception {
        ExampleWorld.assumeCanRun(line);
        String script = line;
        for (String[] value : VALUES) {
            script = script.replaceAll(value[0], value[1]);
        }
        if (line.contains("zsh")) {
            script = "zsh -ec 'autoload compinit; compinit -u; " + script + "'";
        }
        try (ExampleWorld world = ExampleWorld.in(scratch)) {
            Files.createDirectories(scratch.resolve("home/.config/fish/completions"));
            if (line.contains("--plan plan.json")) {
                script = "suil apply --all --dry-run --out plan.json && " + script;
            }
            SuilCommand suil = world.suil().with("PASSWORD", "tr0ub4dor");
            if (line.startsWith("suil import ansible")) {
                suil = new SuilCommand(Files.createDirectory(scratch.resolve("new")), suil.env());
                Files.writeString(suil.folder().resolve("hosts"), "[fra]\na\n[ams]\nb\n[web]\na\n[db]\nb\n");
            }
            SuilCommand.Result result = suil.shell(script);
            assertThat(result.exit()).as("%s%n%s", script, result.all()).isZero();
        }
    }
}
