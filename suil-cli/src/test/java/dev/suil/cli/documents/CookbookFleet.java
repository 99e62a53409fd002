package dev.suil.cli.documents;

import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The fleet from {@code docs/cookbook.md} on real hosts, in a new workspace. */
public record CookbookFleet(RealNodes nodes, FollowedPage page, SuilCommand suil) {

    public static final String LB = "lb-01.example.com";
    public static final String ONE = "web-01.example.com";
    public static final String TWO = "web-02.example.com";

    /** Writes the workspace and the ssh settings into {@code home}, and applies the workspace. */
    public static CookbookFleet in(Path home, RealNodes nodes) throws IOException {
        CookbookFleet fleet = unapplied(home, nodes);
        fleet.follow("The example fleet");
        fleet.awaitServers(ONE + " UP", TWO + " UP");
        return fleet;
    }

    /** Only what {@code suil init} writes. */
    public static CookbookFleet withoutNodes(Path home, RealNodes nodes) throws IOException {
        CookbookFleet fleet = unapplied(home, nodes);
        String start = fleet.page.section("The example fleet").text();
        new FollowedPage(start.substring(0, start.indexOf("`data/nodes/"))).follow(fleet.suil, true);
        return fleet;
    }

    private static CookbookFleet unapplied(Path home, RealNodes nodes) throws IOException {
        Path knownHosts = Files.copy(Path.of(nodes.host(LB).knownHosts()), home.resolve("known_hosts"));
        Path config = Files.writeString(
                home.resolve("ssh_config"),
                "UserKnownHostsFile %s\nUser deploy\nIdentityFile %s\n"
                        .formatted(knownHosts, nodes.host(LB).identityFile()));
        Files.writeString(home.resolve(".gitconfig"), "[user]\nname = Bob\nemail = bob@example.com\n");
        String init = "$ suil init\n";
        FollowedPage page = FollowedPage.of(Path.of("../docs/cookbook.md"))
                .with(Map.of(
                        "192.0.2.10", nodes.host(LB).address(),
                        "192.0.2.11", nodes.host(ONE).address(),
                        "192.0.2.12", nodes.host(TWO).address()))
                // ssh ignores HOME when it looks for ~/.ssh/config
                .with(Map.of(
                        init,
                        init + "$ sed -i '/^deployment:/a\\  ssh_config_file: " + config + "' data/common.yaml\n"));
        return new CookbookFleet(nodes, page, SuilCommand.in(Files.createDirectory(home.resolve("workspace")), home));
    }

    /** Returns a copy of the fleet with more words replaced on its page. */
    public CookbookFleet with(Map<String, String> words) {
        return new CookbookFleet(nodes, page.with(words), suil);
    }

    /** Follows a recipe, and returns what its commands printed. */
    public String follow(String heading) throws IOException {
        return page.section(heading).follow(suil, true);
    }

    /** Waits until the running load balancer has exactly these servers, each given as a name and a state. */
    public void awaitServers(String... servers) {
        String list = "echo 'show stat' | socat - /run/haproxy/admin.sock | awk -F, '$2 ~ /example/ {print $2, $18}'";
        RealNodes.await(String.join(", ", servers), () -> nodes.shell(LB, list).equals(String.join("\n", servers)));
    }
}
