package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.Retries;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunEngineRetriesTest extends RunEngineFixture {

    /** Declares a command that succeeds at its third try, and a file after it. */
    private void thirdTry(int retries) {
        String script = "cd " + root + "; echo try >>tries; echo not yet; [ $(wc -l <tries) = 3 ] && touch waited";
        DeclaredResource flaky = new DeclaredResource(
                command("flaky", script),
                List.of(),
                false,
                null,
                false,
                new Retries(retries, Duration.ZERO),
                null,
                new ItemFields(command("flaky", script), null, Map.of()));
        inputs.node("a", null)
                .module("m", () -> new Declarations(List.of(flaky, declared(file("next", ""))), Map.of()));
    }

    @Test
    void failedOperationIsTriedAgainUntilItSucceeds() {
        thirdTry(5);

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);

        assertThat(root.resolve("tries")).hasContent("try\ntry\ntry");
        assertThat(root.resolve("next")).exists();
        assertThat(of(RunEvent.Notice.class))
                .extracting(RunEvent.Notice::message)
                .anyMatch(text -> text.contains("not yet; trying again in 0 s (tries left: 4)"));
    }

    @Test
    void lastFailureFailsTheNode() {
        thirdTry(1);

        assertThat(apply().nodes()).containsEntry("a", NodeResult.FAILED);

        assertThat(root.resolve("tries")).hasContent("try\ntry");
        assertThat(root.resolve("next")).doesNotExist();
    }
}
