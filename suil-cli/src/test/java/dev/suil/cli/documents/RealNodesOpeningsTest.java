package dev.suil.cli.documents;

import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the examples that continue the tour, on a real host. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
@Needs(hosts = "web-01")
final class RealNodesOpeningsTest {

    private static final String HOST = "web-01.example.com";
    private static final Path DOCS = Path.of("../docs");

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    Path scratch;

    private Map<String, String> ours;
    private SuilCommand suil;

    @BeforeEach
    void followTheTour() throws IOException {
        nodes.reset(HOST);
        RealNodes.Host host = nodes.host(HOST);
        String login = "ssh_user: deploy\n  ssh_key: %s\n  ssh_known_hosts_file: %s"
                .formatted(host.identityFile(), host.knownHosts());
        ours = Map.of("192.0.2.11", host.address(), "ssh_user: deploy", login);
        suil = SuilCommand.in(Files.createDirectory(scratch.resolve("workspace")), scratch);
        page("tour.md").section("The smallest workspace").follow(suil, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reference/lock-outs.md", "sharding.md"})
    void openingPrintsWhatThePageShows(String page) throws IOException {
        page(page).opening().follow(suil, true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dry-runs.md",
                "failed-applies.md",
                "handlers.md",
                "health-checks.md",
                "hosts.md",
                "os-families.md",
                "pruning.md",
                "reliability.md",
                "saved-plans.md"
            })
    void everyExamplePrintsWhatThePageShows(String page) throws IOException {
        page("reference/" + page).follow(suil, true);
    }

    private FollowedPage page(String name) throws IOException {
        return FollowedPage.of(DOCS.resolve(name)).with(ours);
    }
}
