package dev.suil.cli.containers;

import dev.suil.cli.testing.Debs;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.Arguments;

/** The same edits with Docker, which needs a host with its own kernel. */
@SampleSource("programs")
@Tag(Subject.EMULATED)
@Needs(
        hosts = "vm-01@trixie vm=plain",
        packages = {Debs.PODMAN, "docker-compose"},
        programs = "curl")
final class RealNodesDockerEditsTest extends RealNodesComposeEditsTest {

    static Stream<Arguments> programs() {
        return Stream.of(Arguments.of("vm-01", "docker-compose"));
    }
}
