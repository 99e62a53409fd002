package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.resolve.NodeCommand;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a phase's {@code before} and {@code after} commands: what runs, and on which nodes. */
final class PhaseCommandsTest {

    @TempDir
    Path folder;

    @BeforeEach
    void twoWebsBehindTwoBalancers() throws IOException {
        write("data/roles/web.yaml", "modules: [web]\nweb: {backend: shop}\nlabels: {env: prod}\n");
        write("data/roles/lb.yaml", "modules: [proxy]\nproxy: {active: yes, peers: !LOOKUP {field: web.backend}}\n");
        for (String node : new String[] {"web-01", "lb-01", "lb-02"}) {
            write("data/nodes/" + node + ".yaml", "role: " + node.replaceAll("-.*", "") + "\n");
            write("facts/" + node + "/suil.yaml", "family: debian\nrelease: 12\n");
        }
    }

    @Test
    void commandRunsOnNodesOutsideTheRunWithTheDataOfTheChangedNode() throws IOException {
        phase("{on: {role: lb}, command: 'disable {{ web.backend }}/{{ node.name }} {{ os.family }}'}");

        NodeCommand command = before();

        assertThat(command.command()).isEqualTo("disable shop/web-01 debian");
        assertThat(command.on()).extracting(Node::name).containsExactly("lb-01", "lb-02");
        assertThat(command.place()).hasToString("data/common.yaml:3:39");
    }

    @Test
    void everyConditionKeyWorksAsASelector() throws IOException {
        for (String on : new String[] {
            "node: 'lb-0*'", "module: proxy", "field: proxy.active", "{field: proxy.peers.0, equals: shop}"
        }) {
            phase("{on: {" + on.replaceAll("[{}]", "") + "}, command: x}");
            assertThat(before().on()).as(on).hasSize(2);
        }
        phase("{on: {label.env: prod}, command: x}");
        assertThat(before().on()).extracting(Node::name).containsExactly("web-01");
    }

    @Test
    void selectorWithoutNodesIsReported() throws IOException {
        phase("{on: {role: lbs}, command: x}");

        assertThatThrownBy(this::before)
                .isInstanceOf(SuilException.class)
                .hasMessageContaining("data/common.yaml:3:")
                .hasMessageContaining("selects no node")
                .hasMessageContaining("phase.bad");
    }

    @Test
    void misspeltVariableIsReported() throws IOException {
        phase("{on: {role: lb}, command: 'disable {{ nod.name }}'}");

        assertThatThrownBy(this::before)
                .isInstanceOf(SuilException.class)
                .hasMessageContaining("data/common.yaml:3:")
                .hasMessageContaining("nod")
                .hasMessageContaining("phase.bad");
    }

    @Test
    void aSecretIsRefused() throws Exception {
        String key = Age.newKey().recipient();
        String secret = Base64.getEncoder().encodeToString(Age.encrypt(new byte[] {'x'}, Recipients.parse(key)));
        write("data/nodes/web-01.yaml", "role: web\nweb: {token: !ENC[" + secret + "]}\n");
        phase("{on: {role: lb}, command: 'disable {{ web.token }}'}");

        assertThatThrownBy(this::before)
                .isInstanceOf(SuilException.class)
                .hasMessageContaining("data/common.yaml:3:")
                .hasMessageContaining("contains a secret");
    }

    @Test
    void brokenNodeThatMayMatchTheSelectorIsReported() throws IOException {
        phase("{on: {role: lb}, command: x}");
        write("data/nodes/lb-03.yaml", "role: [\n");

        assertThatThrownBy(this::before).isInstanceOf(SuilException.class).hasMessageContaining("lb-03.yaml");
    }

    private NodeCommand before() {
        Directory directory = Suil.open(folder).resolve(Run.node("web-01"), Map.of());
        Node web = directory.node("web-01").orElseThrow();
        assertThat(ResolvedRun.of(directory).after(web)).isEmpty();
        return ResolvedRun.of(directory).before(web).orElseThrow();
    }

    private void phase(String before) throws IOException {
        write("data/common.yaml", "phases:\n  - name: main\n    before: " + before + "\n");
    }

    private void write(String file, String text) throws IOException {
        Path path = folder.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
