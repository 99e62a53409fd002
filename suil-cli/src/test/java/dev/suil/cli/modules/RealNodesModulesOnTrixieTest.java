package dev.suil.cli.modules;

import dev.suil.cli.testing.Debs;
import dev.suil.testing.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** The same modules on Debian 13. */
@Needs(
        hosts = {"web-01@trixie", "web-02@trixie", "web-03@trixie"},
        packages = Debs.ROLES)
final class RealNodesModulesOnTrixieTest extends RealNodesModulesTest {
    RealNodesModulesOnTrixieTest(@TempDir Path scratch) {
        super(scratch);
    }
}
