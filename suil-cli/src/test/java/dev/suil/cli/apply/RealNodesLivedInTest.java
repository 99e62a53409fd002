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

/** Tests that a run tells the truth about a host that was changed by hand. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = "web-01")
final class RealNodesLivedInTest {

    private static final String HOST = "web-01.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    @Test
    void diffIsTrueAfterAFactHasChanged() {
        nodes.shell(HOST, "echo 1 >/srv/number");
        ExampleSite site = site("""
                facts: {n: {command: cat /srv/number}}
                resources: [{file: /srv/counted, content: "same\\nn={{ facts.n | trim }}\\n"}]
                """);
        site.apply("--node", HOST);
        nodes.shell(HOST, "echo 2 >/srv/number");

        assertThat(dryRun(site).all()).contains("-n=1", "+n=2").doesNotContain("+same");
    }

    @Test
    void failureOfJoinedFilesNamesTheOneThatFailed() {
        nodes.shell(HOST, "mkdir -p /srv/joined; mount -t tmpfs tmpfs /srv/joined; : >/srv/joined/second");
        ExampleSite site = site("""
                resources:
                  - {command: chattr +i /srv/joined/second && touch /srv/joined/done, creates: /srv/joined/done}
                  - {file: /srv/joined/first, content: a}
                  - {file: /srv/joined/second, content: b}
                """);

        String printed =
                site.suil().run(ExampleSite.applyArguments("--node", HOST)).all();

        nodes.shell(HOST, "umount /srv/joined");
        assertThat(printed)
                .contains("file /srv/joined/second (modules/own/module.yaml:4", "immutable")
                .doesNotContain("in file /srv/joined/first");
    }

    @Test
    void dryRunFailsIfTheStateCannotBeWritten() {
        nodes.shell(HOST, "mkdir -p /var/lib/suil; mount -t tmpfs -o ro tmpfs /var/lib/suil");

        SuilCommand.Result result = dryRun(site("resources: [{file: /srv/never, content: a}]\n"));

        nodes.shell(HOST, "umount /var/lib/suil");
        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.all()).contains("/var/lib/suil is on a read-only file system");
    }

    @Test
    void everyRunNamesTheFileThatOverridesAKernelSetting() {
        ExampleSite site = site("resources: [{sysctl: net.ipv4.tcp_fin_timeout, value: 40}]\n");
        site.apply("--node", HOST);
        nodes.shell(HOST, "echo net.ipv4.tcp_fin_timeout=50 >/etc/sysctl.d/local.conf");

        String again = site.apply("--node", HOST).all();

        nodes.shell(HOST, "rm /etc/sysctl.d/local.conf");
        assertThat(again).contains("/etc/sysctl.d/local.conf sets it to 50");
    }

    private ExampleSite site(String module) {
        return ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/roles/own.yaml", "modules: [own]\n")
                .file("modules/own/module.yaml", module)
                .node(nodes.host(HOST), "own", "deploy");
    }

    private static SuilCommand.Result dryRun(ExampleSite site) {
        return site.suil().run("apply", "--node", HOST, "--dry-run");
    }
}
