package dev.suil.internal.resolve.phase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.Directory;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.data.Origin;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.ResolvedPhase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plan puts node b into the phase first, and node a into the phase main. It does not have node c. */
final class AssignedPhasesTest {

    @TempDir
    Path folder;

    private Directory resolve(String phases) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("data/roles")).resolve("web.yaml"), "modules: []");
        for (String node : List.of("a", "b", "c")) {
            Files.writeString(
                    Files.createDirectories(folder.resolve("data/nodes")).resolve(node + ".yaml"), "role: web");
        }
        Files.writeString(folder.resolve("data/common.yaml"), "phases: " + phases);
        AssignedPhases assigned = new AssignedPhases(
                List.of("first", "main"), Map.of("b", "first", "a", "main"), Origin.file("plans.nix"), List.of());
        return WorkspaceFacade.layered(Suil.open(folder)).with(assigned).resolve(Run.all(), Map.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            []                                              | first[b] main[a, c]
            [{name: rest}]                                  | first[b] main[a] rest[c]
            [{name: web, when: {role: web}}, {name: main}]  | first[b] web[c] main[a]
            [{name: rest}, {name: first}, {name: main}]     | rest[c] first[b] main[a]
            [{name: first, when: {node: c}}, {name: rest}]  | first[b, c] main[a] rest[]
            """)
    void bothOrdersAreKeptAndConditionsSelectOnlyOtherNodes(String declared, String expected) throws IOException {
        assertThat(resolve(declared).phases().stream()
                        .map(phase -> phase.name() + phase.nodes())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    void declaredPhaseKeepsItsLimits() throws IOException {
        assertThat(resolve("[{name: main, parallel: 2, max_failures: 1}]").phases())
                .endsWith(new ResolvedPhase("main", 2, 1, List.of("a", "c")));
    }

    @Test
    void contradictingOrderIsAnError() {
        assertThatThrownBy(() -> resolve("[{name: main}, {name: first}]"))
                .hasMessageContaining("'first' comes after 'main' here");
    }
}
