package dev.suil.cli.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.Debs;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;

/**
 * After each kind of edit to an application, a client of its container sees the new behaviour, or the apply fails.
 */
@ParameterizedClass(name = "{0} {1}")
@SampleSource("programs")
@Tag(Tier.SUBJECT)
@Tag(Subject.CONTAINERS)
@Needs(
        hosts = {"web-01", "web-03@trixie"},
        packages = {Debs.PODMAN, "docker-compose"},
        programs = "curl")
class RealNodesComposeEditsTest {

    private static final String FOLDER = "/opt/compose/edits/";

    /** The services {@code web} and {@code other}, each with more settings, and the rest of the file. */
    private static final String FILE = """
            services:
              web: {ports: ["8080:80"], %s}
              other: {ports: ["8081:80"], %s}
            %s""";

    private static final String IMAGE = "image: 'localhost/shop:1', ";

    /** Removes what a test leaves, which is much faster than a new host. */
    private static final String CLEAR = """
            systemctl disable --now suil-compose-edits
            for round in 1 2 3; do $engine rm -f $($engine ps -aq); done
            $engine pod rm -a
            $engine network prune -f
            $engine volume rm $($engine volume ls -q)
            $engine rmi -f localhost/app:1
            rm -rf /var/lib/suil /opt/compose /srv/edits /etc/systemd/system/suil-compose-*
            systemctl daemon-reload
            mkdir -p /srv/edits /opt/compose/edits/app
            """;

    private final RealNodes nodes = RealNodes.of();
    private final Map<String, String> files = new LinkedHashMap<>();

    @TempDir
    private Path scratch;

    @Parameter(0)
    private String node = "";

    @Parameter(1)
    private String program = "";

    private String host = "";
    private String engine = "";
    private @Nullable ExampleSite site;

    static Stream<Arguments> programs() {
        return Stream.of(
                Arguments.of("web-03", "docker-compose"),
                Arguments.of("web-03", "podman-compose"),
                Arguments.of("web-01", "docker-compose"),
                Arguments.of("web-01", "podman-compose"));
    }

    @BeforeEach
    void prepareHost() {
        host = node + ".example.com";
        engine = node.startsWith("vm-") ? "docker" : "podman";
        if (!RealNodes.of(host).shell(host, "cat /srv/program 2>/dev/null || :").equals(program)) {
            String packages =
                    engine.equals("docker") ? "docker.io" : "podman crun netavark aardvark-dns iptables nftables";
            nodes.resetWith(packages + " " + program + " busybox-static curl", host);
            nodes.script("past", host, "container-images");
            nodes.shell(host, "! command -v dockerd || systemctl enable --now docker");
            nodes.shell(host, engine + " import -c 'CMD [\"sh\", \"/run.sh\"]' /srv/images/1.tar localhost/shop:1");
            nodes.shell(host, "echo " + program + " >/srv/program");
        }
        nodes.shell(host, "exec >/dev/null 2>&1; engine=" + engine + "\n" + CLEAR);
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file("data/roles/server.yaml", "modules: [edits]\n")
                .node(nodes.host(host), "server", "deploy");
    }

    @Test
    void configsArriveOrAreRefused() {
        String web = IMAGE + "configs: [{source: inline, target: /inline}, {source: page, target: /page}]";
        String configs = "configs: {inline: {content: %s}, page: {file: ./page}}";
        files.put("page", "one");
        if (program.equals("podman-compose") || node.equals("web-01")) {
            assertThat(apply(1, web, IMAGE, configs.formatted("one")))
                    .contains("ignores the configs of the service web");
            assertThat(nodes.shell(host, "ls " + FOLDER)).isEqualTo("app");
            return;
        }
        apply(0, web, IMAGE, configs.formatted("one"));
        String other = container("other");

        apply(0, web, IMAGE, configs.formatted("two"));
        assertThat(get(8080, "inline")).isEqualTo("two");

        files.put("page", "two");
        apply(0, web, IMAGE, configs.formatted("two"));
        assertThat(get(8080, "page")).isEqualTo("two");
        assertThat(container("other")).isEqualTo(other);
        assertNothingToDo();
    }

    @Test
    void filesArriveAndABadOneLeavesTheOldContainer() {
        String web = IMAGE + "env_file: ./web.env, secrets: [key],"
                + " command: [sh, -c, 'echo $$WORD >/word; [ $$WORD != bad ] && exec sh /run.sh']";
        String secret = "secrets: {key: {file: ./%s}}";
        files.putAll(Map.of("web.env", "WORD=one", "a key", "one", "b", "three"));
        apply(0, web, IMAGE, secret.formatted("a key"));

        files.putAll(Map.of("web.env", "WORD=two", "a key", "two"));
        declare(web, IMAGE, secret.formatted("a key"));
        assertThat(site().suil().run("apply", "--all", "--dry-run").all()).contains("web files: outdated -> current");
        apply(0);
        assertThat(get(8080, "word") + get(8080, "run/secrets/key")).isEqualTo("twotwo");

        apply(0, web, IMAGE, secret.formatted("b"));
        assertThat(get(8080, "run/secrets/key")).isEqualTo("three");
        assertNothingToDo();

        files.put("web.env", "WORD=bad");
        assertThat(apply(1, web, IMAGE, secret.formatted("b"))).contains("old containers");
        assertThat(get(8080, "word")).isEqualTo("two");
        assertThat(nodes.shell(host, "cat " + FOLDER + "web.env")).isEqualTo("WORD=bad");
        assertThat(site().suil().run("apply", "--all", "--dry-run").all()).contains("web files: outdated -> current");
    }

    @Test
    void imageIsBuiltAgainForAllItsServices() {
        String shared = "image: 'localhost/app:1', ";
        String web = shared + "build: {context: ./app, args: {WORD: %s}}";
        String recipe = "FROM localhost/shop:1\nARG WORD\nCOPY page /page\nCOPY $WORD /word\n";
        files.putAll(Map.of("app/Dockerfile", recipe, "app/page", "one", "app/one", "one", "app/two", "two"));
        apply(0, web.formatted("one"), shared, "");

        apply(0, web.formatted("two"), shared, "");
        assertThat(get(8080, "word") + get(8081, "word")).isEqualTo("twotwo");

        files.put("app/page", "two");
        apply(0, web.formatted("two"), shared, "");
        assertThat(get(8080, "page") + get(8081, "page")).isEqualTo("twotwo");
        assertNothingToDo();

        files.put("app/Dockerfile", recipe + "COPY missing /\n");
        assertThat(apply(1, web.formatted("two"), shared, "")).contains("cannot build the image of the service web");
        files.put("app/Dockerfile", recipe + "CMD [\"sh\", \"-c\", \"exit 3\"]\n");
        assertThat(apply(1, web.formatted("one"), shared, "")).contains("old containers");
        assertThat(get(8080, "word") + get(8081, "word")).isEqualTo("twotwo");

        files.put("app/Dockerfile", recipe);
        apply(0, web.formatted("two"), shared, "");
        assertThat(get(8080, "word") + get(8081, "word")).isEqualTo("twotwo");
    }

    @Test
    void argumentThatOnlyEnvUsesArrives() {
        String web = "build: {context: ./app, args: {A: %s}}, command: [sh, -c, 'echo $$WORD >/word; exec sh /run.sh']";
        files.put("app/Dockerfile", "FROM localhost/shop:1\nARG A\nENV WORD=$A\n");
        apply(0, web.formatted("one"), IMAGE, "");

        apply(0, web.formatted("two"), IMAGE, "");

        assertThat(get(8080, "word")).isEqualTo("two");
    }

    @Test
    @Tag(Tier.CI)
    void serviceWithAProfileStops() {
        apply(0, IMAGE, IMAGE, "");

        assertThat(apply(0, IMAGE, IMAGE + "profiles: [debug]", "")).contains("other: present -> absent");

        assertThat(get(8080, "version") + get(8081, "version")).isEqualTo("1closed");
        assertNothingToDo();
    }

    @Test
    void networkGetsItsNewSettingsAndAVolumeRefusesThem() {
        String web = IMAGE + "networks: [back], volumes: [/unnamed, 'data:/data']";
        String rest = "networks: {back: {%s}}\nvolumes: {data: {%s}}";
        String routes = "exec $(%s) cat /proc/net/route".formatted(listing("web"));
        apply(0, web, IMAGE, rest.formatted("", ""));
        assertThat(engine(routes)).containsPattern("eth0\\s+00000000");
        engine("exec $(%s) sh -c 'echo kept >/unnamed/file'".formatted(listing("web")));

        apply(0, web, IMAGE, rest.formatted("internal: true", ""));
        assertThat(engine(routes)).doesNotContainPattern("eth0\\s+00000000");
        assertNothingToDo();

        engine("run -d --name guest --network edits_back localhost/shop:1");
        assertThat(apply(1, web, IMAGE, rest.formatted("", ""))).contains("other containers use it");
        engine("rm -f guest");
        apply(0, web, IMAGE, rest.formatted("", ""));
        assertThat(get(8080, "version")).isEqualTo("1");
        if (program.equals("docker-compose")) {
            assertThat(get(8080, "unnamed/file")).isEqualTo("kept");
        }

        assertThat(apply(1, web, IMAGE, rest.formatted("", "driver_opts: {type: tmpfs, device: tmpfs}")))
                .contains("the volume edits_data keeps the driver and options");
        assertThat(get(8080, "version")).isEqualTo("1");
    }

    @Test
    void jobRunsFirstAndOnceOrIsRefused() {
        String job = IMAGE
                + "env_file: ./job.env, volumes: ['/srv/edits:/log'], command: [sh, -c, 'echo ran >>/log/runs; exit $$STATUS']";
        String web = IMAGE + "depends_on: {other: {condition: service_completed_successfully}}";
        files.put("job.env", "STATUS=0");
        if (program.equals("podman-compose")) {
            assertThat(apply(1, web, job, "")).contains("ignores service_completed_successfully");
            assertThat(engine("ps -aq")).isEmpty();
            declare(IMAGE, job, "", "    jobs: other\n");
            apply(0);
            assertThat(nodes.shell(host, "cat /srv/edits/runs")).isEqualTo("ran");
            return;
        }
        apply(0, web, job, "");
        files.put("job.env", "STATUS=00");
        apply(0, web, job, "");
        assertThat(nodes.shell(host, "cat /srv/edits/runs")).isEqualTo("ran\nran");

        files.put("job.env", "STATUS=1");
        apply(
                1,
                web + ", command: [sh, -c, 'echo new >/log/web; exec sh /run.sh'], volumes: ['/srv/edits:/log']",
                job,
                "");
        assertThat(nodes.shell(host, "ls /srv/edits")).isEqualTo("runs");
        assertThat(get(8080, "version")).isEqualTo("1");
    }

    @Test
    void unitStopsWithoutStartingAnother() {
        // systemd ends a stop that hangs after 90 s. On an emulated host, a healthy restart takes longer than that.
        String limited = "timeout " + (node.startsWith("vm-") ? 600 : 80) + " systemctl ";
        apply(0, IMAGE + "depends_on: [other]", IMAGE, "");

        // Debian 12's podman.service can fail by itself. Only what the unit does to it counts.
        nodes.shell(host, "systemctl stop podman.service podman.socket; systemctl reset-failed");
        nodes.shell(host, limited + "stop suil-compose-edits");

        assertThat(nodes.shell(host, "systemctl is-active podman.service podman.socket suil-compose-edits || :"))
                .isEqualTo("inactive\ninactive\ninactive");
        assertThat(get(8080, "version") + get(8081, "version")).isEqualTo("closedclosed");
        nodes.shell(host, "systemctl start suil-compose-edits && " + limited + "restart suil-compose-edits");
        assertThat(get(8080, "version") + get(8081, "version")).isEqualTo("11");
    }

    private ExampleSite site() {
        return Objects.requireNonNull(site);
    }

    private void declare(String web, String other, String rest, String... fields) {
        StringBuilder module = new StringBuilder("resources:\n");
        files.forEach((name, content) ->
                module.append("  - file: " + FOLDER + name + "\n    content: |\n" + content.indent(6)));
        module.append("  - compose: edits\n" + String.join("", fields) + "    content: |\n")
                .append(FILE.formatted(web, other, rest).indent(6));
        site().file("modules/edits/module.yaml", module.toString());
    }

    private String apply(int exit, String web, String other, String rest) {
        declare(web, other, rest);
        return apply(exit);
    }

    private String apply(int exit) {
        SuilCommand.Result result = site().suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all().replaceAll("\\s+", " ");
    }

    private void assertNothingToDo() {
        SuilCommand.Result result = site().suil().run("apply", "--all", "--dry-run", "--detailed-exit-code");
        assertThat(result.exit()).as(result.all()).isZero();
    }

    private String engine(String arguments) {
        return nodes.shell(host, engine + " " + arguments);
    }

    private String listing(String service) {
        return engine + " ps -aq --filter label=com.docker.compose.service=" + service;
    }

    private String container(String service) {
        return nodes.shell(host, listing(service));
    }

    /** What this machine gets from a port of the host; {@code closed} if it gets nothing. */
    private String get(int port, String page) {
        return nodes.outside(
                host, "curl -fs -m 10 --noproxy '*' http://$ADDRESS:%d/%s || echo closed".formatted(port, page));
    }
}
