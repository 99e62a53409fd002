package dev.suil.cli.documents;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Host;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the tutorial and the tour on real hosts. */
@Tag(Tier.CI)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"web-01", "web-02", "web-03@trixie"},
        packages = Debs.READY)
final class RealNodesTutorialTest {

    @ParameterizedTest
    @ValueSource(strings = {"../docs/tour.md", "../docs/tutorial.md"})
    void everyStepDoesWhatThePageSays(String file, @TempDir Path scratch) throws Exception {
        String[] names = {"web-01.example.com", "web-02.example.com", "web-03.example.com"};
        RealNodes nodes = RealNodes.of(names);
        nodes.reset(names);
        Host first = nodes.host(names[0]);
        String login = "  ssh_user: deploy\n  ssh_key: %s\n  ssh_known_hosts_file: %s\n"
                .formatted(first.identityFile(), first.knownHosts());
        FollowedPage page = FollowedPage.of(Path.of(file))
                .with(Map.of(
                        "192.0.2.11", first.address(),
                        "192.0.2.12", nodes.host(names[1]).address(),
                        "192.0.2.21", nodes.host(names[2]).address(),
                        "\n  ssh_user: deploy\n", "\n" + login,
                        "\n+  ssh_user: deploy\n", "\n" + login.replaceAll("(?m)^ ", "+ ")));

        page.follow(SuilCommand.in(Files.createDirectory(scratch.resolve("workspace")), scratch), true);
    }
}
