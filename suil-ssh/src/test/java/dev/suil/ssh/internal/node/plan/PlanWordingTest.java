package dev.suil.ssh.internal.node.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PlannedNode;
import dev.suil.ssh.SavedPlan;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanWordingTest {

    @Test
    void aPlanFromBeforeTheRiskOfRemoveHomeStaysValid() {
        PlannedNode saved = node();
        PlannedNode now = node("users: " + Messages.text("UserAbsent.homeLost", "ann"), "users: something else");
        SavedPlan plan = new SavedPlan(
                RunJson.of(Run.all()), null, false, List.of(), false, "now", List.of(saved), List.of(), 1, null, false);

        assertThat(new PlanWording(plan).translate(saved, now).differences(now))
                .singleElement()
                .asString()
                .contains("something else");
    }

    private static PlannedNode node(String... risks) {
        return new PlannedNode("a", "all", "", null, List.of(), List.of(), List.of(), List.of(risks));
    }
}
