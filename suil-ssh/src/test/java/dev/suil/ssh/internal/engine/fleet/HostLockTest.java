package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.engine.HostLock;
import dev.suil.ssh.internal.engine.Operator;
import dev.suil.ssh.internal.event.Events.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an apply on a host that is already locked. */
final class HostLockTest extends RunEngineFixture {

    private final Operator me = Operator.current(Instant.now().minusSeconds(60));
    private Process holder;

    @BeforeEach
    void oneHost() throws IOException {
        holder = new ProcessBuilder("true").start();
        inputs.node("web", null);
        inputs.module("m", () -> declare(file("motd", "hello\n")));
    }

    @AfterEach
    void endHolder() {
        HostLock.ended(me);
        if (holder != null) {
            holder.destroyForcibly();
        }
    }

    /** Also covers a run in this process, such as one that lost its connection. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void applyWaitsForTheLockOfAFinishedLocalRun(boolean own) throws Exception {
        String dead =
                own ? me.holder() : "ann@" + me.machine() + " (process " + ended() + ", since 2026-01-01T00:00:00Z)";
        lock(dead);
        watcher = event -> {
            if (event instanceof Notice notice && notice.message().contains("still locked")) {
                holder.destroyForcibly();
            }
        };

        assertThat(apply().ok()).isTrue();
        assertThat(of(Notice.class))
                .extracting(Notice::message)
                .anyMatch(
                        message -> message.startsWith("the node is still locked by an apply that has ended: " + dead));
    }

    @Test
    void anApplyIsRefusedWhileAnotherOneRuns() throws Exception {
        HostLock.started(me);
        lock(me.holder());

        assertThat(apply().nodes().get("web")).isEqualTo(NodeResult.FAILED);
        assertThat(ended("web").message()).isEqualTo("the node is locked by another apply: " + me.holder());
    }

    @Test
    void exitIsDetectedOnlyForLocalProcesses() throws Exception {
        long dead = ended();
        Operator here = new Operator("ann", "a", Instant.now());

        assertThat(HostLock.hasEnded("ann@a (process " + dead + ", since 2026-01-01T00:00:00Z)", here))
                .isTrue();
        assertThat(HostLock.hasEnded("ann@b (process " + dead + ", since 2026-01-01T00:00:00Z)", here))
                .isFalse();
        assertThat(HostLock.hasEnded("ann@a (process " + dead + ", since then)", here))
                .isFalse();
        assertThat(HostLock.hasEnded("", here)).isFalse();
        // Another process has reused its ID.
        assertThat(HostLock.hasEnded(
                        "ann@a (process " + ProcessHandle.current().pid() + ", since 2001-01-01T00:00:00Z)", here))
                .isTrue();
    }

    /** Two runs that start in the same second have the same holder. */
    @Test
    void ownLockIsStaleOnlyIfNoOtherRunIsActive() {
        HostLock.started(me);
        assertThat(HostLock.hasEnded(me.holder(), me)).isTrue();
        HostLock.started(me);
        assertThat(HostLock.hasEnded(me.holder(), me)).isFalse();
        HostLock.ended(me);
        assertThat(HostLock.hasEnded(me.holder(), me)).isTrue();
    }

    private static long ended() throws Exception {
        Process process = new ProcessBuilder("true").start();
        assertThat(process.waitFor()).isZero();
        return process.pid();
    }

    /** Holds the host lock until {@link #holder} exits. */
    private void lock(String text) throws IOException {
        Path lock = Files.createDirectories(nodes.state("web")).resolve("lock");
        Files.writeString(lock, text + "\n");
        holder = new ProcessBuilder("flock", "--no-fork", lock.toString(), "sh", "-c", "echo locked; exec sleep 300")
                .start();
        assertThat(holder.inputReader().readLine()).isEqualTo("locked");
    }
}
