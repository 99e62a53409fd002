package dev.suil.cli.containers;

import dev.suil.cli.testing.Debs;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.Arguments;

/** The same applications with Docker, which needs a host with its own kernel. */
@Tag(Subject.EMULATED)
@Needs(
        hosts = "vm-01@trixie vm=plain",
        packages = {Debs.READY, Debs.PODMAN, "docker-compose", "docker-registry"},
        programs = "curl")
final class RealNodesDockerTest extends RealNodesComposeTest {

    static Stream<Arguments> engines() {
        return Stream.of(Arguments.of("vm-01", "docker", "docker-compose"));
    }

    static Stream<Arguments> newestEngines() {
        return engines();
    }
}
