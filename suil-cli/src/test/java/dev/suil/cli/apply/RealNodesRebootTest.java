package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a change that needs a reboot. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = "web-03@trixie")
final class RealNodesRebootTest {

    private static final String HOST = "web-03.example.com";
    private static final String BOOT = "cat /proc/sys/kernel/random/boot_id";

    private final RealNodes nodes = RealNodes.of(HOST);

    @BeforeEach
    void cleanHost() {
        nodes.reset(HOST);
    }

    @Test
    void aHostIsRebootedOnceAndTheRunContinues(@TempDir Path scratch) {
        ExampleSite site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/roles/kernel.yaml", "modules: [kernel, after]\n")
                .file("modules/kernel/module.yaml", """
                        resources:
                          - file: /etc/kernel-note
                            content: new
                            notify: reboot
                        """)
                .file("modules/after/module.yaml", """
                        resources:
                          - file: /etc/after-note
                            content: after
                        """)
                .node(nodes.host(HOST), "kernel", "deploy");
        String before = nodes.shell(HOST, BOOT);

        SuilCommand.Result first = site.apply("--node", HOST);
        assertThat(first.out()).contains("reboot");
        String after = nodes.shell(HOST, BOOT);
        assertThat(after).isNotEqualTo(before);
        assertThat(nodes.shell(HOST, "cat /etc/kernel-note /etc/after-note; ls /var/lib/suil/owed 2>/dev/null || true"))
                .isEqualTo("newafter");
        assertThat(site.lastRecord(HOST)).contains("handler reboot");

        SuilCommand.Result second = site.apply("--node", HOST, "--json");
        assertThat(second.out()).doesNotContain("\"operation_");
        assertThat(nodes.shell(HOST, BOOT)).isEqualTo(after);
    }

    @Test
    void refusedRebootIsReportedWithItsReasonAndStaysPending(@TempDir Path scratch) {
        nodes.shell(
                HOST,
                "systemd-run --unit=backup systemd-inhibit --what=shutdown --why=backup"
                        + " sleep 300; timeout 20 sh -c 'until systemd-inhibit --list | grep backup; do sleep 1; done'");
        ExampleSite site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/roles/kernel.yaml", "modules: [kernel]\n")
                .file("modules/kernel/module.yaml", "resources: [{file: /etc/refused-note, notify: reboot}]\n")
                .node(nodes.host(HOST), "kernel", "deploy");
        String before = nodes.shell(HOST, BOOT);

        SuilCommand.Result refused = site.suil().run(ExampleSite.applyArguments("--node", HOST, "--timeout", "30"));

        nodes.shell(HOST, "systemctl stop backup");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.all()).contains("refused to reboot", "inhibit").doesNotContain("is not back");
        site.apply("--node", HOST);
        assertThat(nodes.shell(HOST, BOOT)).isNotEqualTo(before);
    }

    @Test
    void upgradeRebootsTheHostOnlyIfRequired(@TempDir Path scratch) {
        ExampleSite site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/roles/upgrades.yaml", "modules: [upgrade]\n")
                .file("modules/upgrade/module.yaml", "resources: [{upgrade: all, reboot: yes}]\n")
                .node(nodes.host(HOST), "upgrades", "deploy");
        site.apply("--node", HOST);
        String before = nodes.shell(HOST, BOOT);
        nodes.shell(HOST, "touch /run/reboot-required");

        SuilCommand.Result first = site.apply("--node", HOST);

        assertThat(first.out()).contains("reboot after upgrades", "reboot");
        String after = nodes.shell(HOST, BOOT);
        assertThat(after).isNotEqualTo(before);
        assertThat(site.apply("--node", HOST).all()).contains("nothing to do");
        assertThat(nodes.shell(HOST, BOOT)).isEqualTo(after);
    }
}
