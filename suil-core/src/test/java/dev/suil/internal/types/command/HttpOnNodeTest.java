package dev.suil.internal.types.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.suil.internal.types.Items;
import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.internal.types.ReferenceTest;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** Tests against a real web server, using each node's own client: curl or BusyBox wget. */
class HttpOnNodeTest {

    private HttpServer server;
    private String url;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
        // The request path sets the response status.
        server.createContext("/", exchange -> {
            int status = Integer.parseInt(exchange.getRequestURI().getPath().substring(1));
            byte[] body = "all is ready\n".getBytes(UTF_8);
            exchange.getResponseHeaders().add("Location", "/200");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @OnEveryNode
    void expectedResponseNeedsNoWaiting(LocalNode node) {
        assertThat(plan(node, "200", Map.of())).isEqualTo(Plan.nothing());
        assertThat(plan(node, "200", Map.of("contains", "is ready"))).isEqualTo(Plan.nothing());
        assertThat(plan(node, "404", Map.of("status", List.of("200", "404")))).isEqualTo(Plan.nothing());
        assertThat(plan(node, "302", Map.of("status", "302"))).isEqualTo(Plan.nothing());
    }

    @OnEveryNode
    @Tag(Tier.CI)
    @Tag(Subject.TYPES)
    void failureShowsTheLastResponse(LocalNode node) {
        assertThat(failure(node, url + "503", Map.of()))
                .startsWith("it was not ready after 1 s: it answers with 503")
                .endsWith(", not with 200\n");
        assertThat(failure(node, url + "302", Map.of())).contains("answers with 302");
        assertThat(failure(node, url + "200", Map.of("contains", "HTTP"))).contains("without the string in 'contains'");
        assertThat(failure(node, "http://127.0.0.1:1/", Map.of())).containsIgnoringCase("connect");
    }

    @OnEveryNode
    void serverWithoutAValidCertificateIsAFailure(LocalNode node) throws IOException {
        try (ServerSocket plain = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread answers = new Thread(() -> {
                while (!plain.isClosed()) {
                    try (Socket socket = plain.accept()) {
                        socket.getOutputStream().write("this is not TLS\n".getBytes(UTF_8));
                    } catch (IOException e) {
                        // The client disconnected, or the test has ended.
                    }
                }
            });
            answers.start();
            assertThat(failure(node, "https://127.0.0.1:" + plain.getLocalPort() + "/", Map.of()))
                    .containsPattern("after 1 s: .*(SSL|cannot check certificates)");
        }
    }

    private static void needsAClient(LocalNode node) {
        assumeTrue(
                node.run(Operation.of("look", "command -v curl || command -v wget"))
                                .status()
                        == 0,
                "needs curl or wget");
    }

    private Plan plan(LocalNode node, String path, Map<String, Object> fields) {
        needsAClient(node);
        Resource resource = Items.declare("http", List.of(url + path), fields, ReferenceTest.DEBIAN)
                .get(0);
        return resource.plan(node.read(resource), false);
    }

    private static String failure(LocalNode node, String url, Map<String, Object> fields) {
        needsAClient(node);
        Map<String, Object> soon = new HashMap<>(fields);
        soon.put("timeout", "1");
        Resource resource =
                Items.declare("http", List.of(url), soon, ReferenceTest.DEBIAN).get(0);
        LocalNode.Output output =
                node.run(resource.plan(node.read(resource), false).operations().get(0));
        assertThat(output.status()).isNotZero();
        return output.err();
    }
}
