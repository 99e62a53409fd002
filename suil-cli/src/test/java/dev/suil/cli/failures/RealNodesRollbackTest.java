package dev.suil.cli.failures;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service that rejects a change runs on with its old files. The service publishes the file that it started with. */
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
@Needs(hosts = "web-01")
final class RealNodesRollbackTest {

    private static final String HOST = "web-01.example.com";

    private static final String MODULE = """
            resources:
              - file: /etc/systemd/system/shop.service
                content: |
                  [Service]
                  Type=oneshot
                  RemainAfterExit=yes
                  RuntimeDirectory=shop
                  ExecStart=/bin/sh -c 'if grep bad /etc/shop.conf; then echo shop refuses it; exit 1; fi'
                  ExecStart=/bin/sh -c 'cat /etc/shop.conf /srv/current/version >/run/shop/serves'
                  [Install]
                  WantedBy=multi-user.target
                notify: restart shop
              - directory: "/srv/{{ version }}"
              - {file: "/srv/{{ version }}/version", content: "{{ version }}"}
              - {link: /srv/current, target: "{{ version }}", notify: [restart shop, announce]}
              - {file: /etc/shop.conf, content: "{{ setting }} ", notify: restart shop}
              - {file: /etc/other.conf, content: "{{ setting }}", notify: other}
              - {service: shop, running: yes, enabled: yes}
              - run_handlers: yes
              - {wait_for: healthy, command: "! grep -q slow /run/shop/serves", timeout: 1}
              - assert: the shop is open
                command: "! grep -o closed /run/shop/serves"
            handlers:
              announce: {command: "readlink /srv/current >>/announced"}
              other: {command: "cat /etc/other.conf >/run/other"}
            """;

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    private ExampleSite site;

    @BeforeEach
    void cleanHost() {
        nodes.reset(HOST);
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("modules/own/module.yaml", MODULE)
                .node(nodes.host(HOST), "own", "deploy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{confirm: no}"})
    @Tag(Tier.CI)
    void rejectedRestartBringsTheOldServiceBack(String deployment) {
        apply("good", "v1", deployment, 0);

        String said = apply("bad", "v2", deployment, 1);

        assertThat(said)
                .contains("shop refuses it", "rolled back to the old /srv/current, /etc/shop.conf")
                .contains("these stay changed: directory /srv/v2", "file /etc/other.conf");
        assertThat(serves()).isEqualTo("good v1");
        assertThat(nodes.shell(HOST, "cat /announced /run/other /var/lib/suil/rejected/etc/shop.conf"))
                .isEqualTo("v1\nbadbad");
        assertThat(nodes.shell(HOST, "ls /var/lib/suil")).doesNotContain("owed", "undo.");
        nodes.reboot(HOST);
        assertThat(serves()).isEqualTo("good v1");

        apply("fine", "v2", deployment, 0);
        assertThat(serves()).isEqualTo("fine v2");
        assertThat(nodes.shell(HOST, "ls /var/lib/suil")).doesNotContain("rejected");
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow", "closed"})
    void failedCheckBringsTheOldServiceBack(String setting) {
        apply("good", "v1", "{}", 0);

        assertThat(apply(setting, "v2", "{}", 1)).contains("the log of the service");

        assertThat(serves()).isEqualTo("good v1");
        apply(setting, "v2", "{}", 1);
        apply("good", "v1", "{}", 0);
    }

    @Test
    void serviceThatNeverRanLeavesNothingThatFailsAtBoot() {
        apply("bad", "v1", "{}", 1);

        nodes.reboot(HOST);
        assertThat(nodes.shell(HOST, "systemctl is-system-running; find /etc -name 'shop*'"))
                .isEqualTo("running");
    }

    @Test
    void keepLeavesTheRejectedFiles() {
        apply("good", "v1", "{on_failure: keep}", 0);

        assertThat(apply("bad", "v2", "{on_failure: keep}", 1)).doesNotContain("rolled back");

        assertThat(nodes.shell(HOST, "cat /etc/shop.conf")).isEqualTo("bad");
    }

    private String apply(String setting, String version, String deployment, int exit) {
        site.file(
                "data/roles/own.yaml",
                "modules: [own]\nown: {setting: %s, version: %s}\ndeployment: %s\n"
                        .formatted(setting, version, deployment));
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all();
    }

    private String serves() {
        return nodes.shell(HOST, "cat /run/shop/serves");
    }
}
