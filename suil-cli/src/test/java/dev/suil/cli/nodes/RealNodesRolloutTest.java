package dev.suil.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.SuilCommand;
import dev.suil.cli.documents.FollowedPage;
import dev.suil.cli.nodes.RealNodes.Host;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Two web servers behind a load balancer, as in the page on operations. They change while a client uses them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RealNodesRolloutTest {

    private static final String LB = "lb-01.example.com";
    private static final String ONE = "web-01.example.com";
    private static final String TWO = "web-02.example.com";

    private final RealNodes nodes = RealNodes.orSkip(LB, ONE, TWO);

    private Path scratch;
    private Path workspace;

    @BeforeAll
    void followThePage(@TempDir Path temporary) throws IOException {
        scratch = temporary;
        nodes.reset(LB, ONE, TWO);
        workspace = Files.createDirectory(scratch.resolve("workspace"));
        write("data/roles/web.yaml", "modules: [web, health]");
        write(
                "data/roles/lb.yaml",
                "modules: [proxy]",
                "proxy: {servers: !LOOKUP {field: web.address, format: 'server {node} {value}:80 check inter 200ms'}}");
        for (String name : List.of(LB, ONE, TWO)) {
            Host host = nodes.host(name);
            write(
                    "data/nodes/" + name + ".yaml",
                    "role: " + name.replaceAll("-.*", ""),
                    "deployment:",
                    "  ssh_host: " + host.address(),
                    "  ssh_user: deploy",
                    "  ssh_key: " + host.identityFile(),
                    "  ssh_known_hosts_file: " + host.knownHosts(),
                    "  ssh_connect_timeout: 5",
                    name.equals(LB) ? "" : "web: {address: " + host.address() + "}");
        }
        write(
                "modules/web/module.yaml",
                "resources:",
                "  - package: [nginx-light, curl]",
                "  - file: /etc/nginx/sites-available/default",
                "    template: site.conf",
                "    notify: restart nginx",
                "  - service: nginx",
                "    running: yes");
        write(
                "modules/web/templates/site.conf",
                "server {",
                "  listen 80;",
                "  location / { return 200 '{{ greeting }}'; }",
                "  location /health { return {{ health }}; }",
                "}");
        write(
                "modules/proxy/module.yaml",
                "resources:",
                "  - package: [haproxy, socat]",
                "  - file: /etc/haproxy/haproxy.cfg",
                "    template: haproxy.cfg",
                "    notify: restart haproxy",
                "  - service: haproxy",
                "    running: yes");
        write(
                "modules/proxy/templates/haproxy.cfg",
                "global",
                "  stats socket /run/haproxy/admin.sock mode 660 level admin",
                "defaults",
                "  mode http",
                "  timeout connect 5s",
                "  timeout client 10s",
                "  timeout server 10s",
                "frontend all",
                "  bind :80",
                "  default_backend shop",
                "backend shop",
                "{% for server in servers %}",
                "  {{ server }}",
                "{% endfor %}");
        site("hello", 200);
        write("data/common.yaml", "lookups: workspace");
        write("modules/health/module.yaml", "resources: []");
        assertThat(suil("apply", "--role", "lb", "--confirm")).isZero();

        FollowedPage.of(Path.of("../docs/reference/operations.md")).follow(SuilCommand.in(workspace, scratch), true);
    }

    @BeforeEach
    void works() throws IOException {
        site("hello", 200);
        assertThat(suil("apply", "--all", "--confirm")).isZero();
    }

    @AfterEach
    void heal() {
        nodes.script("heal", ONE);
    }

    @Test
    void aClientSeesNoFailedRequestDuringAGoodChange() throws Exception {
        try (Client client = new Client(nodes.host(LB).address())) {
            site("welcome", 200);

            assertThat(suil("apply", "--role", "web", "--confirm")).isZero();

            RealNodes.await("the new page", () -> client.last().equals("welcome"));
            assertThat(client.failures).isEmpty();
            assertThat(client.requests).hasValueGreaterThan(20);
        }
    }

    @Test
    void oneHostOfTwoStaysUpOnABadChangeAndTheOtherComesBackWithTheFix() throws Exception {
        try (Client client = new Client(nodes.host(LB).address())) {
            site("broken", 503);

            SuilCommand.Result bad = SuilCommand.in(workspace, scratch).run("apply", "--role", "web", "--confirm");

            assertThat(bad.exit()).as(bad.all()).isEqualTo(1);
            assertThat(bad.out()).contains("1 failed, 1 not reached");
            assertThat(client.last()).isEqualTo("hello");
            assertThat(client.failures).isEmpty();
            assertThat(servers()).contains(ONE + " 1").contains(TWO + " 0");

            site("fixed", 200);
            assertThat(suil("apply", "--role", "web", "--confirm")).isZero();
            assertThat(servers()).contains(ONE + " 0").contains(TWO + " 0");
            assertThat(client.failures).isEmpty();
        }
    }

    @Test
    void aDeadHostHidesNoOther() throws IOException {
        nodes.script("cut", ONE, "unreachable");
        site("welcome", 200);

        for (String[] reading : new String[][] {{"facts", "--all"}, {"apply", "--all", "--dry-run"}}) {
            SuilCommand.Result result = SuilCommand.in(workspace, scratch).run(reading);
            assertThat(result.exit()).as(result.all()).isEqualTo(1);
            assertThat(result.out()).contains("1 failed").doesNotContain("not reached");
        }
        SuilCommand.Result stopped = SuilCommand.in(workspace, scratch).run("apply", "--role", "web", "--confirm");
        assertThat(stopped.out()).contains("1 failed, 1 not reached");
        SuilCommand.Result on =
                SuilCommand.in(workspace, scratch).run("apply", "--role", "web", "--confirm", "--keep-going");
        assertThat(on.exit()).isEqualTo(1);
        assertThat(on.out()).contains("1 changed, 1 failed");
    }

    /** The servers in haproxy, each with 1 if an operator took it out of service, else 0. */
    private String servers() {
        return nodes.shell(
                LB,
                "echo 'show servers state shop' | socat - /run/haproxy/admin.sock | awk '$4 ~ /^web/ {print $4, $7 % 2}'");
    }

    private void site(String greeting, int health) throws IOException {
        write("data/modules/web.yaml", "web: {greeting: " + greeting + ", health: " + health + "}");
    }

    private int suil(String... arguments) {
        SuilCommand.Result result = SuilCommand.in(workspace, scratch).run(arguments);
        assertThat(result.exit()).as(result.all()).isZero();
        return result.exit();
    }

    private void write(String file, String... lines) throws IOException {
        Path path = workspace.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, String.join("\n", lines) + "\n");
    }

    /** Requests the page every 50 ms. */
    private static final class Client implements AutoCloseable {
        private final HttpClient http =
                HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(10)).build();
        private final HttpRequest request;
        private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        private final Queue<String> failures = new ConcurrentLinkedQueue<>();
        private final AtomicInteger requests = new AtomicInteger();
        private volatile String last = "";

        Client(String address) {
            request = HttpRequest.newBuilder(URI.create("http://" + address + "/"))
                    .timeout(Duration.ofSeconds(10))
                    .build();
            timer.scheduleAtFixedRate(this::ask, 0, 50, TimeUnit.MILLISECONDS);
            RealNodes.await("the first answer", () -> !last.isEmpty());
        }

        private void ask() {
            requests.incrementAndGet();
            try {
                HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() != 200) {
                    failures.add("status " + response.statusCode());
                }
                last = response.body();
            } catch (IOException e) {
                failures.add(e.toString());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        String last() {
            return last;
        }

        @Override
        public void close() {
            timer.shutdownNow();
        }
    }
}
