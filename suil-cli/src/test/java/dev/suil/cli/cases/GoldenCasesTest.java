package dev.suil.cli.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Sample;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs every case under {@code cases/} with the whole program, in this process. */
final class GoldenCasesTest {

    @TestFactory
    Stream<DynamicTest> everyCasePrintsTheExpectedOutput(@TempDir Path scratch) throws IOException, URISyntaxException {
        return cases(false, scratch);
    }

    @TestFactory
    @Tag(Tier.VERIFY)
    Stream<DynamicTest> everyCaseThatStartsAProcessPrintsTheExpectedOutput(@TempDir Path scratch)
            throws IOException, URISyntaxException {
        return cases(true, scratch);
    }

    private Stream<DynamicTest> cases(boolean withProcess, Path scratch) throws IOException, URISyntaxException {
        Path root = Path.of(Objects.requireNonNull(getClass().getResource("/cases"), "no folder cases")
                .toURI());
        List<Path> files;
        try (Stream<Path> all = Files.walk(root)) {
            files = all.filter(file -> file.toString().endsWith(".txt"))
                    .map(root::relativize)
                    .sorted()
                    .toList();
        }
        Stream.Builder<DynamicTest> tests = Stream.builder();
        for (Path file : Sample.of("cases", files, Sample.ALL)) {
            String name = file.toString().replace(".txt", "");
            Case wanted = Case.read(root.resolve(file));
            if (wanted.startsProcess() == withProcess) {
                tests.add(DynamicTest.dynamicTest(
                        name, root.resolve(file).toUri(), () -> run(wanted, scratch.resolve(name.replace('/', '_')))));
            }
        }
        return tests.build();
    }

    private static void run(Case wanted, Path folder) throws IOException {
        Path workspace = folder.resolve("workspace");
        wanted.lay(workspace);
        SuilCommand.Result result = SuilCommand.in(workspace, folder)
                .with(wanted.env())
                .run(wanted.arguments().toArray(String[]::new));
        assertThat(result.all())
                .as("add the line 'starts a process' to this case")
                .doesNotContain("ProcessImpl", "launch mechanism");
        new CaseResult(result.exit(), result.out(), result.err(), workspace).check(wanted);
    }
}
