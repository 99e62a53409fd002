package dev.suil.cli.failures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What suil says about a failure whose own output does not help, with systemd 252 and 257. */
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
@Needs(hosts = {"web-01", "web-03@trixie"})
final class RealNodesReasonsTest {
    private static final List<String> HOSTS = List.of("web-01.example.com", "web-03.example.com");

    /** The arguments are the name and the type of the unit. */
    private static final String UNIT = """
            cat >/usr/local/bin/%1$s <<'END'
            #!/bin/sh
            case $(cat /etc/%1$s) in late) sleep 1; exit 7 ;; bad) exit 7 ;; esac
            case $1 in simple) exec sleep infinity ;; forking) sleep infinity & ;; esac
            END
            chmod 755 /usr/local/bin/%1$s; printf good >/etc/%1$s
            printf '%%s\\n' '[Unit]' Description=Quiet '[Service]' Type=%2$s 'ExecStart=/usr/local/bin/%1$s %2$s $ARGS' \\
              'ExecReload=/usr/local/bin/%1$s reload $ARGS' >/etc/systemd/system/%1$s.service
            systemctl daemon-reload""";

    private final RealNodes nodes = RealNodes.of(HOSTS.get(0), HOSTS.get(1));

    @TempDir
    private Path scratch;

    static Stream<Arguments> failures() {
        return HOSTS.stream()
                .flatMap(host -> Stream.of(
                        Arguments.of(host, "start", "forking", "bad"),
                        Arguments.of(host, "start", "simple", "bad"),
                        Arguments.of(host, "restart", "forking", "bad"),
                        Arguments.of(host, "restart", "simple", "bad"),
                        Arguments.of(host, "restart", "simple", "late"),
                        Arguments.of(host, "reload", "simple", "bad"),
                        Arguments.of(host, "own", "forking", "bad"),
                        Arguments.of(host, "own", "simple", "late")));
    }

    @Test
    void editedFileThatANewVersionChangesNeedsForce() {
        String host = HOSTS.get(0);
        nodes.shell(host, """
                command -v git || apt-get -q -y install git
                git init -q -b main /srv/origin && cd /srv/origin
                for tag in one two; do
                  echo $tag >page; git add page; git -c user.name=a -c user.email=a commit -q -m $tag; git tag $tag
                done""");
        String items = """
                resources:
                  - {git: /srv/tree, repository: "file:///srv/origin", version: %s, force: %s}
                  - {line: /srv/tree/page, text: edited}
                """;
        ExampleSite site = site(host);
        apply(site, items.formatted("one", "no"), 0);

        assertThat(apply(site, items.formatted("two", "no"), 1))
                .contains("page", "add 'force: yes'")
                .doesNotContain("stash");

        apply(site, items.formatted("two", "yes"), 0);
        assertThat(nodes.shell(host, "cat /srv/tree/page")).isEqualTo("two\nedited");
        assertThat(apply(site, items.formatted("two", "yes"), 0)).contains("nothing to do");
    }

    @ParameterizedTest
    @MethodSource("failures")
    void silentFailureGivesItsStatusAndWhereToLook(String host, String step, String type, String setting) {
        String unit = step + "-" + type + "-" + setting;
        nodes.shell(host, UNIT.formatted(unit, type) + (step.equals("start") ? "" : "; systemctl start " + unit));
        String notify = step.equals("start") ? "[]" : step.equals("own") ? "restart it" : step + " " + unit;

        String output = apply(site(host), """
                resources:
                  - {file: /etc/%1$s, content: %2$s, notify: %3$s}
                  - {service: %1$s, running: yes}
                handlers:
                  restart it: {command: systemctl restart %1$s}
                """.formatted(unit, setting, notify), 1);

        assertThat(output).contains(unit + ".service exited with status 7; look in its own log");
        assertThat(output.lines().filter(line -> !line.strip().startsWith("|")))
                .noneMatch(line -> line.matches(".*(Quiet|Referenced but unset|Job for|Failed with result).*"));
    }

    private ExampleSite site(String host) {
        ExampleSite site = ExampleSite.in(scratch, nodes.host(host)).node(nodes.host(host), "own", "deploy");
        site.file("data/roles/own.yaml", "modules: [own]\n");
        return site;
    }

    private static String apply(ExampleSite site, String module, int exit) {
        site.file("modules/own/module.yaml", module);
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all();
    }
}
