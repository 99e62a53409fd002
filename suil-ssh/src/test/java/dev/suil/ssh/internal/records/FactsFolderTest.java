package dev.suil.ssh.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FactsFolderTest {

    @Test
    void factsOfAHostAreReadAsTheyWereWritten(@TempDir Path workspace) throws IOException {
        Map<String, Object> host = Map.of(
                "cpus", 2L,
                "addresses", List.of("192.0.2.7"),
                "ipv4", Map.of("address", "192.0.2.7", "prefix", "24"),
                "ipv6", Map.of());
        FactsFolder facts = new FactsFolder(workspace);

        facts.writeHost("a", host);

        assertThat(facts.host("a")).isEqualTo(host);
    }

    @Test
    void onlyOtherFactsReplaceTheFile(@TempDir Path workspace) throws IOException {
        FactsFolder facts = new FactsFolder(workspace);
        Path file = workspace.resolve("facts/a/host.yaml");
        facts.writeHost("a", Map.of("cpus", 2L));
        Path first = Files.createLink(workspace.resolve("first"), file);

        facts.writeHost("a", Map.of("cpus", 2L));
        assertThat(Files.isSameFile(first, file)).isTrue();

        facts.writeHost("a", Map.of("cpus", 4L));
        assertThat(facts.host("a")).containsEntry("cpus", 4L);
    }
}
