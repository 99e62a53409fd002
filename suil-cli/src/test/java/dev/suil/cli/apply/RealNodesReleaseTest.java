package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host with a different release, whose OS is not known before the first run. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = "web-03@trixie")
final class RealNodesReleaseTest {

    private static final String TRIXIE = "web-03.example.com";

    @Test
    void releaseLayerIsMergedAfterTheProbe(@TempDir Path scratch) {
        RealNodes nodes = RealNodes.of(TRIXIE);
        nodes.reset(TRIXIE);
        ExampleSite site = ExampleSite.in(scratch, nodes.host(TRIXIE)).web(nodes.host(TRIXIE));
        assertThat(site.suil()
                        .run("config", "--node", TRIXIE, "base.support_ends")
                        .out())
                .contains("unknown");

        site.apply("--node", TRIXIE);
        assertThat(nodes.shell(TRIXIE, "cat /etc/motd")).contains("debian 13, supported until 2030-06-30");
        assertThat(nodes.shell(TRIXIE, "dpkg-query -Wf '${db:Status-Status}' acl"))
                .isEqualTo("installed");
        assertThat(site.suil()
                        .run("config", "--node", TRIXIE, "base.support_ends")
                        .out())
                .contains("2030-06-30");

        SuilCommand.Result second = site.apply("--node", TRIXIE, "--json");
        assertThat(second.out()).doesNotContainIgnoringCase("\"operation");
    }
}
