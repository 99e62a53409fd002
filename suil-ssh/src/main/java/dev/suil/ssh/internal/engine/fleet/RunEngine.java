package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.resolve.ResolvedPhase;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.threads.CancelledException;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.internal.engine.HostLock;
import dev.suil.ssh.internal.engine.Interruption;
import dev.suil.ssh.internal.engine.NodeLinks;
import dev.suil.ssh.internal.engine.Operator;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.engine.RunSource;
import dev.suil.ssh.internal.engine.apply.CommandHosts;
import dev.suil.ssh.internal.engine.once.OnceBoard;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.git.GitCheckout;
import dev.suil.ssh.internal.records.FactsFolder;
import dev.suil.ssh.internal.records.RunFolder;
import dev.suil.ssh.internal.records.RunRetention;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.stored.StoredPlan;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a workspace's nodes, starting with all checks that need no connection. Use each instance only once. */
public final class RunEngine {

    private final Path state;
    private final RunInputs inputs;
    private final Run run;
    private final RunSetup settings;
    private final Reports listener;
    private final Interruption interruption;
    private final boolean factsOnly;
    private final Instant started = Instant.now();
    private final Operator operator = Operator.current(started);
    private final long start = System.nanoTime();

    private final ChildEnvironment children;
    private final GitCheckout checkout;
    private LongSupplier clock = System::nanoTime;

    public RunEngine(
            RunInputs inputs,
            Run run,
            RunSetup settings,
            RunListener listener,
            Interruption interruption,
            boolean factsOnly) {
        this.state = inputs.surroundings().state();
        this.children = ChildEnvironment.of(inputs.revision().root(), run);
        this.checkout = new GitCheckout(inputs.revision(), operator.machine(), children);
        this.inputs = inputs;
        this.run = run;
        this.settings = settings;
        this.listener = new Reports(listener, interruption);
        this.interruption = interruption;
        this.factsOnly = factsOnly;
    }

    /** Replaces the clock that tells the age of an early reading. */
    RunEngine with(LongSupplier nanoseconds) {
        clock = nanoseconds;
        return this;
    }

    /**
     * Runs the nodes.
     *
     * @param preparers build the resources that need it, before the first phase
     * @throws CancelledException if the run was stopped before its nodes were known
     * @throws SuilException if the workspace's data is invalid. Any connections made by then were only used to detect
     *     an unknown OS
     */
    public RunResult run(Preparer... preparers) {
        HostLock.started(operator);
        try {
            return checkedAndRun(List.of(preparers));
        } finally {
            HostLock.ended(operator);
        }
    }

    private RunResult checkedAndRun(List<Preparer> preparers) {
        Identities identities = inputs.identities(settings);
        CheckedData data = new CheckedData(inputs, run, settings, identities, children, factsOnly);
        Transport transport = new Connectors(settings, listener, children);
        Directory directory;
        try {
            directory = interruption.compute(() -> complete(() -> data.beforeConnecting(resolved ->
                    resolved.nodes().stream().limit(1).forEach(node -> transport.prepare(inputs.deployment(node))))));
        } catch (RuntimeException | Error e) {
            transport.close();
            throw e;
        }
        RunLog log = new RunLog(run, settings, operator.holder(), started, directory);
        listener.on(new Events.RunStarted(directory, settings.dryRun()));
        Stream.ofNullable(settings.plan())
                .flatMap(plan -> StoredPlan.of(plan).nodes().stream())
                .filter(node -> node.message() != null)
                .map(node -> Messages.text("RunEngine.notInPlan", node.name(), node.message()))
                .forEach(text -> listener.on(new Events.Notice(text, NoticeCode.NOT_IN_PLAN)));
        try (transport) {
            Map<String, String> elsewhere = OverriddenAddresses.of(directory, inputs);
            if (!elsewhere.isEmpty()) {
                listener.on(new Events.Notice(
                        Messages.text("RunEngine.factsApart", String.join(", ", elsewhere.keySet())),
                        NoticeCode.OTHER));
            }
            RunContext context = new RunContext(
                    new RunSource(
                            state,
                            data.touching(directory),
                            operator,
                            checkout,
                            new FactsFolder(state, factsOnly, elsewhere),
                            children),
                    settings,
                    factsOnly,
                    directory,
                    data.declarer(),
                    new NodeLinks(transport, interruption, identities, settings, inputs::deployment),
                    listener,
                    interruption,
                    new AtomicBoolean());
            connected(context, data, log, preparers);
            reportOutdated(context, log);
        } catch (SuilException e) {
            data.report(e.problems());
            throw e;
        } finally {
            RunResult result = log.result(interruption.asked(), data.found(), listener.failures());
            listener.on(new Events.RunEnded(
                    result, Optional.ofNullable(log.path()), Duration.ofNanos(System.nanoTime() - start)));
        }
        return log.result(interruption.asked(), data.found(), listener.failures());
    }

    /** Reading facts changes no host, so it works in any checkout. */
    private Directory complete(Supplier<Directory> resolving) {
        return factsOnly ? resolving.get() : checkout.gaps().after(resolving);
    }

    /** Names the nodes that look up a fact which this run has changed. Its own data still has the old values. */
    private void reportOutdated(RunContext context, RunLog log) {
        Map<String, Set<KeyPath>> changed = context.facts().changed();
        try {
            List<String> nodes = changed.isEmpty()
                    ? List.of()
                    : ResolvedRun.of(context.directory()).lookingUp(changed);
            if (settings.dryRun()) {
                log.wouldChange(nodes);
            }
            if (!nodes.isEmpty()) {
                listener.on(new Events.Notice(
                        Messages.text("RunEngine.factsChanged", String.join(", ", nodes)), NoticeCode.FACTS_CHANGED));
            }
        } catch (SuilException | CancelledException e) {
            // The workspace was edited meanwhile, or the caller has left. That must not fail a finished run.
        }
    }

    private void connected(RunContext unprobed, CheckedData data, RunLog log, List<Preparer> preparers) {
        RunContext context = unprobed;
        Directory first = unprobed.directory();
        List<Node> unknown = first.nodes().stream().filter(Node::provisional).toList();
        try (Preparation prepared = Preparation.nothing()) {
            try {
                if (!unknown.isEmpty() && !factsOnly) {
                    probe(context, unknown, prepared);
                    Directory directory = interruption.compute(() -> complete(() -> data.with(prepared, first)));
                    log.resolved(directory);
                    listener.on(new Events.RunResolved(directory));
                    context = context.resolved(directory);
                }
                if (!factsOnly) {
                    for (Preparer preparer : preparers) {
                        preparer.prepare(context, () -> inputs.whole(run, prepared.os()), prepared);
                    }
                }
            } catch (CancelledException e) {
                // No node starts, but the run is recorded.
            }
            phases(context, data, log, prepared);
        }
    }

    private void probe(RunContext context, List<Node> unknown, Preparation prepared) {
        listener.on(new Events.Notice(
                Messages.text("RunEngine.readingOs", unknown.size(), unknown.size() == 1 ? " node" : " nodes"),
                NoticeCode.OTHER));
        prepared.probe(context, unknown);
    }

    private void phases(RunContext context, CheckedData data, RunLog log, Preparation prepared) {
        Directory directory = context.directory();
        OnceBoard once = new OnceBoard(new WorkspaceRoles(inputs, run, data), run.shard() != null);
        Stream.concat(checkout.gaps().warnings().stream(), directory.warnings().stream())
                .forEach(warning -> listener.on(new Events.Notice(warning.toString(), NoticeCode.WORKSPACE)));
        try (@Nullable RunFolder folder = context.applies() ? folder() : null) {
            begin(log, folder);
            try (CommandHosts commandHosts = new CommandHosts(context)) {
                PhaseRun.Shared shared = new PhaseRun.Shared(
                        log, prepared, commandHosts, once, () -> complete(() -> data.with(prepared, directory)));
                toRun(context, prepared).forEach(phase -> new PhaseRun(context, shared, phase).run(clock));
            } finally {
                end(log);
            }
        }
    }

    /**
     * Returns the phases to run. If too many builds failed to copy, the run would stop halfway, so the phases
     * only report the failed nodes.
     */
    private List<Directory.Phase> toRun(RunContext context, Preparation prepared) {
        List<Directory.Phase> all = context.directory().phases();
        boolean stops = context.applies()
                && !settings.keepGoing()
                && all.stream().anyMatch(phase -> prepared.notCopied(phase).size() > phase.maxFailures());
        return stops
                ? all.stream()
                        .<Directory.Phase>map(phase ->
                                new ResolvedPhase(phase.name(), 1, Integer.MAX_VALUE, prepared.notCopied(phase)))
                        .toList()
                : all;
    }

    private void end(RunLog log) {
        try {
            log.end(interruption.asked(), checkout.commit().orElse(null));
        } catch (IOException e) {
            listener.on(new Events.Notice(
                    Messages.text("RunEngine.cannotRecordEnd", e.getMessage()), NoticeCode.NOT_RECORDED));
        }
        if (settings.keep() > 0 && !factsOnly && !settings.dryRun()) {
            try {
                RunRetention.prune(state, settings.keep());
            } catch (IOException e) {
                listener.on(new Events.Notice(
                        Messages.text("RunEngine.cannotPrune", e.getMessage()), NoticeCode.NOT_RECORDED));
            }
        }
    }

    private RunFolder folder() {
        try {
            return RunFolder.create(state, started, run.shard(), operator.holder());
        } catch (IOException e) {
            throw unrecorded(e);
        }
    }

    private static void begin(RunLog log, @Nullable RunFolder folder) {
        try {
            log.begin(folder);
        } catch (IOException e) {
            throw unrecorded(e);
        }
    }

    private static SuilException unrecorded(Exception cause) {
        return new SuilException(List.of(Problem.of(
                        ProblemCode.WORKSPACE_UNREADABLE,
                        Origin.file(".runs"),
                        Messages.text(
                                "RunEngine.cannotRecord", cause.getMessage() == null ? cause : cause.getMessage()))
                .withHint(Messages.text("RunEngine.cannotRecordHint"))));
    }
}
