package dev.suil.ssh.internal.engine;

import dev.suil.Directory;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.state.stored.Probe;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Operation;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.records.FactsFolder;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.shell.ApplyChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The data that all nodes of a run share.
 *
 * @param directory the nodes and phases of the run
 * @param factsOnly whether the run only reads facts
 * @param stopped whether the run has stopped starting nodes
 */
public record RunContext(
        RunSource source,
        RunSetup settings,
        boolean factsOnly,
        Directory directory,
        Declarer declarer,
        NodeLinks links,
        RunListener listener,
        Interruption interruption,
        AtomicBoolean stopped) {

    /** The workspace's cache of facts. */
    public FactsFolder facts() {
        return source.facts();
    }

    /** Whether the run changes nodes. */
    public boolean applies() {
        return !factsOnly && !settings.dryRun();
    }

    /** Whether the run writes nothing to its hosts. */
    public boolean onlyReads() {
        return settings.dryRun() || factsOnly && settings.forgotten().isEmpty();
    }

    /** Waits until a node may start. {@link NodeLinks#ended} must follow. */
    public void admit(String node) {
        directory.node(node).ifPresent(one -> links.admit(one, onlyReads() || failsWith(node)));
    }

    /** Whether an apply reaches no other node if this one fails. Otherwise the others may well accept its password. */
    private boolean failsWith(String node) {
        return applies()
                && !settings.keepGoing()
                && directory.phases().stream()
                        .filter(phase -> !phase.nodes().isEmpty())
                        .limit(1)
                        .anyMatch(phase ->
                                phase.maxFailures() == 0 && phase.nodes().get(0).equals(node));
    }

    private interface Writing {
        void write() throws IOException;
    }

    /** Caches the results of a probe. */
    public void cache(String node, Probe probe) throws NodeFailure {
        cache(() -> {
            // Git tracks this file. In a newer format, it would lock out the colleagues of someone who only tries an
            // upgrade.
            if (!settings.dryRun() || !facts().hasOs(node, probe.os())) {
                facts().writeOs(node, probe.os());
            }
            facts().writeHost(node, probe.host());
        });
    }

    /** Caches each module's named facts, so that the next run knows what to read before it connects. */
    public void cache(String node, Map<String, Map<String, @Nullable Object>> named) throws NodeFailure {
        cache(() -> facts().writeNamed(node, named)
                .forEach(name -> listener.on(
                        new Events.Notice(node, Messages.text("RunContext.factTooLarge", name), NoticeCode.OTHER))));
    }

    /** Writes to the cache. A dry run ignores errors, because it must also work in a read-only workspace. */
    private void cache(Writing writing) throws NodeFailure {
        try {
            writing.write();
        } catch (IOException e) {
            if (!settings.dryRun()) {
                throw new NodeFailure(
                        FailureCode.NOT_RECORDED,
                        Messages.text(
                                "RunContext.cannotSaveFacts", NodeFailure.of(e).getMessage()),
                        Messages.text("RunContext.cannotSaveFactsHint"));
            }
        }
    }

    /** Returns a copy with a different listener. */
    public RunContext with(RunListener other) {
        return new RunContext(source, settings, factsOnly, directory, declarer, links, other, interruption, stopped);
    }

    /** Returns a copy for the nodes as they were resolved with their actual OS. */
    public RunContext resolved(Directory known) {
        return new RunContext(source, settings, factsOnly, known, declarer, links, listener, interruption, stopped);
    }

    /** Waits during an apply, and returns false if the run is interrupted. A silent channel would start the undo. */
    public boolean pause(long seconds, ApplyChannel channel) throws TransportException {
        for (long second = 0; second < seconds && !interruption.asked(); second++) {
            channel.run(Operation.of("wait", "sleep 1"), Duration.ofMinutes(1));
        }
        return !interruption.asked();
    }

    /** Prevents more nodes from starting. Running nodes are allowed to finish. */
    public void stop() {
        stopped.set(true);
    }

    /** Whether the run has stopped starting nodes, because of a failure or an interruption. */
    public boolean isStopped() {
        return stopped.get() || interruption.asked();
    }

    /** Whether every file gets its diff, as a saved plan needs it. */
    public boolean showsAllDiffs() {
        return settings().allDiffs() || settings().plan() != null;
    }
}
