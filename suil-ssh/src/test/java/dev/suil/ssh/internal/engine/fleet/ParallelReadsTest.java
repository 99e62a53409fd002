package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.internal.event.Events;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Dry runs and {@code facts} read several nodes at once, after the first login. */
@Tag(Tier.VERIFY)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ParallelReadsTest extends WorkspaceFixture {
    private static final List<String> NAMES = List.of("a", "b", "c");

    @BeforeEach
    void threeNodes() throws IOException {
        write("data/common.yaml", "deployment: {}");
        write("data/roles/web.yaml", "modules: []");
        for (String name : NAMES) {
            write("data/nodes/" + name + ".yaml", "role: web");
        }
    }

    @Test
    void laterNodesConnectTogetherAndAreReportedInOrder() {
        Phaser both = new Phaser(2);
        settings = settings.withConnector((node, host) -> {
            if (!node.equals("a")) {
                assertThat(nodes.execs).hasPositiveValue();
                both.arriveAndAwaitAdvance();
            }
            return nodes.connect(node, host);
        });

        assertThat(SuilRun.of(open(), Run.all(), settings).facts(events::add).ok())
                .isTrue();
        assertThat(dryRun(Run.all()).ok()).isTrue();

        assertThat(of(Events.StepStarted.class))
                .extracting(Events.StepStarted::node)
                .containsAll(NAMES)
                .isSorted();
    }

    @Test
    void phaseWithANumberKeepsIt() throws IOException {
        write("data/common.yaml", "phases: [{name: all, parallel: 1}]");
        List<Integer> ended = new CopyOnWriteArrayList<>();
        settings = settings.withConnector((node, host) -> {
            ended.add(of(Events.NodeEnded.class).size());
            return nodes.connect(node, host);
        });

        SuilRun.of(open(), Run.all(), settings).facts(events::add);

        assertThat(ended).containsExactly(0, 1, 2);
    }

    @Test
    void wrongSudoPasswordIsTriedOnceEvenAfterAnUnreachableNode() throws IOException {
        write("data/common.yaml", "deployment: {sudo: yes}");
        nodes.unreachable.add("a");
        for (String name : NAMES) {
            nodes.program(
                    name,
                    "sudo",
                    "[ $1 = -n ] || echo " + name + " >>" + root + "/tried; echo 'incorrect password' >&2; exit 1");
        }
        settings = settings.withSudoPassword("hunter2000");

        assertThat(dryRun(Run.all()).failures().get("c").message()).contains("b has rejected it");
        assertThat(root.resolve("tried")).hasContent("b");
    }

    @Test
    void wrongLoginPasswordIsTriedOnce() throws IOException {
        write("data/common.yaml", "deployment: {ssh_password: hunter2000}");
        nodes.refusing.addAll(NAMES);

        assertThat(dryRun(Run.all()).failures()).containsOnlyKeys(NAMES);
        assertThat(nodes.connections).hasValue(1);
    }
}
