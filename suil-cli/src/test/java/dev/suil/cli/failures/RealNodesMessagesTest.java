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

/** Messages tell the facts of this run, also about servers that suil has no module for. */
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
@Needs(
        hosts = "web-02",
        packages = {"apache2", "bind9"})
final class RealNodesMessagesTest {
    private static final String HOST = "web-02.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);
    private ExampleSite site;

    @BeforeEach
    void cleanHost(@TempDir Path scratch) {
        nodes.reset(HOST);
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/roles/own.yaml", "modules: [own]")
                .node(nodes.host(HOST), "own", "deploy");
    }

    @Test
    void errorsOfAReloadThatSucceedsAreShown() {
        String module = """
          - directory: /etc/bind
          - {file: /etc/bind/named.conf.options, content: 'options { directory "/var/cache/bind"; recursion no; dnssec-validation no; notify no; };'}
          - package: bind9
          - {file: /etc/bind/named.conf.local, content: 'zone "a.test" { type master; file "/etc/bind/a"; };', notify: reload named}
          - {file: /etc/bind/a, content: "$TTL 60\\n@ SOA ns root %d 60 60 60 60\\n@ NS ns\\nns A %s\\n", notify: reload named}
          - {service: named, running: yes}
          """;
        suil(0, "--confirm", module.formatted(1, "192.0.2.1"));

        assertThat(suil(0, "--confirm", module.formatted(2, "192.0.2.300")))
                .contains("the service logged errors", "not loaded due to errors");
        assertThat(suil(0, "--confirm", module.formatted(3, "192.0.2.3"))).doesNotContain("not loaded");
    }

    @Test
    void failureQuotesTheErrorOfThisApply() {
        String module = """
          - package: apache2
          - {command: a2dissite 000-default, only_if: test -e /etc/apache2/sites-enabled/000-default.conf}
          - {file: /etc/apache2/conf-enabled/own.conf, content: "%s 5\\n", notify: restart apache2}
          - {service: apache2, running: yes}
          """;
        assertThat(suil(0, "--confirm -v", module.formatted("Timeout")))
                .containsSubsequence("own: run a2dissite", "own: write /etc/apache2");
        suil(1, "--confirm", module.formatted("FirstTypo"));

        assertThat(suil(1, "--confirm", module.formatted("SecondTypo")))
                .containsPattern("failed with status 1: .*Invalid command 'SecondTypo'")
                .doesNotContain("FirstTypo");
    }

    @Test
    void dryRunForeseesAMissingUnitAndAMissingClient() {
        String module = """
          - {file: /etc/own.conf, content: a, notify: reload php-fpm}
          - run_handlers: yes
          - http: http://127.0.0.1/
          """;
        nodes.shell(HOST, "rm -f /usr/bin/curl /usr/bin/wget");

        assertThat(suil(1, "--dry-run", module)).contains("no unit php-fpm.service", "curl or wget");
        assertThat(suil(0, "--dry-run", "- {command: touch /built, creates: /built}\n" + module))
                .contains("warning: handler reload php-fpm", "warning: http");
        assertThat(suil(0, "--dry-run", "- package: apache2\n" + module))
                .as("any package can bring the unit")
                .contains("warning: http")
                .doesNotContain("warning: handler");
    }

    private String suil(int exit, String options, String resources) {
        SuilCommand.Result result = site.file("modules/own/module.yaml", "resources:\n" + resources)
                .suil()
                .line("suil apply --all " + options);
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all();
    }
}
