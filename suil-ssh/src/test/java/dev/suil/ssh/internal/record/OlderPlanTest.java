package dev.suil.ssh.internal.record;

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
        "service a.service, running, false, new",
        "firewall default, rules content, false, new",
        "postgresql_database a, database, false, new",
        "mariadb_user a@b, password, false, old",
        "firewall a, content, true, old",
        "file /a, content, false, old",
        "file /large, content, false, new",
        "file /large, content, true, old",
        "command service a, command, false, old"
    })
    void onlyCorrectedScriptsWithoutHiddenValuesMayDiffer(String id, String what, boolean secret, String digest) {
        List<ShownChange> changes = List.of(new ShownChange(what, null, null, null, secret));
        PlannedNode.Resource resource = new PlannedNode.Resource("m", id, null, changes, List.of(), false, "old");
        PlannedNode node = new PlannedNode("n", "main", "would_change", null, List.of(), List.of(resource), List.of());

        assertThat(OlderPlan.updated(node, Map.of(id, "new"), Set.of("file /large"), List.of())
                        .resources())
                .extracting(PlannedNode.Resource::digest)
                .containsExactly(digest);
    }
}
