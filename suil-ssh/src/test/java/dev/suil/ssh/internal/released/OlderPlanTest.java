package dev.suil.ssh.internal.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OlderPlanTest {

    @ParameterizedTest
    @CsvSource({
        "service a.service, running, false, true",
        "firewall default, rules content, false, true",
        "postgresql_database a, database, false, true",
        "mariadb_user a@b, password, false, false",
        "firewall a, content, true, false",
        "file /a, content, false, false",
        "file /large, content, false, true",
        "file /large, content, true, false",
        "command service a, command, false, false"
    })
    void onlyCorrectedScriptsWithoutHiddenValuesMayDiffer(String id, String what, boolean secret, boolean mayDiffer) {
        List<ShownChange> changes = List.of(new ShownChange(what, null, null, null, secret));
        PlannedNode.Resource resource = new PlannedNode.Resource("m", id, null, changes, List.of(), false, "old");
        PlannedNode node = new PlannedNode("n", "main", "would_change", null, List.of(), List.of(resource), List.of());

        assertThat(new OlderPlan(1, Map.of(id, "new"), Set.of("file /large"))
                        .asSaved(node, node, risk -> false)
                        .resources())
                .extracting(PlannedNode.Resource::digest)
                .containsExactly(mayDiffer ? "old" : "new");
    }
}
