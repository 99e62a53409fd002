package dev.suil.cli.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.modules.ReadyRun;
import dev.suil.cli.pasts.LawRun;
import dev.suil.cli.testing.Debs;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;

/** An early warning: Debian testing has the programs of next year's systems. It changes, so this can fail by itself. */
@Tag(Tier.SUBJECT)
@Tag(Subject.TESTING)
@Needs(
        hosts = "web-05@forky",
        packages = {Debs.READY, Debs.PASTS},
        programs = "curl")
final class RealNodesTestingTest {

    static List<Arguments> programs() {
        return List.of(Arguments.of("readme gnu", ""), Arguments.of("readme uutils", "uutils"));
    }

    static List<Arguments> cases() throws IOException {
        return LawRun.cases("forky");
    }

    @ParameterizedTest(name = "{0}")
    @SampleSource("programs")
    void roleOfTheReadmeWorks(String name, String pasts, @TempDir Path scratch) throws IOException {
        assertThat(ReadmeRole.check(scratch, "forky", pasts)).as(name).doesNotContain("unknown, because");
    }

    @ParameterizedTest(name = "{0} {1}")
    @SampleSource("cases")
    void lawsHold(String name, String release, @TempDir Path scratch) throws IOException {
        new LawRun(scratch).check(name, release);
    }

    static List<String> servers() {
        return ReadyRun.SERVERS;
    }

    @ParameterizedTest(name = "{0}")
    @SampleSource("servers")
    void serverWorks(String module, @TempDir Path scratch) throws IOException {
        new ReadyRun(scratch).check(module, List.of("forky"));
    }
}
