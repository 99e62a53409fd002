package dev.suil.cli.documents;

import static dev.suil.cli.documents.CookbookFleet.LB;
import static dev.suil.cli.documents.CookbookFleet.ONE;
import static dev.suil.cli.documents.CookbookFleet.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Releases an application on two hosts behind haproxy, while a client keeps asking. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"lb-01", "web-01", "web-02"},
        programs = "curl")
final class RealNodesAppFleetTest {

    private static final Path FILES = Path.of("src/test/resources/nodes/release");

    private final RealNodes nodes = RealNodes.of(LB, ONE, TWO);

    @TempDir
    private Path scratch;

    @SuppressWarnings("NullAway.Init") // the test sets it first
    private ExampleSite site;

    @Test
    void releaseMigratesOnceAndABrokenOneReachesNoVisitor() throws IOException {
        nodes.reset(LB, ONE, TWO);
        for (String host : List.of(ONE, TWO)) {
            nodes.copy(host, FILES.resolve("releases.sh"), "/root/releases.sh");
            nodes.shell(host, "sh /root/releases.sh");
        }
        site = ExampleSite.copy(FILES.resolve("site"), scratch, nodes.host(LB))
                .node(nodes.host(LB), "lb", "deploy")
                .node(nodes.host(ONE), "web", "deploy")
                .node(nodes.host(TWO), "web", "deploy");
        SuilCommand.Result first = site.suil().run(ExampleSite.applyArguments("--all"));
        assertThat(first.exit()).as(first.all()).isZero();
        RealNodes.await(
                "both hosts are in service",
                () -> nodes.shell(
                                LB,
                                "echo 'show stat' | socat - /run/haproxy/admin.sock | grep -c '^shop,web.*,UP,' || :")
                        .equals("2"));
        nodes.copy(LB, FILES.resolve("client.pl"), "/root/client.pl");
        nodes.shell(LB, "systemd-run -u client -p StandardOutput=file:/root/answers perl /root/client.pl");

        release(0, "v2");
        assertThat(log(ONE)).containsExactly("migrate v1", "worker v1", "migrate v2", "worker v2");
        assertThat(log(TWO)).containsExactly("worker v1", "worker v2");

        assertThat(release(1, "broken")).contains("this release is broken");
        for (String host : List.of(ONE, TWO)) {
            assertThat(nodes.shell(host, "curl -fsS localhost:9000")).isEqualTo("v2");
            assertThat(log(host)).doesNotContain("worker broken");
        }

        release(0, "v2");
        assertThat(nodes.shell(LB, "systemctl is-active client; systemctl stop client; sort -u /root/answers"))
                .isEqualTo("active\n200 v1\n200 v2");
        assertThat(log(ONE)).containsOnlyOnce("migrate v2");

        assertThat(release(1, "broken-too", "--set", "app.apps.shop.before_switch.migrate.reversible=no"))
                .containsIgnoringWhitespaces("did not roll back, because command shop: migrate is irreversible");
        assertThat(nodes.shell(ONE, "readlink /opt/shop/current; ls /opt/shop/releases"))
                .startsWith("releases/broken-too")
                .contains("v1", "v2");
        assertThat(release(1, "broken-too", "--set", "app.apps.shop.before_switch.migrate.reversible=no"))
                .contains("this release is broken");
        assertThat(log(ONE)).containsOnlyOnce("migrate broken-too").doesNotContain("worker broken-too");
    }

    private String release(int exit, String version, String... more) {
        List<String> arguments = new ArrayList<>(List.of("--role", "web", "--set", "app.apps.shop.version=" + version));
        arguments.addAll(List.of(more));
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments(arguments.toArray(String[]::new)));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all();
    }

    private List<String> log(String host) {
        return nodes.shell(host, "cat /var/lib/app/shop/log").lines().toList();
    }
}
