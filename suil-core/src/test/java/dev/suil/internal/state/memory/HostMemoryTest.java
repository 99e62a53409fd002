package dev.suil.internal.state.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.state.stored.StateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HostMemoryTest {

    private static final HostMemory MEMORY = new HostMemory(
            Map.of("web", "sha256:1"),
            Map.of("web", Set.of("file /etc/motd", "service nginx")),
            Set.of("file /etc/key"),
            Map.of("web.peers", Set.of("a", "b")),
            true);

    @Test
    void memorySurvivesARoundTrip() throws IOException {
        assertThat(parse(MEMORY.json())).isEqualTo(MEMORY);
        assertThat(parse(HostMemory.NONE.json())).isEqualTo(HostMemory.NONE);
    }

    @Test
    void insertionOrderDoesNotMatter() {
        HostMemory one = new HostMemory(Map.of(), Map.of(), new LinkedHashSet<>(List.of("a", "b")), Map.of(), false);
        HostMemory other = new HostMemory(Map.of(), Map.of(), new LinkedHashSet<>(List.of("b", "a")), Map.of(), false);

        assertThat(one).isEqualTo(other);
        assertThat(one.json()).isEqualTo(other.json());
    }

    @Test
    void fieldsFromNewerVersionsAreIgnored() throws IOException {
        assertThat(parse(MEMORY.json().replaceFirst("\\{", "{\"later\":{\"a\":[1]},")))
                .isEqualTo(MEMORY);
    }

    @Test
    void nodesThatManyLookupsShareAreWrittenOnce() throws IOException {
        Set<String> fleet = IntStream.range(0, 5000)
                .mapToObj("node-%04d.example.com"::formatted)
                .collect(Collectors.toSet());
        Map<String, Set<String>> lookups = IntStream.range(0, 100)
                .mapToObj(i -> "dns.zone" + i)
                .collect(Collectors.toMap(path -> path, path -> fleet));
        HostMemory memory = new HostMemory(Map.of(), Map.of(), Set.of(), lookups, false);

        assertThat(memory.json()).hasSizeLessThan(200_000);
        assertThat(parse(memory.json())).isEqualTo(memory);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "[]",
                "nonsense",
                "{\"digests\":[]}",
                "{\"digests\":{\"a\":1}}",
                "{\"secrets\":[[\"a\"]]}",
                "{\"secrets\":[\"a\"",
                "{\"nodes\":[[\"a\"]],\"lookups\":{\"web.peers\":1}}",
                "{\"nodes\":[],\"lookups\":{\"web.peers\":-1}}"
            })
    void invalidHostStateIsRefused(String text) {
        assertThatThrownBy(() -> parse(text)).isInstanceOf(IOException.class);
    }

    private static HostMemory parse(String json) throws IOException {
        return StateFile.read(json.getBytes(StandardCharsets.UTF_8));
    }
}
