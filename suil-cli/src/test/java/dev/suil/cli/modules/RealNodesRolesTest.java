package dev.suil.cli.modules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies modules that do what well-known Ansible roles do, all to one host. */
@Tag(Tier.SUBJECT)
@Tag(Subject.MODULES)
@Needs(hosts = "web-01", packages = Debs.ROLES)
class RealNodesRolesTest {

    private static final String HOST = "web-01.example.com";
    private static final Path ROLES = Path.of("src/test/resources/nodes/roles");
    private static final String[] MODULES = {
        "os-hardening", "ssh-hardening", "security", "nginx", "nginx-hardening", "postgresql", "mysql"
    };

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    @Test
    void hostEndsInTheStateThatTheRolesWouldProduce() throws IOException {
        nodes.reset(HOST);
        ExampleSite site =
                ExampleSite.copy(ROLES, scratch, nodes.host(HOST)).node(nodes.host(HOST), "server", "deploy");

        SuilCommand.Result dry = site.suil().run("apply", "--node", HOST, "--dry-run");
        assertThat(dry.exit()).as(dry.all()).isZero();
        assertThat(dry.out()).contains(MODULES).contains("would change");

        assertThat(site.apply("--node", HOST).out()).contains("1 changed");

        SuilCommand.Result second = site.apply("--node", HOST, "--json");
        assertThat(second.out()).doesNotContain("\"operation").contains("unchanged");
        assertThat(nodes.shell(HOST, Files.readString(ROLES.resolve("check.sh"))))
                .isEqualTo("OK");
    }
}
