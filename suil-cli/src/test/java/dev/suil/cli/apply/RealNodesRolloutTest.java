package dev.suil.cli.apply;

import static dev.suil.cli.documents.CookbookFleet.LB;
import static dev.suil.cli.documents.CookbookFleet.ONE;
import static dev.suil.cli.documents.CookbookFleet.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.documents.CookbookFleet;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Two web servers behind a load balancer, as in the cookbook. They change while a client uses them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = {"lb-01", "web-01", "web-02"})
final class RealNodesRolloutTest {

    private final RealNodes nodes = RealNodes.of(LB, ONE, TWO);

    private CookbookFleet fleet;

    @BeforeAll
    void followThePage(@TempDir Path home) throws IOException {
        nodes.reset(LB, ONE, TWO);
        fleet = CookbookFleet.in(home, nodes);
        fleet.page().section("Roll out with a health check").follow(fleet.suil(), false);
        fleet.follow("Drain from a load balancer");
    }

    @BeforeEach
    void works() throws IOException {
        site("hello", 80);
        assertThat(suil("apply", "--all", "--confirm")).isZero();
        fleet.awaitServers(ONE + " UP", TWO + " UP");
    }

    @AfterEach
    void heal() {
        nodes.script("heal", ONE);
    }

    @Test
    void aClientSeesNoFailedRequestDuringAGoodChange() throws Exception {
        try (Client client = new Client(nodes.host(LB).address())) {
            site("welcome", 80);

            assertThat(suil("apply", "--role", "web", "--confirm")).isZero();

            RealNodes.await("the new page", () -> client.last().equals("welcome"));
            assertThat(client.failures).isEmpty();
            assertThat(client.requests).hasValueGreaterThan(20);
        }
    }

    @Test
    void oneHostOfTwoStaysUpOnABadChangeAndTheOtherComesBackWithTheFix() throws Exception {
        try (Client client = new Client(nodes.host(LB).address())) {
            site("broken", 8080);

            SuilCommand.Result bad = fleet.suil().run("apply", "--role", "web", "--confirm");

            assertThat(bad.exit()).as(bad.all()).isEqualTo(1);
            assertThat(bad.out()).contains("1 failed, 1 not reached");
            assertThat(client.last()).isEqualTo("hello");
            assertThat(client.failures).isEmpty();
            fleet.awaitServers(ONE + " MAINT", TWO + " UP");

            site("fixed", 80);
            assertThat(suil("apply", "--role", "web", "--confirm")).isZero();
            fleet.awaitServers(ONE + " UP", TWO + " UP");
            assertThat(client.failures).isEmpty();
        }
    }

    @Test
    void deadHostDoesNotHideOtherHosts() throws IOException {
        nodes.script("cut", ONE, "unreachable");
        site("welcome", 80);

        for (String[] reading : new String[][] {{"facts", "--all"}, {"apply", "--all", "--dry-run"}}) {
            SuilCommand.Result result = fleet.suil().run(reading);
            assertThat(result.exit()).as(result.all()).isEqualTo(1);
            assertThat(result.out()).contains("1 failed").doesNotContain("not reached");
        }
        SuilCommand.Result stopped = fleet.suil().run("apply", "--role", "web", "--confirm");
        assertThat(stopped.out()).contains("1 failed, 1 not reached");
        SuilCommand.Result on = fleet.suil().run("apply", "--role", "web", "--confirm", "--keep-going");
        assertThat(on.exit()).isEqualTo(1);
        assertThat(on.out()).contains("1 changed, 1 failed");
    }

    private void site(String greeting, int port) throws IOException {
        Files.writeString(
                fleet.suil().folder().resolve("data/roles/web.yaml"),
                "modules: [web, health]\nweb: {greeting: " + greeting + ", port: " + port + "}\n");
    }

    private int suil(String... arguments) {
        SuilCommand.Result result = fleet.suil().run(arguments);
        assertThat(result.exit()).as(result.all()).isZero();
        return result.exit();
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
