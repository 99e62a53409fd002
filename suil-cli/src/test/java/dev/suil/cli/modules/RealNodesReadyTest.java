package dev.suil.cli.modules;

import dev.suil.cli.testing.Debs;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Applies each built-in module on its own to new hosts running two OS releases, as specified in {@code nodes/ready}.
 * {@code -Dsuil.rows='nginx|redis'} tests only the named modules.
 */
@Tag(Tier.CI)
@Tag(Subject.MODULES)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = Debs.READY)
final class RealNodesReadyTest {

    static Stream<String> modules() throws IOException {
        return ReadyRun.modules();
    }

    @ParameterizedTest
    @SampleSource("modules")
    void moduleWorksAndFollowsDataChangesAndIsUninstalledByPruning(String module, @TempDir Path scratch)
            throws IOException {
        new ReadyRun(scratch).check(module, List.of("bookworm", "trixie"));
    }
}
