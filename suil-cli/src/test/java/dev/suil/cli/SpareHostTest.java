package dev.suil.cli;

import static org.assertj.core.api.Assertions.assertThat;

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

/** A run at an address from {@code --set} leaves the saved facts of the node alone. */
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

    private Map<Path, String> facts() throws IOException {
        Map<Path, String> texts = new HashMap<>();
        try (Stream<Path> files = Files.walk(workspace().resolve("facts"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.put(file, Files.readString(file));
            }
        }
        return texts;
    }
}
