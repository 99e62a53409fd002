package dev.suil.cli.failures;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.resource.Sh;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Gives each daemon of {@code daemons.yaml} the module that a newcomer writes. Its real client judges every apply. */
@Tag(Tier.SUBJECT)
@Tag(Subject.FAILURES)
@Needs(hosts = "web-01", packages = """
        apache2 bind9-dnsutils cups-daemon curl dnsmasq fail2ban haproxy memcached nginx postfix postgresql redis-server
        socat supervisor webfs dovecot-imapd mosquitto mosquitto-clients xinetd""")
final class RealNodesDaemonsTest {

    private static final String HOST = "web-01.example.com";
    private static final String MODULE = """
            resources:
              - package: [%1$s, curl, socat, bind9-dnsutils]
              - {file: %2$s, source: config, notify: %3$s %4$s}
              - {when: step == "plain", command: "false", unless: "false"}
              - {when: step == "notifying", command: "false", unless: "false", notify: %3$s %4$s}
              - {service: %4$s, running: yes, enabled: yes}
            """;

    private static final String CHECK = "  - run_handlers: yes\n  - {wait_for: port, command: '%s', timeout: 3}\n";

    private final RealNodes nodes = RealNodes.of(HOST);
    private final SoftAssertions softly = new SoftAssertions();

    @TempDir
    private Path scratch;

    private ExampleSite site;
    private Map<String, String> daemon;
    private String process;

    @SuppressWarnings("unchecked")
    private static Map<String, Map<String, String>> table() throws IOException {
        return (Map<String, Map<String, String>>)
                new Load(LoadSettings.builder().build())
                        .loadFromString(Files.readString(Path.of("src/test/resources/nodes/daemons.yaml")));
    }

    static Stream<String> daemons() throws IOException {
        return table().keySet().stream();
    }

    @ParameterizedTest
    @SampleSource("daemons")
    void clientGetsAnAnswerAfterEveryApply(String name) throws IOException {
        daemon = table().get(name);
        process = daemon.getOrDefault("process", name);
        nodes.reset(HOST);
        site = ExampleSite.in(scratch, nodes.host(HOST))
                .node(nodes.host(HOST), "own", "deploy")
                .file(
                        "modules/own/module.yaml",
                        MODULE.formatted(
                                        daemon.getOrDefault("package", name),
                                        daemon.get("file"),
                                        daemon.getOrDefault("verb", "restart"),
                                        name)
                                + (daemon.containsKey("check") ? CHECK.formatted(daemon.get("check")) : ""));

        apply("first apply", good(7001), "none", 0, 7001);
        apply("good change", good(7002), "none", 0, 7002);

        String running = invocation();
        softly.assertThat(drift()).as("drift of a healthy service").isZero();
        apply("failed step that notifies", good(7003), "notifying", 1, 7002);
        softly.assertThat(invocation()).as("needless restart").isEqualTo(running);
        apply("failed step after a good change", good(7004), "plain", 1, 7004);

        softly.assertThat(apply("bad setting", daemon.get("bad"), "none", 1, 7004))
                .as("reason")
                .contains(daemon.get("reason"));
        apply("failed step after a bad setting", daemon.get("bad") + "\n", "plain", 1, 7004);

        crash();
        softly.assertThat(drift()).as("drift of a dead service").isEqualTo(4);
        apply("repair", good(7005), "none", 0, 7005);
        softly.assertAll();
    }

    /** Kills the daemon while its file is bad. The data has that file too, so only the service can differ. */
    private void crash() {
        data(daemon.get("bad"), "none");
        nodes.copy(HOST, site.folder().resolve("modules/own/files/config"), daemon.get("file"));
        nodes.shell(HOST, "systemctl kill -s KILL " + process + " || :");
        RealNodes.await(
                "the end of " + process,
                () -> nodes.shell(HOST, "systemctl show -p SubState,RestartUSec " + process)
                        .matches("(?s).*=(failed|dead|exited)|.*=\\d+s.*=auto-restart"));
    }

    private String good(int port) {
        return daemon.get("content").replace("PORT", Integer.toString(port));
    }

    private void data(String content, String step) {
        site.file("modules/own/files/config", content + "\n")
                .file("data/roles/own.yaml", "modules: [own]\nown: {step: " + step + "}\n");
    }

    private String apply(String what, String content, String step, int exit, int port) {
        data(content, step);
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));
        String client = daemon.getOrDefault("client", "curl -sm 2 http://127.0.0.1:$port/");
        String answer = nodes.shell(
                HOST,
                "port=%d timeout 5 sh -c %s >/dev/null 2>&1 && echo answer || echo silence"
                        .formatted(port, Sh.quote("until " + client + "; do :; done")));
        softly.assertThat(result.exit() + " " + answer)
                .as("%s%n%s", what, result.all())
                .isEqualTo(exit + " answer");
        softly.assertThat(result.all()).as(what).doesNotContain("the rollback failed");
        return result.all();
    }

    private int drift() {
        return site.suil()
                .line("suil apply --all --dry-run --detailed-exit-code")
                .exit();
    }

    private String invocation() {
        return nodes.shell(HOST, "systemctl show -p InvocationID " + process);
    }
}
