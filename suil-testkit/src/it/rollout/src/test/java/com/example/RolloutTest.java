package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RolloutTest {

    @TempDir
    Path folder;

    private EmbeddedNode host;

    @BeforeEach
    void oneHost() throws IOException {
        host = EmbeddedNode.start();
        List<String> node = new ArrayList<>(List.of("role: web", "site: {root: " + host.root() + "}", "deployment:"));
        host.deployment().forEach((key, value) -> node.add("  " + key + ": '" + value + "'"));
        TestWorkspace.empty()
                .role("web", "modules: [site]")
                .node("web-01.example.com", node.toArray(String[]::new))
                .module(
                        "site",
                        "module.yaml",
                        "resources:",
                        "  - command: 'sleep 1; touch {{ root }}/first'",
                        "    creates: '{{ root }}/first'",
                        "  - command: 'touch {{ root }}/second'",
                        "    creates: '{{ root }}/second'")
                .writeTo(folder);
    }

    @AfterEach
    void stop() throws IOException {
        host.close();
    }

    @Test
    void theHostIsChangedAndTheRunRecorded() {
        Rollout.main(new String[] {folder.toString()});

        assertTrue(Files.exists(host.root().resolve("second")));
        assertEquals(
                RunEvent.NodeResult.CHANGED, PastRuns.of(folder).list().get(0).results().get("web-01.example.com"));
    }

    @Test
    void aCancelledFutureStopsBetweenOperations() throws InterruptedException {
        CountDownLatch running = new CountDownLatch(1);
        SuilRun run = SuilRun.of(Suil.open(folder), Run.all(), RunSettings.defaults());
        ExecutorService pool = Executors.newSingleThreadExecutor();

        Future<?> apply = pool.submit(() -> run.apply(event -> {
            if (event instanceof RunEvent.OperationStarted) {
                running.countDown();
            }
        }));
        assertTrue(running.await(60, TimeUnit.SECONDS));
        apply.cancel(true);
        pool.shutdown();

        assertTrue(pool.awaitTermination(60, TimeUnit.SECONDS));
        assertTrue(Files.exists(host.root().resolve("first")));
        assertFalse(Files.exists(host.root().resolve("second")));
        assertTrue(PastRuns.of(folder).list().get(0).ended().isPresent());
    }
}
