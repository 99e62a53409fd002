package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.documents.FollowedPage;
import dev.suil.cli.documents.ReplayedPage;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.WatchedHost;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Both sides follow a page of files and commands. After each command, the exit code, the JSON and the host must agree. */
@Tag(Tier.SUBJECT)
@Tag(Subject.RELEASES)
@Needs(
        hosts = {"web-01", "web-02"},
        programs = {"git", "mvn"},
        packages = "busybox curl")
final class RealNodesLastReleasePagesTest {

    private static final String HOST = "web-01.example.com";
    private static final String OTHER = "web-02.example.com";
    private static final Path INPUTS = WatchedHost.FILES.resolve("inputs.md");

    private final RealNodes nodes = RealNodes.of(HOST, OTHER);

    @TempDir
    private Path scratch;

    /** These go on from the tour, and name no other machine than its host. */
    static List<String> oldManual() {
        return List.of(
                "dry-runs",
                "failed-applies",
                "handlers",
                "health-checks",
                "hosts",
                "lock-outs",
                "os-families",
                "pruning",
                "reliability",
                "saved-plans");
    }

    @ParameterizedTest
    @SampleSource(value = "oldManual", few = 2)
    void oldManual(String name) throws IOException {
        Path docs = BuiltSuil.oldSide().checkout().resolve("docs");
        FollowedPage page = FollowedPage.of(docs.resolve("reference/" + name + ".md"));
        compare(
                name,
                FollowedPage.of(docs.resolve("tour.md")).section("The smallest workspace"),
                // The rest of that page is for a host that is locked out.
                name.equals("lock-outs") ? page.opening() : page);
    }

    static List<String> inputs() throws IOException {
        return Files.readAllLines(INPUTS).stream()
                .filter(line -> line.startsWith("## "))
                .map(line -> line.substring("## ".length()))
                .toList();
    }

    @ParameterizedTest
    @SampleSource(value = "inputs", few = Sample.ALL)
    void inputs(String heading) throws IOException {
        FollowedPage page = FollowedPage.of(INPUTS);
        compare(heading, page.opening(), page.section(heading));
    }

    @Test
    void timelineHasWhatHappenedInItsOrder() throws IOException {
        PageHosts hosts = new PageHosts(false);
        hosts.reset();

        hosts.asRoot(
                "touch /srv/a; unit shop; logger -t command build it; systemctl reload shop; systemctl restart cron");

        assertThat(hosts.look().timeline())
                .containsExactly(
                        "write /srv/a",
                        "start shop.service",
                        "command build it",
                        "reload shop.service",
                        "stop cron.service",
                        "start cron.service");
        assertThat(hosts.look().timeline()).isEmpty();
    }

    private void compare(String name, FollowedPage start, FollowedPage rest) throws IOException {
        RealNodes.Host host = nodes.host(HOST);
        String login = "ssh_user: deploy\n  ssh_key: %s\n  ssh_known_hosts_file: %s"
                .formatted(host.identityFile(), host.knownHosts());
        Map<String, String> ours = Map.of(
                "192.0.2.11", host.address(), "192.0.2.12", nodes.host(OTHER).address(), "ssh_user: deploy", login);
        String text = start.text() + "\n" + rest.text();
        Differences differences = new Differences();

        new ReplayedPage(new FollowedPage(text).with(ours).text())
                .compare(scratch.resolve("home"), new PageHosts(text.contains("192.0.2.12")), differences);

        differences.assertNone(name);
    }

    /** Only the first host is watched. */
    private final class PageHosts implements ReplayedPage.Hosts {
        private final String[] names;
        private WatchedHost watched;
        private Set<String> state;

        PageHosts(boolean both) {
            names = both ? new String[] {HOST, OTHER} : new String[] {HOST};
        }

        @Override
        public void reset() throws IOException {
            nodes.reset(names);
            watched = new WatchedHost(nodes, HOST);
            state = WatchedHost.state(nodes, HOST);
        }

        @Override
        public String asRoot(String line) throws IOException {
            return nodes.shell(HOST, Files.readString(WatchedHost.FILES.resolve("functions.sh")) + line);
        }

        @Override
        public ReplayedPage.Seen look() throws IOException {
            Set<String> before = state;
            state = WatchedHost.state(nodes, HOST);
            return new ReplayedPage.Seen(WatchedHost.changes(before, state), watched.timeline());
        }
    }
}
