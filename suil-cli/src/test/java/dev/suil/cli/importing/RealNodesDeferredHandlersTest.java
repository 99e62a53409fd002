package dev.suil.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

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

/** nginx judges the handlers of two modules that defer them: one names a file that only the next writes. */
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
@Needs(hosts = "web-01", packages = "curl nginx-light")
final class RealNodesDeferredHandlersTest {

    private static final String HOST = "web-01.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    Path scratch;

    @Test
    void failureBeforeOrAtTheHandlerLeavesTheOldSite() throws IOException {
        nodes.resetWith("curl nginx-light", HOST);
        ExampleSite site = ExampleSite.copy(Files.createDirectory(scratch.resolve("empty")), scratch, nodes.host(HOST))
                .file("data/common.yaml", "edition: 2\n")
                .file("data/roles/web.yaml", "modules: [site, page]\n")
                .web(nodes.host(HOST));
        assertThat(apply(site, "one", "true", "return 200 one;").exit()).isZero();
        assertThat(answer()).isEqualTo("one 1");

        SuilCommand.Result step = apply(site, "two", "false", "return 200 two;");
        assertThat(step.exit()).isOne();
        assertThat(step.all())
                .contains("'restart nginx' did not run", "rolled back to the old /etc/nginx/conf.d/site.conf");
        assertThat(nodes.shell(HOST, "systemctl restart nginx; echo") + answer())
                .endsWith("one 1");

        SuilCommand.Result rejected = apply(site, "two", "true", "retrun 200 two;");
        assertThat(rejected.exit()).isOne();
        assertThat(rejected.all()).contains("'restart nginx' succeeded with the old files");
        assertThat(answer()).startsWith("one");

        assertThat(apply(site, "two", "true", "return 200 two;").exit()).isZero();
        assertThat(answer()).startsWith("two");
        assertThat(site.suil()
                        .line("suil apply --all --dry-run --detailed-exit-code")
                        .exit())
                .isZero();
    }

    /** The page, and how often the handler of both modules has run. */
    private String answer() {
        return nodes.shell(HOST, "echo $(curl -s 127.0.0.1:81) $(wc -l </srv/count)")
                .strip();
    }

    private static SuilCommand.Result apply(ExampleSite site, String page, String step, String text) {
        String start = "defer_handlers: yes\nhandlers: {count: {command: echo >>/srv/count}}\n";
        return site.file("modules/site/module.yaml", start + """
                        resources:
                          - file: /etc/nginx/conf.d/site.conf
                            content: "server { listen 81; include /etc/nginx/%s.page; }"
                            notify: [restart nginx, count]
                        """.formatted(page))
                .file("modules/page/module.yaml", start + """
                        facts: {system: {command: uname}}
                        resources:
                          - {command: "%s", triggers: %s}
                          - {file: /etc/nginx/%s.page, content: "%s", notify: count}
                        """.formatted(step, page, page, text))
                .suil()
                .line("suil apply --all --confirm");
    }
}
