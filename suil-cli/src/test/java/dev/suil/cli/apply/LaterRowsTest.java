package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Tier;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A check that holds in the plan is looked at again after the changes. */
@Tag(Tier.VERIFY)
final class LaterRowsTest extends PruningHost {

    private static final String ROW = "\"event\":\"resource_planned\"[^}]*\"wait_for healthy\"";

    @Test
    void checkThatFailsAfterTheChangesGetsARow() throws IOException {
        assertThat(changeTo("bad", 1)).containsPattern(ROW);
    }

    @Test
    void checkThatStillHoldsGetsNone() throws IOException {
        assertThat(changeTo("as good", 0)).contains("resource_planned").doesNotContainPattern(ROW);
    }

    private String changeTo(String content, int exit) throws IOException {
        String check = "{wait_for: healthy, command: grep -q good HOST/conf, timeout: 1}";
        resources("{file: HOST/conf, content: good}", check);
        apply();
        resources("{file: HOST/conf, content: " + content + "}", check);
        return suil(exit, "apply --all --confirm --json");
    }
}
