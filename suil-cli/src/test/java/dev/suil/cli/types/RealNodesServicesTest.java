package dev.suil.cli.types;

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

/** Tests unusual services, which no distribution provides. */
@Tag(Tier.CI)
@Tag(Subject.TYPES)
@Needs(hosts = "web-01")
final class RealNodesServicesTest {

    private static final String HOST = "web-01.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    private int runs;

    @BeforeEach
    void cleanHost() {
        nodes.reset(HOST);
    }

    @Test
    void outputOfAFailedServiceIsShown() {
        SuilCommand.Result result = apply("""
                resources:
                  - file: /etc/systemd/system/dies.service
                    content: |
                      [Service]
                      ExecStart=/bin/sh -c 'echo "no such colour: blau" >&2; exit 3'
                  - service: dies
                    running: yes
                """);

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).contains("'start dies.service' failed with status 1: no such colour: blau");
    }

    @Test
    void removedServiceNeedsNoRestart() {
        SuilCommand.Result first = apply("""
                resources:
                  - file: /etc/systemd/system/dies.service
                    content: "[Service]\\nExecStart=/bin/false\\n"
                    notify: restart dies
                """);
        assertThat(first.exit()).as(first.all()).isEqualTo(1);

        SuilCommand.Result second = apply("resources: [{file: /etc/systemd/system/dies.service, absent: yes}]\n");

        assertThat(second.exit()).as(second.all()).isZero();
    }

    @Test
    void initScriptIsEnabledAndDisabled() {
        nodes.shell(HOST, """
                printf '#!/bin/sh\\n### BEGIN INIT INFO\\n# Provides: old\\n# Required-Start:\\n# Required-Stop:\\n# Default-Start: 2 3 4 5\\n# Default-Stop: 0 1 6\\n### END INIT INFO\\n' >/etc/init.d/old
                chmod 755 /etc/init.d/old && systemctl daemon-reload""");

        apply("resources: [{service: old, enabled: yes}]\n");
        assertThat(nodes.shell(HOST, "ls /etc/rc2.d")).contains("old");

        apply("resources: [{service: old, enabled: no}]\n");
        assertThat(nodes.shell(HOST, "systemctl is-enabled old 2>/dev/null || :"))
                .isEqualTo("disabled");
    }

    @Test
    void unitWithOnlyItsAliasIsNeitherEnabledNorDisabled() {
        String halfEnabled = """
                printf '%s\\n' '[Service]' 'ExecStart=/bin/sleep infinity' \\
                  '[Install]' 'Alias=other.service' 'WantedBy=multi-user.target' >/usr/lib/systemd/system/half.service
                systemctl -q enable half && rm /etc/systemd/system/multi-user.target.wants/half.service
                systemctl daemon-reload""";
        nodes.shell(HOST, halfEnabled);

        assertThat(apply("resources: [{service: half, enabled: yes}]\n").exit()).isZero();
        nodes.reboot(HOST);
        assertThat(nodes.shell(HOST, "systemctl is-active half || :")).isEqualTo("active");
        assertThat(apply("resources: [{service: other, enabled: yes}]\n").all()).contains("nothing to do");

        nodes.shell(HOST, halfEnabled);
        assertThat(apply("resources: [{service: half, enabled: no}]\n").exit()).isZero();
        assertThat(nodes.shell(HOST, "systemctl is-enabled half || :")).isEqualTo("disabled");
    }

    @Test
    @Tag(Tier.SUBJECT)
    void scheduleThatADropInLeavesIsNamed() {
        nodes.shell(
                HOST,
                "printf '[Timer]\\nOnCalendar=monthly\\n' >/usr/lib/systemd/system/job.timer;"
                        + " systemctl daemon-reload");
        String dropIn = "resources: [{directory: /etc/systemd/system/job.timer.d}, "
                + "{file: /etc/systemd/system/job.timer.d/own.conf, content: \"[Timer]\\n%s\\n\"}]";

        assertThat(apply(dropIn.formatted("OnCalendar=weekly")).all())
                .contains("job.timer still runs at 'monthly' too");
        assertThat(apply(dropIn.formatted("OnCalendar=\\nOnCalendar=daily")).all())
                .contains("1 changed")
                .doesNotContain("warning");
        assertThat(apply(dropIn.formatted("OnCalendar=monthly\\nOnCalendar=weekly"))
                        .all())
                .contains("1 changed")
                .doesNotContain("warning");
    }

    @Test
    @Tag(Tier.SUBJECT)
    void newKernelSettingThatALaterFileOverridesIsRefused() {
        String later = "echo net.ipv4.ip_default_ttl=70 >/etc/sysctl.d/local.conf";
        String setting = "{sysctl: net.ipv4.ip_default_ttl, value: 80}";
        nodes.shell(HOST, later);

        assertThat(apply("resources: [" + setting + "]").all())
                .contains("would fail: /etc/sysctl.d/local.conf sets it to 70");
        assertThat(apply("resources: [" + setting + ", {line: /etc/sysctl.d/local.conf, match: ttl, absent: yes}]")
                        .all())
                .contains("1 changed");

        nodes.shell(HOST, later + "; sysctl -qp /etc/sysctl.d/local.conf");
        assertThat(apply("resources: [" + setting + "]").all()).contains("local.conf sets it to 70", "1 changed");
    }

    /** Applies in a new workspace, so that only the host has state from earlier runs. */
    private SuilCommand.Result apply(String module) {
        return ExampleSite.in(scratch.resolve("run" + ++runs), nodes.host(HOST))
                .file("data/roles/services.yaml", "modules: [services]\n")
                .file("modules/services/module.yaml", module)
                .node(nodes.host(HOST), "services", "deploy")
                .suil()
                .run(ExampleSite.applyArguments("--node", HOST));
    }
}
