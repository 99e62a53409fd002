package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the documented commands that build, test or measure suil. They cannot run inside of the build, so this checks
 * their syntax, and that the classes, properties, profiles, scripts and options which they name exist.
 */
final class BuildCommandsTest {

    private static final Pattern TOOL = Pattern.compile(
            "(\\w+=\\S+ )?(mvn|bench|pair|lay-out|(bash )?\\.ci/run|\\S*nodes|suil-cli/bin/suil|A/suil|/usr/bin/time|\\./node-seconds)([ ;].*)?");

    /** Whether the block has only such commands. */
    static boolean checks(CodeBlock block) {
        return lines(block).allMatch(TOOL.asMatchPredicate());
    }

    /** The commands, without the remarks after them. */
    private static Stream<String> lines(CodeBlock block) {
        return block.code().replaceAll("\\\\\n *", "").lines().map(line -> line.replaceFirst("  .*", ""));
    }

    @Test
    void commandsAreValidShell() throws Exception {
        assertThat(new ProcessBuilder("sh", "-nc", commands()).start().waitFor())
                .isZero();
    }

    @Test
    void classesExist() throws IOException {
        List<Path> sources = Pages.testSources();

        assertThat(named("([*\\w]+(?:Test|Benchmark)\\b|(?<=dev\\.suil\\.bench\\.)\\w+)"))
                .allMatch(name -> sources.stream()
                        .anyMatch(file -> file.toString().endsWith(("/" + name + ".java").replace("/*", ""))));
    }

    @Test
    void testsReadTheProperties() throws IOException {
        String sources = Pages.testSources().stream().map(Pages::text).collect(Collectors.joining());

        assertThat(named("-D(suil[.\\w]+)")).allMatch(property -> sources.contains('"' + property + '"'));
    }

    @Test
    void profilesExist() throws IOException {
        String poms = Stream.of("../pom.xml", "../suil-core/pom.xml", "pom.xml")
                .map(pom -> Pages.text(Path.of(pom)))
                .collect(Collectors.joining());

        assertThat(named(" -P(\\w+)")).allMatch(profile -> poms.contains("<id>" + profile + "</id>"));
    }

    @Test
    void modulesAndScriptsExist() throws IOException {
        assertThat(named("(?<!/)((?:suil-|\\.ci/|docs/)[\\w/-]+)")).allMatch(path -> Files.exists(Path.of("..", path)));
        assertThat(named("(?m)^(bench|pair) ")).allMatch(tool -> Files.exists(Path.of("../suil-testkit/bench", tool)));
    }

    @Test
    void suilHasTheCommandsAndOptions() throws IOException {
        for (String arguments : named("(?<!-)suil (?:-C \\S+ )?([a-z][^'\n]*)")) {
            CommandsInDocumentsTest.assertValid("suil " + arguments);
        }
    }

    private static List<String> named(String pattern) throws IOException {
        List<String> names = Pattern.compile(pattern)
                .matcher(commands())
                .results()
                .map(name -> name.group(1))
                .toList();
        assertThat(names).isNotEmpty();
        return names;
    }

    private static String commands() throws IOException {
        return Pages.all().stream()
                .flatMap(page -> CodeBlock.in(Pages.text(page)).stream())
                .filter(BuildCommandsTest::checks)
                .flatMap(BuildCommandsTest::lines)
                .collect(Collectors.joining("\n"));
    }
}
