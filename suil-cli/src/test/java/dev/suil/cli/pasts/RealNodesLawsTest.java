package dev.suil.cli.pasts;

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

/** Gives each {@link LawCase} a {@link LawRun}. The rows have names such as {@code sshd-socket trixie}. */
@Tag(Tier.CI)
@Tag(Subject.PASTS)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = {Debs.READY, Debs.PASTS, Debs.PODMAN},
        programs = "curl")
final class RealNodesLawsTest {

    static List<Arguments> cases() throws IOException {
        return LawRun.cases("bookworm", "trixie");
    }

    @ParameterizedTest(name = "{0} {1}")
    @SampleSource("cases")
    void lawsHold(String name, String release, @TempDir Path scratch) throws IOException {
        new LawRun(scratch).check(name, release);
    }
}
