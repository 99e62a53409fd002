package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import dev.suil.testing.Tier;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests an unreachable host in a workspace whose lookups need values from its OS layer. */
@Tag(Tier.VERIFY)
final class ReadingPastDeadHostsTest extends WorkspaceFixture {

    @BeforeEach
    void webNeedsAValueOfDb() throws IOException {
        write("data/os/debian.yaml", "db: {port: 5432}");
        write("data/common.yaml", "hierarchy: ['os/{family}.yaml', 'roles/{role}.yaml', 'nodes/{node}.yaml']");
        write("data/roles/db.yaml", "modules: [db]");
        write("data/roles/web.yaml", "modules: [web]\nweb: {ports: !LOOKUP {field: db.port, role: db}}");
        write("data/roles/cache.yaml", "modules: [db]");
        for (String module : new String[] {"db", "web"}) {
            write(
                    "modules/" + module + "/module.yaml",
                    "resources:\n  - file: " + root + "/" + module + "\n    content: \"x\\n\"");
        }
        write("data/nodes/cache-01.yaml", "role: cache");
        write("data/nodes/db-01.yaml", "role: db");
        write("data/nodes/web-01.yaml", "role: web");
    }

    @Test
    void dryRunReportsHostsThatDoNotDependOnTheDeadHost() {
        nodes.unreachable.add("db-01");

        RunResult result = dryRun(Run.all());

        assertThat(result.nodes())
                .containsEntry("cache-01", NodeResult.WOULD_CHANGE)
                .containsEntry("db-01", NodeResult.FAILED)
                .containsEntry("web-01", NodeResult.FAILED);
        assertThat(ended("db-01").message()).contains("db-01 does not answer");
        assertThat(ended("web-01").message()).contains("lookup.empty");
    }

    @Test
    void allNodesResolveOnceTheHostResponds() {
        assertThat(dryRun(Run.all()).nodes().values()).containsOnly(NodeResult.WOULD_CHANGE);
    }
}
