package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.HostNetwork;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the documented commands that build, test or measure suil, in a copy of the project. They run only a few tests. */
@Tag(Tier.SUBJECT)
@Tag(Subject.BUILD)
@Needs(
        root = true,
        programs = {"ansible", "gpg", "hiera", "jq", "mvn", "octocatalog-diff", "puppet", "/usr/bin/time"})
final class BuildCommandsTest {

    private static final Pattern COMMAND =
            Pattern.compile("(?s)(\\w+=\\S+ )?(mvn |gpg |\\.ci/run|\\S+/nodes |suil-cli/bin/).*");

    /** The two commands in the README and the linters, which {@code .ci/run} runs, and that script itself. */
    private static final Pattern RUN_BY_CI =
            Pattern.compile("((mvn verify|mvn -Plint|suil-cli/bin/suil( demo)?)( +#.*)?\n?)+|\\.ci/run.*\n?");

    @TempDir
    static Path scratch;

    @BeforeAll
    static void copyProject() throws IOException {
        Files.createDirectories(scratch.resolve("suil"));
        run("""
                tar -C '%s' --exclude=.git --exclude=target -cf - . | tar -xf -
                cp -al ~/.m2/repository ../m2 2>/dev/null || cp -aT ~/.m2/repository ../m2
                rm -rf ../m2/dev/suil
                mkdir -m 700 "$GNUPGHOME"
                gpg --batch --passphrase '' --quick-generate-key release@example.com ed25519
                """.formatted(Path.of("..").toAbsolutePath()));
        Files.write(
                scratch.resolve("suil/.mvn/maven.config"),
                List.of(
                        "-B",
                        "-Dmaven.repo.local=" + scratch.resolve("m2"),
                        "-Dsuil.progress=true",
                        "-Dsuil.fuzz.count=200",
                        "-Dsurefire.includes=**/SampleTest.java,**/ArgumentsTest.java"),
                StandardOpenOption.APPEND);
    }

    @AfterAll
    static void stopAgent() throws IOException {
        run("gpgconf --kill gpg-agent; suil-testkit/nodes/nodes down");
    }

    @TestFactory
    Stream<DynamicTest> commandsWork() throws IOException {
        Stream<DynamicTest> builds = commands()
                .filter(RUN_BY_CI.asMatchPredicate().negate())
                // Cleaning comes first, so that the project is compiled only once.
                .sorted(Comparator.comparing(command -> !command.contains(" clean ")))
                .map(command -> DynamicTest.dynamicTest(command, () -> build(command)));
        return Stream.concat(builds, Stream.of(DynamicTest.dynamicTest("benchmarks", BuildCommandsTest::measure)));
    }

    private static void build(String command) throws IOException {
        String printed = run(command.replace("CORPORA", "'" + System.getProperty("suil.corpora", "") + "'")
                .replace("FILE", "suil-cli/target/*.deb"));

        if (command.matches("(?s).* (test|verify)( .*)?")) {
            assertThat(printed).containsPattern("Tests run: [1-9]");
        }
    }

    /** Runs all benchmarks with few nodes and one repetition. The figures mean nothing at this size. */
    private static void measure() throws IOException {
        String script = CodeBlock.in(Pages.text(Pages.DOCS.resolve("performance.md"))).stream()
                .map(CodeBlock::code)
                .collect(Collectors.joining())
                .replaceAll(" +# .*| -(bm|wi|i|f) \\w+| -p nodes=\\d+", "")
                // The copy has no history, so the rows about releases are left out.
                .replace("bench/table", "bench/table --quick small real mitogen validate first large many")
                .replace("Benchmark", "Benchmark -foe true -bm ss -wi 0 -i 1 -f 1 -p nodes=10")
                .replaceAll("(pair|nix-copy \\S+) \\d+", "$1 1")
                .replaceAll("(Fleet \\w+|nodes up|with-suil) \\d\\d+", "$1 2");

        assertThat(run(script).lines())
                .filteredOn(line -> line.startsWith("A/B wall"))
                .hasSameSizeAs(
                        script.lines().filter(line -> line.startsWith("pair ")).toList());
    }

    static Stream<String> commands() throws IOException {
        return Pages.all().stream()
                .filter(page -> !page.endsWith("performance.md"))
                .map(Pages::text)
                .flatMap(
                        page -> Stream.concat(CodeBlock.in(page).stream().map(CodeBlock::code), CodeBlock.inline(page)))
                .map(String::strip)
                .filter(COMMAND.asMatchPredicate())
                .distinct();
    }

    private static String run(String script) throws IOException {
        Path log = scratch.resolve("log");
        ProcessBuilder bash = new ProcessBuilder(
                        "bash", "-exo", "pipefail", "-c", script.replace("/tmp/suil-nodes", "$SUIL_NODES_STATE"))
                .directory(scratch.resolve("suil").toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        bash.environment().putAll(HostNetwork.own().environment());
        bash.environment().put("GNUPGHOME", scratch.resolve("gnupg").toString());
        int exit = bash.start().onExit().join().exitValue();
        String printed = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        assertThat(exit)
                .as("%s%n%s", script, printed.substring(Math.max(0, printed.length() - 6000)))
                .isZero();
        return printed;
    }
}
