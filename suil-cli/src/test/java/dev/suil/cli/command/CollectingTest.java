package dev.suil.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.event.Events;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CollectingTest {

    @Test
    void collectsAfterEachHundredthNodeHasBeenReported() {
        List<RunEvent> reported = new ArrayList<>();
        List<Integer> collected = new ArrayList<>();
        Collecting listener = new Collecting(reported::add, () -> collected.add(reported.size()));

        for (int node = 0; node < 250; node++) {
            listener.on(new Events.NodeStarted("n" + node));
            listener.on(
                    new Events.NodeEnded("n" + node, NodeResult.UNCHANGED, 0, null, null, Duration.ZERO, null, null));
        }

        assertThat(collected).containsExactly(200, 400);
    }
}
