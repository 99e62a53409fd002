package dev.suil.cli.nodes;

import dev.suil.cli.SuilCommand;
import dev.suil.cli.documents.FollowedPage;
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

/** Follows the opening examples that continue the tour, on a real host. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
@Needs(hosts = "web-01")
final class RealNodesOpeningsTest {

    private static final String HOST = "web-01.example.com";
    private static final Path DOCS = Path.of("../docs");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "reference/operations.md",
                "reference/os-families.md",
                "reference/pruning.md",
                "reference/reliability.md",
                "security.md",
                "sharding.md"
            })
    void openingPrintsWhatThePageShows(String page, @TempDir Path scratch) throws Exception {
        RealNodes nodes = RealNodes.of(HOST);
        nodes.reset(HOST);
        RealNodes.Host host = nodes.host(HOST);
        String login = "ssh_user: deploy\n  ssh_key: %s\n  ssh_known_hosts_file: %s"
                .formatted(host.identityFile(), host.knownHosts());
        Map<String, String> ours = Map.of("192.0.2.11", host.address(), "ssh_user: deploy", login);
        SuilCommand suil = SuilCommand.in(Files.createDirectory(scratch.resolve("workspace")), scratch);
        FollowedPage.of(DOCS.resolve("tour.md"))
                .section("The smallest workspace")
                .with(ours)
                .follow(suil, true);

        FollowedPage.of(DOCS.resolve(page)).opening().with(ours).follow(suil, true);
    }
}
