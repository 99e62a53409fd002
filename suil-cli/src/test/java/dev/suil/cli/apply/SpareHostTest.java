package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run at an address from {@code --set} saves its facts apart from those of the node. */
@Tag(Tier.VERIFY)
final class SpareHostTest extends PruningHost {

    @ParameterizedTest
    @CsvSource({
        "apply --all --dry-run, deployment.ssh_port",
        "apply --all --confirm, deployment.ssh_port",
        "facts --all, deployment.ssh_port",
        "apply --all --confirm, net.port"
    })
    void factsStayThoseOfTheRealHost(String command, String path) throws IOException {
        write("data/nodes/a.yaml", "role: web\ndeployment: {ssh_port: !REF '{net.port}'}\nnet: {port: 1}");
        module("m", "facts: {id: {command: cat HOST/id}}\nresources: [{file: HOST/conf, content: '{{ facts.id }}'}]");
        Files.writeString(host.resolve("id"), "spare");
        write("facts/a/suil.yaml", "family: debian\nrelease: '9'");
        Map<Path, String> before = facts();

        assertThat(suil(0, command + " --set " + path + "=" + node.deployment().get("ssh_port")))
                .contains("changes the address of a");

        assertThat(facts()).isEqualTo(before);
    }

    @Test
    void otherOverridesSaveFacts() throws IOException {
        resources();

        assertThat(suil(0, "apply --all --dry-run --set deployment.ssh_connect_timeout=20"))
                .doesNotContain("address");
        assertThat(workspace().resolve("facts/a/host.yaml")).exists();
    }

    @Test
    void nodeWithoutAnAddressLooksUpTheFactsFromTheSetOne() throws IOException {
        Path common = workspace().resolve("data/common.yaml");
        Files.writeString(common, Files.readString(common).replaceFirst("\"ssh_host\":\"[^\"]*\",", ""));
        looksUpItsId("first");
        String set = " --set deployment.ssh_host=" + node.deployment().get("ssh_host");

        assertThat(suil(0, "facts --all" + set)).doesNotContain("unknown");
        suil(0, "apply --all --confirm --set m.other=1" + set);

        assertThat(host.resolve("conf")).hasContent("first");
        assertThat(suil(0, "config --node a")).contains("first");
        assertThat(suil(0, "validate")).doesNotContain("not checked");
    }

    @Test
    void factsOfASpareHostServeOnlyRunsAtItsAddress() throws IOException {
        looksUpItsId("real");
        suil(0, "facts --all");
        String set = " --set deployment.ssh_config_file=/dev/null";
        assertThat(suil(0, "config --node a" + set)).contains("real");
        Files.writeString(host.resolve("id"), "spare");

        assertThat(suil(0, "facts --all" + set)).doesNotContain("look up");

        assertThat(suil(0, "config --node a" + set)).contains("spare");
        assertThat(suil(0, "config --node a")).contains("real");
        assertThat(suil(0, "config --node a --set m.other=1")).contains("real");
        assertThat(suil(0, "config --node a --set deployment.ssh_port=1")).contains("real");
        write("data/nodes/a.yaml", "{role: web, deployment: {ssh_config_file: /dev/null}}");
        assertThat(suil(0, "config --node a" + set)).contains("real");
    }

    @Test
    void nodeWithAnAddressNeverGetsTheFactsOfASpareHost() throws IOException {
        looksUpItsId("spare");

        suil(0, "facts --all --set deployment.ssh_config_file=/dev/null");

        assertThat(suil(3, "apply --all --confirm")).contains("suil facts");
    }

    private void looksUpItsId(String id) throws IOException {
        write("data/roles/web.yaml", "modules: [m]\nm: {other: 0, ids: !LOOKUP {fact: m.id, self: include}}");
        module("m", "facts: {id: {command: cat HOST/id}}\nresources: [{file: HOST/conf, content: '{{ ids[0] }}'}]");
        Files.writeString(host.resolve("id"), id);
    }

    private Map<Path, String> facts() throws IOException {
        Map<Path, String> texts = new HashMap<>();
        try (Stream<Path> files = Files.walk(workspace().resolve("facts/a"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.put(file, Files.readString(file));
            }
        }
        return texts;
    }
}
