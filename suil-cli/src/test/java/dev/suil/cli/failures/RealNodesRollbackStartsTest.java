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

/** A rollback starts the services that ran before the apply, and no others. */
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
@Needs(hosts = "web-01")
final class RealNodesRollbackStartsTest {

    private static final String HOST = "web-01.example.com";

    private static final String SITE = """
            resources:
              - package: nginx-light
              - file: /etc/nginx/conf.d/site.conf
                content: "server { listen 81; limit_req zone=one burst=9; return 200 served; }"
            """;

    private static final String ZONE = """
              - file: /etc/nginx/conf.d/a-zone.conf
                content: "limit_req_zone $binary_remote_addr zone=one:1m rate=99r/s;"
                notify: restart nginx
            """;

    /** As PHP-FPM without a pool, it accepts the signal to reload, and then ends. */
    private static final String POOLS = """
            resources:
              - file: /usr/local/bin/pools
                mode: "0755"
                content: |
                  #!/bin/sh
                  trap 'grep -qs good /etc/pool || exit 78' HUP
                  grep -qs good /etc/pool || exit 78
                  while :; do sleep 0.1; done
              - file: /etc/systemd/system/pools.service
                content: |
                  [Service]
                  ExecStart=/usr/local/bin/pools
                  ExecReload=/bin/kill -HUP $MAINPID
            %s
              - {service: pools, running: yes}
            handlers:
              reload the pools: {command: systemctl reload pools}
            """;

    private final RealNodes nodes = RealNodes.of(HOST);

    private ExampleSite site;

    @BeforeEach
    void cleanHost(@TempDir Path scratch) {
        nodes.reset(HOST);
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/roles/own.yaml", "{modules: [own], deployment: {workspace: ours}}")
                .node(nodes.host(HOST), "own", "deploy");
    }

    @Test
    @Tag(Tier.CI)
    void nginxServesAgainAfterAFailedPrune() {
        apply(SITE + ZONE, 0);

        assertThat(apply(SITE, 1)).contains("a-zone.conf").doesNotContain("the rollback failed");

        assertThat(nodes.shell(HOST, "bash -c 'exec 3<>/dev/tcp/127.0.0.1/81; echo GET / >&3; cat <&3'"))
                .isEqualTo("served");
    }

    @Test
    void declaredNginxServesAgainAfterAFailedPrune() {
        String service = "  - {service: nginx, running: yes}\n";
        apply(SITE + ZONE + service, 0);

        assertThat(apply(SITE + service, 1)).doesNotContain("the rollback failed");

        assertThat(nodes.shell(HOST, "systemctl is-active nginx")).isEqualTo("active");
    }

    @ParameterizedTest
    @ValueSource(strings = {"reload pools", "restart pools"})
    void undeclaredServiceThatEndsWithoutAPrunedFileRunsAgain(String handler) {
        String module = POOLS.replace("  - {service: pools, running: yes}\n", "");
        nodes.shell(HOST, "echo good >/etc/pool");
        apply(module.formatted(""), 0);
        nodes.shell(
                HOST,
                "systemctl start pools; until systemctl status pools | grep -q 'sleep 0'; do :; done; rm /etc/pool");
        apply(module.formatted("  - {file: /etc/pool, content: good, notify: " + handler + "}"), 0);

        assertThat(apply(module.formatted(""), 1)).doesNotContain("the rollback failed");

        assertThat(nodes.shell(HOST, "systemctl is-active pools; cat /etc/pool"))
                .isEqualTo("active\ngood");
    }

    @Test
    void serviceThatWasStoppedStaysStoppedAfterAFailedPrune() {
        apply(SITE + ZONE, 0);
        nodes.shell(HOST, "systemctl stop nginx");

        apply(SITE + "  - {command: 'false', creates: /none}\n", 1);

        assertThat(nodes.shell(HOST, "systemctl is-active nginx || :")).isEqualTo("inactive");
    }

    @ParameterizedTest
    @ValueSource(strings = {"reload pools", "reload the pools"})
    void serviceThatEndsOnAReloadRunsAgain(String handler) {
        String pool = "  - {file: /etc/pool, content: %s, notify: " + handler + "}";
        apply(POOLS.formatted(pool.formatted("good")), 0);

        for (String rejected : new String[] {pool.formatted("bad"), ""}) {
            assertThat(apply(POOLS.formatted(rejected), 1)).doesNotContain("the rollback failed");

            assertThat(nodes.shell(HOST, "systemctl is-active pools; cat /etc/pool"))
                    .isEqualTo("active\ngood");
        }
    }

    private String apply(String module, int exit) {
        site.file("modules/own/module.yaml", module);
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all", "--prune"));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all();
    }
}
