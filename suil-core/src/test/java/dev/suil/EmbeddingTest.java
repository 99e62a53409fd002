package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.testing.Tier;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first program in {@code docs/embedding.md} works with only suil-core and its dependencies. */
@Tag(Tier.VERIFY)
class EmbeddingTest {

    private static final Path ROOT = Path.of("..");
    private static final Path CLASSES = Path.of("target", "classes");
    private static final Path CLOSURE = Path.of("target", "closure.txt");

    @TempDir
    Path folder;

    @Test
    void theFirstProgramCompilesAndPrintsAValueWithItsLocation() throws Exception {
        String page = Files.readString(ROOT.resolve("docs/embedding.md"));
        String promised = first(page, "prints:\n\n((?:    [^\n]*\n)+)");

        List<String> printed = run(compiled(page), classPath(".*"));

        assertThat(printed).containsExactly(promised.lines().map(String::strip).toArray(String[]::new));
    }

    @Test
    void resolvingAndBindingNeedTwoJars() throws Exception {
        Path program = compiled(Files.readString(ROOT.resolve("docs/embedding.md")));
        assertThat(run(program, classPath("snakeyaml-engine|jackson-annotations")))
                .isNotEmpty();
    }

    @Test
    void theOpeningExamplePrintsItsCommentsWithTwoJars() throws Exception {
        String example = first(Files.readString(ROOT.resolve("docs/embedding.md")), "```java\n(.*?)```");

        assertThat(example.lines()).hasSizeLessThanOrEqualTo(15);
        assertThat(runAlone(example, ""))
                .isNotEmpty()
                .isEqualTo(example.lines()
                        .filter(line -> line.contains("println"))
                        .map(line -> first(line, " // (.*)"))
                        .toList());
    }

    @Test
    void typesOfTheJdkBindWithTwoJars() throws Exception {
        assertThat(runAlone("""
                record All(Path p, UUID u, LocalDate d, LocalTime t, Instant i, LocalDateTime l, ZoneId z) {}
                Node node = Suil.openLayers(LayerSource.of(Map.of("data/nodes/a.yaml", "role: r", "data/roles/r.yaml",
                        "a: {p: /a, u: 123e4567-e89b-12d3-a456-426614174000, d: 2026-01-02, t: 08:30,"
                        + " i: 2026-01-02 08:30:00 +01:00, l: 2026-01-02T08:30, z: UTC}"))).resolve(Run.all()).nodes().get(0);
                System.out.println(node.get("a", All.class));
                for (Class<?> type : List.of(LocalDate.class, Locale.class)) {
                    try { node.get("a.p", type); } catch (SuilException e) { System.out.println(e.problems().get(0).message()); }
                }
                """, ""))
                .containsExactly(
                        "All[p=/a, u=123e4567-e89b-12d3-a456-426614174000, d=2026-01-02, t=08:30, i=2026-01-02T07:30:00Z,"
                                + " l=2026-01-02T08:30, z=UTC]",
                        "must be a valid LocalDate, such as 2026-01-31",
                        "cannot be bound to Locale without jackson-databind: add that jar, or use a record");
    }

    @Test
    void decryptingAlsoNeedsJagged() throws Exception {
        WorkspaceSecrets.Key key = WorkspaceSecrets.keygen();
        String secret = WorkspaceSecrets.of(folder)
                .withRecipients(List.of(key.recipient()))
                .encrypt(new byte[] {'x'});

        assertThat(runAlone("""
                var opened = Suil.openLayers(LayerSource.of(Map.of("data/nodes/a.yaml", "role: r", "data/roles/r.yaml", "s: %s")));
                System.out.println(opened.reveal(opened.resolve(Run.all()).nodes().get(0).get("s", Secret.class), "%s"));
                """.formatted(secret, key.identity()), "|jagged-.*"))
                .containsExactly("x");
    }

    private List<String> runAlone(String statements, String moreJars) throws Exception {
        return run(compiled("""
                ```java
                import dev.suil.*; import dev.suil.data.*; import java.net.URI; import java.nio.file.Path; import java.time.*;
                import java.util.*; class Versions { public static void main(String[] arguments) {
                %s }}```""".formatted(statements)), classPath("snakeyaml-engine|jackson-annotations" + moreJars));
    }

    private Path compiled(String page) throws IOException {
        String program = first(page, "```java\n(import .*?)```");
        assertThat(program.lines()).as("lines of the program").hasSizeLessThanOrEqualTo(20);
        Path source = Files.writeString(folder.resolve("Versions.java"), program);
        int compiled = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-Xlint:all,-path", "-Werror", "-cp", classPath(".*"), source.toString());
        assertThat(compiled).as("exit code of the compiler").isZero();
        return folder;
    }

    @Test
    void transitiveDependenciesMatchTheList() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/development/dependencies.md"));
        String table = first(page, "## What suil-core brings along\n(.*?)\n## ");
        List<String> listed = Pattern.compile("(?m)^\\| `([^`]+)` \\|")
                .matcher(table)
                .results()
                .map(found -> found.group(1))
                .toList();
        List<String> jars = jars().map(EmbeddingTest::name).toList();
        assertThat(listed)
                .as("docs/development/dependencies.md, 'What suil-core brings along'")
                .containsExactlyInAnyOrderElementsOf(jars);
    }

    /** A class path with suil-core and the dependency jars that match {@code names}. */
    private static String classPath(String names) throws IOException {
        return CLASSES
                + jars().filter(jar -> name(jar).matches(names))
                        .map(jar -> File.pathSeparator + jar)
                        .collect(Collectors.joining());
    }

    private static Stream<String> jars() throws IOException {
        return Arrays.stream(Files.readString(CLOSURE).strip().split(File.pathSeparator));
    }

    private static String name(String jar) {
        return String.valueOf(Path.of(jar).getFileName()).replaceFirst("-\\d[\\w.]*\\.jar$", "");
    }

    private static List<String> run(Path program, String classPath) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java, "-cp", classPath + File.pathSeparator + program, "Versions", "../docs/example")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }

    private static String first(String text, String regex) {
        return Pattern.compile(regex, Pattern.DOTALL)
                .matcher(text)
                .results()
                .map((MatchResult found) -> found.group(1))
                .findFirst()
                .orElseThrow();
    }
}
