package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.releases.Differences;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Each example in the manual of the last release goes through that release and through this one, without hosts. */
@Tag(Tier.SUBJECT)
@Tag(Subject.RELEASES)
@Needs(programs = {"git", "mvn"})
final class OldManualTest {

    private static final String CASES = "new: {}\napplied: {state: applied}\nother: {os: redhat/9}\n";

    /** What scripts ask the workspace that a page has left. */
    private static final String QUESTIONS = """

            ```console
            $ suil config --all
            (any exit code)
            $ suil nodes --ansible
            (any exit code)
            ```
            """;

    private final BuiltSuil old = BuiltSuil.oldSide();

    @TempDir
    Path scratch;

    /** Compares one input, and returns whether the old release accepts it. */
    private interface Comparison<T> {
        boolean run(T input, SuilCommand workspace, Differences differences) throws IOException;
    }

    @TestFactory
    Stream<DynamicTest> modulesStayValidAndPassTheirGoldenFiles() throws IOException {
        return each(ModuleExample.in(old.checkout()), (example, workspace, differences) -> {
            example.writeTo(workspace.folder());
            write(workspace, "modules/m/tests/main.yaml", CASES);
            differences.compareGoldenFiles(workspace);
            return differences.compare(workspace, workspace, "validate", "--json");
        });
    }

    @TestFactory
    Stream<DynamicTest> copiesOfReadyModulesPassTheirGoldenFiles() throws IOException {
        try (Stream<Path> ready = Files.list(old.checkout().resolve("suil-core/src/main/resources/dev/suil/modules"))) {
            List<String> names = ready.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
            return each(names, (name, workspace, differences) -> {
                ModuleExample.withRole("modules: []").writeTo(workspace.folder());
                assertThat(old.run(workspace, "new-module", name, "--copy", name)
                                .exit())
                        .isZero();
                return differences.compareGoldenFiles(workspace);
            });
        }
    }

    /** A block without a path is tried as the data of a role. */
    @TestFactory
    Stream<DynamicTest> dataOfEachPageStaysValidAndKeepsItsValues() throws IOException {
        List<Path> pages = Pages.all(old.checkout()).stream()
                .filter(page -> Pages.text(page).contains("```yaml"))
                .map(old.checkout()::relativize)
                .toList();
        return each(pages, (page, workspace, differences) -> {
            ModuleExample.withRole("modules: []").writeTo(workspace.folder());
            boolean any = false;
            for (CodeBlock block : CodeBlock.in(Pages.text(old.checkout().resolve(page)))) {
                if (block.isFile()) {
                    write(workspace, block.argument(), edited(workspace, block));
                    any |= compareData(workspace, differences);
                } else if (block.language().equals("yaml")) {
                    SuilCommand alone = workspace();
                    ModuleExample.withRole(block.code()).writeTo(alone.folder());
                    any |= compareData(alone, differences);
                }
            }
            return any;
        });
    }

    @TestFactory
    Stream<DynamicTest> exampleWorkspaceKeepsItsValuesAndTests() {
        return each(List.of(old.checkout().resolve("docs/example")), (example, workspace, differences) -> {
            try (Stream<Path> files = Files.walk(example)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path copy = workspace.folder().resolve(example.relativize(file));
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy);
                }
            }
            return compareData(workspace, differences) && differences.compareGoldenFiles(workspace);
        });
    }

    /** The commands that need no host. */
    @TestFactory
    Stream<DynamicTest> commandsOfEachPageKeepTheirResults() throws IOException {
        List<Path> pages = Pages.all(old.checkout()).stream()
                .filter(page -> new FollowedPage(Pages.text(page)).hasCommands())
                .map(old.checkout()::relativize)
                .toList();
        return each(pages, (page, workspace, differences) -> {
            new ReplayedPage(Pages.text(old.checkout().resolve(page)) + QUESTIONS)
                    .compareWithoutHosts(workspace.folder(), differences);
            return true;
        });
    }

    /** The examples on its pages, and the programs that they link to. */
    @TestFactory
    Stream<DynamicTest> javaCompilesUnchanged() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        Set<Path> programs = new TreeSet<>();
        for (Path page : Pages.all(old.checkout())) {
            Pattern.compile("]\\(([./]*suil-[^)]*/(?:com/example|acme)/\\w+[.]java)")
                    .matcher(Pages.text(page))
                    .results()
                    .forEach(link ->
                            programs.add(page.resolveSibling(link.group(1)).normalize()));
            for (CodeBlock block : CodeBlock.in(Pages.text(page))) {
                if (block.language().equals("java")) {
                    String name = page.getFileName() + ": "
                            + block.code().lines().findFirst().orElseThrow();
                    tests.add(DynamicTest.dynamicTest(name, () -> compile(List.of(source(block.code())))));
                }
            }
        }
        assertThat(tests).hasSizeGreaterThan(12);
        assertThat(programs).hasSizeGreaterThan(8);
        tests.add(DynamicTest.dynamicTest("linked programs", () -> compile(programs)));
        return tests.stream();
    }

    private Path source(String code) throws IOException {
        String whole = code.startsWith("@Test")
                ? """
                import dev.suil.*; import dev.suil.diff.*; import dev.suil.resource.Mode; import java.nio.file.Path;
                import java.util.List; import org.junit.jupiter.api.Test; import static org.junit.jupiter.api.Assertions.*;
                public class Policy { %s }""".formatted(code)
                : code.matches("(?s)(import|package) .*") ? code : JavaInDocumentsTest.asClass(code);
        String name = whole.replaceFirst("(?s).*?\npublic (?:final )?(?:class|record) (\\w+).*", "$1");
        return Files.writeString(Files.createTempDirectory(scratch, "java").resolve(name + ".java"), whole);
    }

    private void compile(Collection<Path> sources) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                Files.createTempDirectory(scratch, "classes").toString()));
        sources.forEach(source -> arguments.add(source.toString()));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments.toArray(String[]::new));
        assertThat(status).as(output.toString(StandardCharsets.UTF_8)).isZero();
    }

    private boolean compareData(SuilCommand workspace, Differences differences) {
        return differences.compare(workspace, workspace, "validate", "--json")
                && differences.compare(workspace, workspace, "config", "--all", "--json");
    }

    /** The last test fails if the old release rejects most inputs, because they would then show nothing. */
    private <T> Stream<DynamicTest> each(List<T> inputs, Comparison<T> comparison) {
        AtomicInteger accepted = new AtomicInteger();
        return Stream.concat(
                inputs.stream()
                        .map(input -> DynamicTest.dynamicTest(input.toString(), () -> {
                            Differences differences = new Differences();
                            accepted.addAndGet(comparison.run(input, workspace(), differences) ? 1 : 0);
                            differences.assertNone(input);
                        })),
                Stream.of(DynamicTest.dynamicTest("most are compared", () -> {
                    System.out.printf("the old release accepts %s of %d inputs%n", accepted, inputs.size());
                    assertThat(2 * accepted.get()).isGreaterThan(inputs.size());
                })));
    }

    private SuilCommand workspace() throws IOException {
        return SuilCommand.in(Files.createTempDirectory(scratch, "workspace"), scratch);
    }

    /** A change to a file that a command of the page has written is left out. */
    private static String edited(SuilCommand workspace, CodeBlock block) throws IOException {
        if (!block.language().equals("diff")) {
            return block.code();
        }
        Path file = workspace.folder().resolve(block.argument());
        return FollowedPage.patched(Files.exists(file) ? Files.readString(file) : "{}\n", block.code());
    }

    private static void write(SuilCommand workspace, String name, String text) throws IOException {
        Path file = workspace.folder().resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
