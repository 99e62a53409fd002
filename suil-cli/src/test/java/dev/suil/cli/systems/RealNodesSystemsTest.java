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

/** The README's role on each supported system, or on its stand-in, and the ready servers and the laws on the oldest. */
@Tag(Tier.SUBJECT)
@Tag(Subject.SYSTEMS)
@Needs(
        hosts = {"web-01", "web-03@trixie", "web-04@bullseye"},
        packages = {Debs.READY, Debs.PASTS},
        programs = "curl")
final class RealNodesSystemsTest {

    static List<Arguments> systems() {
        return List.of(
                Arguments.of("debian-12", "bookworm", ""),
                Arguments.of("debian-13", "trixie", ""),
                Arguments.of("ubuntu-22.04", "bullseye", "ubuntu"),
                Arguments.of("ubuntu-24.04", "bookworm", "ubuntu"),
                Arguments.of("ubuntu-26.04", "trixie", "ubuntu"),
                Arguments.of("rocky-9", "bookworm", "redhat"),
                Arguments.of("rocky-10", "trixie", "redhat"));
    }

    @ParameterizedTest(name = "{0}")
    @SampleSource("systems")
    void roleOfTheReadmeWorks(String system, String release, String pasts, @TempDir Path scratch) throws IOException {
        assertThat(ReadmeRole.check(scratch, release, pasts))
                .as(system)
                .doesNotContain("unknown, because", "chrony.conf is replaced");
    }

    static List<String> servers() {
        return ReadyRun.SERVERS;
    }

    @ParameterizedTest(name = "{0}")
    @SampleSource("servers")
    void serverWorksOnTheStandInForUbuntu2204(String module, @TempDir Path scratch) throws IOException {
        new ReadyRun(scratch).check(module, List.of("bullseye"), "ubuntu");
    }

    static List<Arguments> cases() throws IOException {
        return LawRun.cases("bullseye");
    }

    @ParameterizedTest(name = "{0} {1}")
    @SampleSource("cases")
    void lawsHold(String name, String release, @TempDir Path scratch) throws IOException {
        new LawRun(scratch).check(name, release);
    }
}
