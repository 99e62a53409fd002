package dev.suil.cli.modules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.pasts.LawRun;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.types.TypeSteps;
import dev.suil.testing.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.api.lowlevel.Serialize;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.nodes.Node;

/** Applies a ready module on its own to new hosts, as its file in {@code nodes/ready} says, and prunes it. */
public final class ReadyRun {

    /** The modules that are no part of {@code base}. */
    public static final List<String> SERVERS = List.of(
            "app",
            "haproxy",
            "mariadb",
            "nginx",
            "node-exporter",
            "postgresql",
            "prometheus",
            "redis",
            "restic",
            "unbound");

    private static final Path FILES = Path.of("src/test/resources/nodes/ready");
    private static final Path MODULES = Path.of("../suil-core/src/main/resources/dev/suil/modules");
    private static final Set<String> KEYS =
            Set.of("releases", "packages", "before", "data", "works", "change", "then", "service", "left");

    private final RealNodes nodes = RealNodes.of();
    private final Path scratch;

    public ReadyRun(Path scratch) {
        this.scratch = scratch;
    }

    static Stream<String> modules() throws IOException {
        try (Stream<Path> files = Files.list(FILES)) {
            return files
                    .map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".yaml"))
                    .map(name -> name.substring(0, name.length() - ".yaml".length()))
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    public void check(String module, List<String> releases, String... pasts) throws IOException {
        Map<String, Node> test = TypeSteps.read(Files.readString(FILES.resolve(module + ".yaml")));
        assertThat(KEYS).containsAll(test.keySet());
        List<String> hosts = releases.stream()
                .filter(release -> !test.containsKey("releases")
                        || TypeSteps.list(test, "releases").contains(release))
                .map(LawRun::host)
                .toList();
        String packages = String.join(" ", TypeSteps.list(test, "packages"));
        Hosts.current().resetWith(pasts.length > 0 ? "" : packages, hosts.toArray(String[]::new));
        ExampleSite site = ExampleSite.copy(FILES.resolve("empty"), scratch, nodes.host(hosts.get(0)))
                .file("modules.yaml", "modules: {" + module + ": {builtin: true}}\n");
        if (module.equals("postgresql")) {
            // The versions that the mirror has for these systems.
            site.file("data/os/debian/22.04.yaml", "postgresql: {version: 13}\n")
                    .file("data/os/debian/forky.yaml", "postgresql: {version: 18}\n");
        }
        for (String host : hosts) {
            site.node(nodes.host(host), "server", "deploy", "  workspace: ours");
            Stream.of(pasts).forEach(past -> nodes.script("past", host, past));
            if (pasts.length > 0) {
                nodes.shell(host, "apt-get -q update && apt-get -q -y install " + packages);
            }
            nodes.shell(host, "set -e\n" + TypeSteps.scalar(test, "before"));
        }

        String data = test.containsKey("data")
                ? "modules: [" + module + "]\n" + block(test, "data")
                : Files.readString(MODULES.resolve(module).resolve("example.yaml"));
        applied(site, data);
        answers(hosts, TypeSteps.scalar(test, "works"));

        if (test.containsKey("change")) {
            applied(site, "modules: [" + module + "]\n" + block(test, "change"));
            answers(hosts, TypeSteps.scalar(test, "then"));
        }
        if (test.containsKey("service")) {
            String service = TypeSteps.scalar(test, "service");
            hosts.forEach(host -> nodes.shell(host, "systemctl stop " + service));
            site.apply("--role", "server");
            hosts.forEach(host -> assertThat(nodes.shell(host, "systemctl is-active " + service))
                    .isEqualTo("active"));
        }

        site.file("data/roles/server.yaml", "modules: []\n");
        SuilCommand.Result without = site.apply("--role", "server", "-v");
        assertThat(without.all()).containsIgnoringCase("no longer declared").contains(TypeSteps.list(test, "left"));

        site.apply("--role", "server", "--prune");
        assertThat(site.apply("--role", "server", "--prune").all()).contains("nothing to do");
        if (test.containsKey("service") && !module.matches("firewall|upgrades")) {
            String active = "systemctl is-active " + TypeSteps.scalar(test, "service") + " || :";
            hosts.forEach(host -> assertThat(nodes.shell(host, active)).isNotEqualTo("active"));
        }
    }

    /** Applies the role's data. The dry run must predict the same changes, and a second run must have nothing to do. */
    private static void applied(ExampleSite site, String role) {
        site.file("data/roles/server.yaml", role);
        SuilCommand.Result dry = site.suil().run("apply", "--role", "server", "--dry-run", "--detailed-exit-code");
        assertThat(dry.exit()).as(dry.all()).isEqualTo(4);
        site.apply("--role", "server", "--parallel", "2");
        SuilCommand.Result again = site.suil().run("apply", "--role", "server", "--dry-run", "--detailed-exit-code");
        assertThat(again.exit()).as(again.all()).isZero();
    }

    private void answers(List<String> hosts, String script) {
        assertThat(script).isNotBlank();
        hosts.forEach(host -> nodes.shell(host, "set -e\n" + script));
    }

    /** The data under {@code key}, with the anchors that it uses from elsewhere in the file. */
    private static String block(Map<String, Node> test, String key) {
        DumpSettings settings = DumpSettings.builder().build();
        List<Event> events = new Serialize(settings).serializeOne(Objects.requireNonNull(test.get(key)));
        return new Present(settings).emitToString(events.iterator());
    }
}
