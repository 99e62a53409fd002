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
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An apply does only what is necessary: it does not restart a running service unless a dependency has changed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = {"web-01", "web-02"})
final class RealNodesQuietApplyTest {

    private static final String FIRST = "web-01.example.com";
    private static final String SECOND = "web-02.example.com";

    private static final String ONE_CHANGE = "node_ended.*\"changes\":1\\b";
    private static final String WEB = """
            description: Web server
            resources:
              - package: nginx
              - file: /etc/nginx/conf.d/shop.conf
                content: "server { listen 8080; location / { return 200 '{{ page }}'; } }\\n"
                notify: restart nginx
              - file: /etc/nginx/conf.d/default.conf
                absent: yes
                notify: restart nginx
              - link: /etc/nginx/sites-enabled/old
                absent: yes
                notify: restart nginx
              - directory: /etc/nginx/old
                absent: yes
                notify: restart nginx
              - cron: old
                absent: yes
                notify: restart nginx
              - service: nginx
                running: yes
                enabled: yes
            """;

    private final RealNodes nodes = RealNodes.of(FIRST, SECOND);
    private final ExampleSite site;

    RealNodesQuietApplyTest(@TempDir Path scratch) {
        nodes.reset(FIRST, SECOND);
        site = ExampleSite.in(scratch, nodes.host(FIRST))
                .file("data/common.yaml", "# every layer is where it is by default\n")
                .file("data/roles/shop.yaml", """
                        modules: [tools, web, health]
                        tools: {packages: [less]}
                        web: {page: good}
                        """)
                .file("modules/tools/module.yaml", "resources: [{package: '{{ packages }}'}]\n")
                .file("modules/web/module.yaml", WEB)
                .file("modules/health/requires.yaml", "[web]\n")
                .file("modules/health/module.yaml", """
                        resources:
                          - wait_for: the shop
                            command: bash -c 'exec 3<>/dev/tcp/127.0.0.1/8080; printf "GET / HTTP/1.0\\r\\n\\r\\n" >&3; grep -q good <&3'
                            timeout: 3
                        """)
                .node(nodes.host(FIRST), "shop", "deploy")
                .node(nodes.host(SECOND), "shop", "deploy");
        site.apply("--role", "shop");
    }

    private String started(String host) {
        return nodes.shell(host, "systemctl show -p ExecMainStartTimestampMonotonic,ExecMainPID nginx");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "description: Web server of the shop\n",
                "# a comment\ndescription: Web server\n",
                "description: Web server\nhandlers: {unused: {command: 'true'}}\n"
            })
    void anEditOfAModuleRestartsNothing(String head) {
        String before = started(FIRST);
        site.file("modules/web/module.yaml", WEB.replace("description: Web server\n", head));

        SuilCommand.Result result = site.apply("--node", FIRST, "-v");

        assertThat(result.all()).contains("the code of web has changed").contains("unchanged");
        assertThat(started(FIRST)).isEqualTo(before);
    }

    @Test
    void newResourceRestartsOnlyTheServicesItNotifies() {
        String before = started(FIRST);
        site.file("modules/web/module.yaml", WEB + "  - file: /etc/motd\n    content: hello\n");

        SuilCommand.Result result = site.apply("--node", FIRST, "--json");

        assertThat(result.out()).containsPattern(ONE_CHANGE).doesNotContain("restart nginx");
        assertThat(started(FIRST)).isEqualTo(before);
    }

    @Test
    void anUnrelatedPackageRestartsNothing() {
        site.file("modules/web/module.yaml", WEB);
        String before = started(FIRST);
        String[] more = {"--node", FIRST, "--set", "tools.packages=[less, tree]"};

        SuilCommand.Result dry = site.suil().run(with(more, "apply", "--dry-run"));
        assertThat(dry.out()).contains("tree").doesNotContain("default.conf", "restart nginx");
        assertThat(site.suil()
                        .run(with(more, "apply", "--dry-run", "--diff=full"))
                        .out())
                .containsPattern("\\? file /etc/nginx/conf.d/default.conf +not needed now")
                .containsPattern("\\? restart nginx +not needed now")
                .doesNotContain("> restart nginx");

        String applied = site.apply(with(more, "--json")).out();
        assertThat(applied).containsPattern(ONE_CHANGE);
        assertThat(applied.lines().filter(line -> line.contains("operation_ended")))
                .isNotEmpty()
                .noneMatch(line -> line.contains("restart nginx"));
        assertThat(started(FIRST)).isEqualTo(before);
    }

    @Test
    void aHealthCheckInItsOwnModuleStopsTheRolloutAtTheFirstHost() {
        site.file("modules/web/module.yaml", WEB);
        site.apply("--role", "shop");
        String second = started(SECOND);

        SuilCommand.Result bad =
                site.suil().run(ExampleSite.applyArguments("--role", "shop", "--set", "web.page=broken"));

        assertThat(bad.exit()).as(bad.all()).isEqualTo(1);
        assertThat(bad.all())
                .contains(FIRST + " failed: ")
                .contains("wait_for the shop")
                .contains("1 not reached");
        assertThat(started(SECOND)).isEqualTo(second);
        site.apply("--role", "shop");
    }

    private static String[] with(String[] more, String... first) {
        String[] all = new String[first.length + more.length];
        System.arraycopy(first, 0, all, 0, first.length);
        System.arraycopy(more, 0, all, first.length, more.length);
        return all;
    }
}
