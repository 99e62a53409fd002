package dev.suil.ssh.internal.run;

import dev.suil.Directory;
import dev.suil.Run;
import dev.suil.internal.host.Declarer;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.text.Messages;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.internal.git.WorkspaceCommit;
import dev.suil.ssh.internal.record.FactsFolder;
import dev.suil.ssh.internal.record.RunFolder;
import dev.suil.ssh.internal.remote.Probe;
import dev.suil.ssh.internal.transport.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The data that all nodes of a run share.
 *
 * @param directory the nodes and phases of the run
 * @param runFolder the folder of the run's record; null if it is not recorded
 * @param factsOnly whether the run only reads facts
 * @param operator the user who started the run
 * @param commit the workspace's Git commit; the first call runs git
 * @param stopped whether the run has stopped starting nodes
 */
record RunContext(
        Path workspace,
        RunInputs inputs,
        Run run,
        RunSettings settings,
        RunListener listener,
        Interruption interruption,
        Transport transport,
        Identities identities,
        Declarer declarer,
        FactsFolder facts,
        Directory directory,
        @Nullable RunFolder runFolder,
        boolean factsOnly,
        Operator operator,
        Supplier<Optional<WorkspaceCommit>> commit,
        AtomicBoolean stopped) {

    /** Whether the run changes nodes. */
    boolean applies() {
        return !factsOnly && !settings.dryRun();
    }

    private interface Writing {
        void write() throws IOException;
    }

    /** Caches the results of a probe. */
    void cache(String node, Probe probe) throws NodeFailure {
        cache(() -> {
            facts.writeOs(node, probe.os());
            facts.writeHost(node, probe.host());
        });
    }

    /** Caches each module's named facts, so that the next run knows what to read before it connects. */
    void cache(String node, Map<String, Map<String, @Nullable Object>> named) throws NodeFailure {
        if (!named.equals(facts.named(node))) {
            cache(() -> facts.writeNamed(node, named));
        }
    }

    /** Writes to the cache. A dry run ignores errors, because it must also work in a read-only workspace. */
    private void cache(Writing writing) throws NodeFailure {
        try {
            writing.write();
        } catch (IOException e) {
            if (!settings.dryRun()) {
                throw new NodeFailure(
                        Messages.text(
                                "RunContext.cannotSaveFacts", NodeFailure.of(e).getMessage()),
                        Messages.text("RunContext.cannotSaveFactsHint"));
            }
        }
    }

    /** Returns a copy with a different listener. */
    RunContext with(RunListener other) {
        return with(other, runFolder);
    }

    /** Returns a copy that records the run in {@code folder}, or records nothing if {@code folder} is null. */
    RunContext in(@Nullable RunFolder folder) {
        return with(listener, folder);
    }

    private RunContext with(RunListener otherListener, @Nullable RunFolder otherFolder) {
        return new RunContext(
                workspace,
                inputs,
                run,
                settings,
                otherListener,
                interruption,
                transport,
                identities,
                declarer,
                facts,
                directory,
                otherFolder,
                factsOnly,
                operator,
                commit,
                stopped);
    }

    /** Prevents more nodes from starting. Running nodes are allowed to finish. */
    void stop() {
        stopped.set(true);
    }

    /** Whether the run has stopped starting nodes, because of a failure or an interruption. */
    boolean isStopped() {
        return stopped.get() || interruption.asked();
    }
}
