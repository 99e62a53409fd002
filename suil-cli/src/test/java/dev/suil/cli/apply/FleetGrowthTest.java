package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.testkit.TestWorkspace;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lookups of ready modules do not make each node's data grow with the fleet. */
final class FleetGrowthTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"node-exporter", "node-exporter, postgresql, mariadb, redis"})
    void tenTimesTheNodesGiveAtMostElevenTimesTheOutput(String modules) {
        assertThat(size(200, modules)).isLessThanOrEqualTo(11 * size(20, modules));
    }

    private int size(int nodes, String modules) {
        TestWorkspace workspace = TestWorkspace.empty()
                .common("edition: 2", "lookups: workspace", "modules: [firewall]")
                .role("watch", "modules: [prometheus]", "prometheus: {address: 192.0.2.90}")
                .role("server", "modules: [" + modules + "]");
        for (int i = 0; i < nodes; i++) {
            workspace = workspace
                    .node("n" + i, i == 0 ? "role: watch" : "role: server")
                    .knownOs("n" + i, "debian", "12");
        }
        SuilCommand.Result config = SuilCommand.in(workspace.writeTo(folder.resolve("of-" + nodes)), folder)
                .run("config", "--all", "--json");
        assertThat(config.exit()).as(config.err()).isZero();
        return config.out().length();
    }
}
