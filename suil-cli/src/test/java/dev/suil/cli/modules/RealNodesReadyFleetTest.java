package dev.suil.cli.modules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Host;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.types.TypeSteps;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.nodes.Node;

/** Tests the built-in modules together: the example workspace on five hosts, and the web server from the tour. */
@Tag(Tier.SUBJECT)
@Tag(Subject.MODULES)
@Needs(
        hosts = {"lb-01", "web-01@trixie", "web-02", "db-01", "ops-01@trixie"},
        packages = Debs.READY)
final class RealNodesReadyFleetTest {

    private static final Path EXAMPLE = Path.of("../docs/example");
    private static final Path READY = Path.of("src/test/resources/nodes/ready");

    private static final String PROXY = "lb-01.example.com";
    private static final String CANARY = "web-01.example.com";
    private static final String WEB = "web-02.example.com";
    private static final String DATABASE = "db-01.example.com";
    private static final String OPERATIONS = "ops-01.example.com";

    private final RealNodes nodes = RealNodes.of(PROXY, CANARY, WEB, DATABASE, OPERATIONS);

    /** The TCP ports that are reachable from another host in the fleet. */
    private static final Map<String, List<Integer>> OPEN = new TreeMap<>(Map.of(
            PROXY,
            List.of(22, 80),
            CANARY,
            List.of(22, 80, 443),
            DATABASE,
            List.of(22, 5432, 6379),
            OPERATIONS,
            List.of(22, 53)));

    @TempDir
    Path scratch;

    @Test
    void allModulesWorkTogetherAndARestartChangesNothing() throws IOException {
        nodes.script("reset", "--all");
        ExampleSite site = fleet();
        site.apply("--all", "--parallel", "3");
        hasNothingToDo(site);

        String address = nodes.host(PROXY).address();
        nodes.shell(WEB, "apt-get -q update && apt-get -q -y install curl nmap");
        String answers = nodes.shell(
                WEB, "for again in 1 2 3 4; do curl -fsS -H 'Host: www.example.com' http://" + address + "/; done");
        assertThat(answers.lines().sorted().distinct())
                .containsExactly("Hello from suil", "Hello from suil, version 1.1.0");
        assertThat(nodes.shell(OPERATIONS, "dig +short db-01.example.com"))
                .isEqualTo(nodes.host(DATABASE).address());
        RealNodes.await(
                "the measurements of all hosts",
                () -> nodes.shell(OPERATIONS, "promtool query instant http://localhost:9090 'count(up == 1)'")
                        .contains("=> 5 @"));

        OPEN.forEach((host, ports) -> assertThat(open(host)).as(host).isEqualTo(ports));
        for (String host : List.of(CANARY, WEB)) {
            nodes.copy(host, READY.resolve("baseline.sh"), "/root/baseline.sh");
            nodes.shell(host, "sh /root/baseline.sh >/root/baseline || { grep -v ': OK$' /root/baseline; exit 1; }");
        }

        for (Host host : nodes.named("")) {
            nodes.script("kill", host.name());
            nodes.script("start", host.name());
        }
        for (Host host : nodes.named("")) {
            assertThat(nodes.shell(host.name(), "systemctl is-system-running --wait || systemctl --failed"))
                    .isEqualTo("running");
        }
        hasNothingToDo(site);
    }

    /** The tour uses a real certificate authority. Here, the host runs a test authority. */
    @Test
    void webServerFromTheTourGetsNoWarningAndResponds() throws IOException {
        nodes.reset(CANARY);
        Map<String, Node> prepared = TypeSteps.read(Files.readString(READY.resolve("nginx.yaml")));
        nodes.shell(
                CANARY,
                "apt-get -q update && apt-get -q -y install " + String.join(" ", TypeSteps.list(prepared, "packages")));
        nodes.shell(CANARY, "set -e\n" + TypeSteps.scalar(prepared, "before").replace("useradd ann", ""));
        ExampleSite site = ExampleSite.copy(READY.resolve("web-server"), scratch, nodes.host(CANARY))
                .node(nodes.host(CANARY), "web", "deploy")
                .file(
                        "data/modules/nginx.yaml",
                        "nginx: {acme: {directory: 'https://localhost:14000/dir', ca_file: /etc/pebble.pem}}\n");

        String validate = "suil validate --strict";
        String apply = "suil apply --all --confirm";
        for (String command : List.of(validate, "suil apply --all --dry-run", validate, apply, apply)) {
            SuilCommand.Result result = site.suil().line(command);
            assertThat(result.exit()).as(result.all()).isZero();
            assertThat(result.all())
                    .as(command)
                    .doesNotContainIgnoringCase("warning")
                    .doesNotContain("optional");
        }
        hasNothingToDo(site);

        assertThat(nodes.shell(CANARY, """
                set -e
                runuser -u ann -- sh -c 'echo hello >/srv/www/index.html'
                curl -fsS --cacert /etc/pebble.pem https://localhost:15000/roots/0 >/root/authority.pem
                curl -fsS --cacert /root/authority.pem https://www.example.com/
                systemctl start restic-backup
                restic-backup dump latest /srv/www/index.html""")).endsWith("hello\nhello");
    }

    /** The example with the addresses of the real hosts. */
    private ExampleSite fleet() throws IOException {
        ExampleSite site = ExampleSite.copy(EXAMPLE, scratch, nodes.host(PROXY));
        for (String name : List.of(PROXY, CANARY, WEB, DATABASE, OPERATIONS)) {
            Host host = nodes.host(name);
            String text = Files.readString(EXAMPLE.resolve("data/nodes/" + name + ".yaml"));
            String connection = "ssh_host: " + host.address() + ", ssh_key: " + host.identityFile()
                    + ", ssh_known_hosts_file: " + host.knownHosts();
            site.file(
                    "data/nodes/" + name + ".yaml",
                    text.replaceFirst("ssh_host: [0-9.]+", connection)
                            .replaceFirst("address: [0-9.]+", "address: " + host.address()));
        }
        String network = nodes.host(PROXY).address().replaceFirst("[0-9]+$", "0/24");
        for (String role : List.of("database", "operations")) {
            String file = "data/roles/" + role + ".yaml";
            site.file(file, Files.readString(EXAMPLE.resolve(file)).replace("192.0.2.0/24", network));
        }
        return site;
    }

    private static void hasNothingToDo(ExampleSite site) {
        SuilCommand.Result again = site.suil().run("apply", "--all", "--dry-run", "--detailed-exit-code");
        assertThat(again.exit()).as(again.all()).isZero();
    }

    /** The open TCP ports of a host, as seen from another host. */
    private List<Integer> open(String host) {
        String found = nodes.shell(
                WEB, "nmap -n -Pn -p- --min-rate 5000 -oG - " + nodes.host(host).address());
        return Pattern.compile("([0-9]+)/open/tcp")
                .matcher(found)
                .results()
                .map(port -> Integer.valueOf(port.group(1)))
                .collect(Collectors.toList());
    }
}
