package dev.suil.cli.failures;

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

/** A saved plan fails between a package and its configuration, and its job is retried. */
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
@Needs(hosts = "web-01")
final class RealNodesResumedPlanTest {
    private static final String HOST = "web-01.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    @Test
    void retryFinishesTheHostAndNoOtherMachine(@TempDir Path empty) {
        nodes.reset(HOST);
        ExampleSite site = ExampleSite.copy(empty, scratch, nodes.host(HOST)).node(nodes.host(HOST), "own", "deploy");
        site.file("data/common.yaml", "deployment: {}\n");
        site.file("modules.yaml", "modules: {nginx: {builtin: true}}\n");
        String role = "modules: [own, nginx]\nnginx: {sites: {www.example.com: {root: /srv/shop}}}\n";
        site.file("data/roles/own.yaml", role);
        site.file("modules/own/module.yaml", """
                resources:
                  - package: nginx
                  - directory: /srv/shop
                  - {command: test -e /repaired && echo shop >/srv/shop/index.html, creates: /srv/shop/index.html}
                  - {file: /etc/default/nginx, content: "# none\\n"}
                """);
        String plan = scratch.resolve("plan.json").toString();
        assertThat(run(site, 0, "apply", "--all", "--dry-run", "--out", plan, "--format", "markdown"))
                .contains("Machines:", ":22");
        String[] apply = {"apply", "--plan", plan, "--confirm"};

        site.file("data/roles/own.yaml", role + "deployment: {ssh_port: 2222}\n");
        assertThat(run(site, 1, apply)).contains("the plan was made for the machine at", ":2222");
        site.file("data/roles/own.yaml", role);
        assertThat(run(site, 1, apply)).doesNotContain("no longer matches");
        nodes.shell(HOST, "command -v nginx && touch /repaired");

        assertThat(run(site, 0, apply)).contains("this is the rest of it");
        assertThat(
                        nodes.shell(
                                HOST,
                                "bash -c 'exec 3<>/dev/tcp/127.0.0.1/80; printf \"GET / HTTP/1.0\\nHost: www.example.com\\n\\n\" >&3; cat <&3'"))
                .endsWith("shop");
        assertThat(run(site, 0, apply)).contains("nothing to do");
    }

    private static String run(ExampleSite site, int exit, String... arguments) {
        SuilCommand.Result result = site.suil().run(arguments);
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all();
    }
}
