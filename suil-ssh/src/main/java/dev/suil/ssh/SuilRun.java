package dev.suil.ssh;

import dev.suil.Directory;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.problem.RequiredLibrary;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.threads.CallerThread;
import dev.suil.internal.support.threads.CancelledException;
import dev.suil.resource.Bytes;
import dev.suil.ssh.internal.engine.Interruption;
import dev.suil.ssh.internal.engine.fleet.EachHost;
import dev.suil.ssh.internal.engine.fleet.PlanRecorder;
import dev.suil.ssh.internal.engine.fleet.PlannedRun;
import dev.suil.ssh.internal.engine.fleet.RunEngine;
import dev.suil.ssh.internal.engine.fleet.RunInputs;
import dev.suil.ssh.internal.engine.fleet.RunModules;
import dev.suil.ssh.internal.engine.fleet.SettingsCheck;
import dev.suil.ssh.internal.event.EndedRun;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.nix.NixRun;
import dev.suil.ssh.internal.nix.NixosDelivery;
import dev.suil.ssh.internal.settings.HostCommand;
import dev.suil.ssh.internal.settings.RunSetup;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A run on the nodes of a workspace. Use an instance for one call, or to plan and then apply that plan.
 *
 * <pre>{@code
 * OpenWorkspace workspace = Suil.open(Path.of("/srv/infra"));
 * SuilRun web = SuilRun.of(workspace, Run.role("web"), RunSettings.defaults());
 * SavedPlan plan = web.plan();
 * RunResult result = web.apply(plan);
 * }</pre>
 *
 * <p>{@link #stop} and {@link #stopNow} end a run early. If the thread that waits for the result is interrupted, as
 * with {@code future.cancel(true)}, this is the same as {@link #stop}: the result is still returned, after the last
 * event, and the thread stays interrupted.
 *
 * <p>Every method honours a dry run, except that {@link #exec} and {@link #read} throw an
 * {@link IllegalArgumentException}: suil cannot know what a script changes. A reviewed plan concerns only
 * {@link #apply}, and the selected modules do not concern scripts or the history.
 */
public final class SuilRun {

    private final OpenWorkspace workspace;
    private final Run run;
    private final RunSetup settings;
    private final Interruption interruption;

    private SuilRun(OpenWorkspace workspace, Run run, RunSetup settings, Interruption interruption) {
        this.interruption = interruption;
        this.workspace = Objects.requireNonNull(workspace, "workspace");
        this.run = Objects.requireNonNull(run, "run");
        this.settings = Objects.requireNonNull(settings, "settings");
    }

    /**
     * Creates a run, but does not start it.
     *
     * @param workspace the workspace, with its files as they were when it was opened
     * @throws IllegalArgumentException if the settings select modules, and the run repeats those of a past one
     */
    public static SuilRun of(OpenWorkspace workspace, Run run, RunSettings settings) {
        Objects.requireNonNull(workspace, "workspace");
        Objects.requireNonNull(run, "run");
        WorkspaceFacade.layered(workspace).surroundings().systems().requireNone();
        Set<String> repeated = run.repeatedModules().orElse(null);
        RunSetup given = RunSetup.of(settings);
        if (repeated != null && !given.modules().isEmpty()) {
            throw new IllegalArgumentException(Messages.text("Run.repeatsModules"));
        }
        RunSetup used = repeated == null || repeated.isEmpty()
                ? given
                : given.withModules(RunModules.present(workspace, run, repeated));
        return new SuilRun(workspace, run, used, new Interruption());
    }

    /**
     * The workspace with the phases that its {@code nix_plan} gives to the nodes of this run, as {@code suil config}
     * shows them. It starts {@code nix} only if there is such a plan.
     */
    public OpenWorkspace workspace() {
        return interruption.compute(new NixRun(workspace, run, settings.nixWorkers())::inOrder);
    }

    /**
     * The nodes and phases that an apply would have, as {@code suil apply} shows them without {@code --confirm}. No host
     * is contacted.
     *
     * @throws SuilException if the data is invalid, or the settings do not fit the nodes
     */
    public Directory preview() {
        OpenWorkspace ordered = workspace();
        Directory directory = Suil.preview(ordered, run);
        SuilException.throwIfAny(directory.problems());
        SuilException.throwIfAny(new SettingsCheck(settings).problems(ordered, directory));
        return settings.parallel() > 0 ? ResolvedRun.of(directory).inParallel(settings.parallel()) : directory;
    }

    /**
     * Runs the tests of the modules that this run applies, as {@code --tests} does before an apply. No host is contacted.
     *
     * @param progress receives lines about the builds of NixOS tests
     */
    public TestReport test(Consumer<String> progress) {
        OpenWorkspace ordered = new NixRun(workspace, run, settings.nixWorkers()).inAnyOrder();
        Set<String> modules = RunModules.applied(ordered, run, settings.modules());
        return new TestReport(new NixRun(ordered, run, settings.nixWorkers()), modules, false, progress);
    }

    /**
     * Applies the configuration. With {@link RunSettings#withDryRun}, only shows what would change.
     *
     * @throws dev.suil.SuilException if the workspace's data is invalid. In that case, nothing has been changed, and
     *     only nodes with an unknown OS may have been contacted
     */
    public RunResult apply(RunListener listener) {
        return finish(() -> engine(listener, false).run(NixosDelivery.preparer(workspace)));
    }

    /** Like {@link #apply(SavedPlan, RunListener)}, without a listener. */
    public RunResult apply(SavedPlan plan) {
        return apply(plan, event -> {});
    }

    /**
     * Makes exactly the changes of a reviewed plan. A node whose changes would differ fails, and is left as it is. A node
     * that {@linkplain SavedPlan#failures could not be planned} is not contacted, and the result is not OK.
     *
     * @throws dev.suil.SuilException if the data is invalid, or the selection, phases or options differ from the plan
     * @throws IllegalArgumentException if the settings ask for a dry run
     */
    public RunResult apply(SavedPlan plan, RunListener listener) {
        refuseDryRun("apply(plan)");
        PlannedRun planned = new PlannedRun(plan);
        return planned.whole(new SuilRun(workspace, planned.run(run), planned.settings(settings), interruption)
                .apply(event -> listener.on(
                        event instanceof RunEvent.RunEnded end
                                ? new Events.RunEnded(planned.whole(end.result()), end.record(), end.took())
                                : event)));
    }

    /** Like {@link #plan(RunListener)}, without a listener. */
    public SavedPlan plan() {
        return plan(event -> {});
    }

    /**
     * Reads the hosts in a dry run, and returns what an apply would change. Check {@link SavedPlan#ok}: a node that fails
     * causes no exception.
     *
     * @throws dev.suil.SuilException if the workspace's data is invalid
     * @throws CancellationException if the run is stopped
     */
    public SavedPlan plan(RunListener listener) {
        PlanRecorder recorder = new PlanRecorder(workspace.root(), settings, listener);
        if (new SuilRun(workspace, run, settings.withDryRun(true).withAllDiffs(true), interruption)
                .apply(recorder)
                .interrupted()) {
            throw new CancelledException();
        }
        return recorder.plan();
    }

    /** Reads and caches every node's OS and facts. Changes nothing on the nodes. */
    public RunResult facts(RunListener listener) {
        return finish(() -> engine(listener, true).run());
    }

    /**
     * Makes the hosts stop tracking leftovers, and leaves these in place. Each is reported as
     * the event {@code leftover_found}. A node on which a name matches is changed, and any other is unchanged.
     *
     * @param names as plans show them, such as {@code file /etc/motd}; {@code *} matches any text
     * @throws IllegalArgumentException if {@code names} is empty
     */
    public RunResult forget(List<String> names, RunListener listener) {
        if (names.isEmpty()) {
            throw new IllegalArgumentException(Messages.text("SuilRun.nothingToForget"));
        }
        RunSetup forgetting = settings.withPlan(null).withPrune(false).withForgotten(names);
        return finish(() -> new RunEngine(inputs(false), run, forgetting, listener, interruption, true).run());
    }

    /**
     * Runs a command on every node, and continues after failures. Ten nodes run in parallel unless the settings specify
     * otherwise. Nothing is recorded. Errors in module data are ignored.
     *
     * @param script POSIX sh; runs with the same privileges as an apply
     * @param user the user that runs it; null for the same user as an apply
     * @throws dev.suil.SuilException if the connection settings are invalid, or several nodes would write to one stream
     * @see RunSettings#withExecInput
     * @see RunSettings#withExecOutput
     */
    public RunResult exec(String script, @Nullable String user, RunListener listener) {
        HostCommand command = settings.command(script, user);
        refuseDryRun("exec");
        return finish(() -> eachHost(listener).exec(command));
    }

    /**
     * Runs a read-only script on every host, and continues after failures.
     *
     * @param script POSIX sh; runs with the same privileges as an apply
     * @param outputs receives the whole standard output of each host, at most 16 MiB; one call at a time. Secrets are
     *     not redacted
     * @throws dev.suil.SuilException if the connection settings are invalid
     */
    public RunResult read(String script, BiConsumer<String, Bytes> outputs, RunListener listener) {
        refuseDryRun("read");
        return finish(() -> eachHost(listener).read(script, outputs));
    }

    /**
     * Reads the apply log on every host, and continues after failures.
     *
     * @param since the earliest time to include
     * @param logs receives each host's entries, oldest first; one call at a time
     * @throws dev.suil.SuilException if the connection settings are invalid
     */
    public RunResult history(Instant since, BiConsumer<String, List<LogEntry>> logs, RunListener listener) {
        return finish(() -> eachHost(listener)
                .history(
                        since,
                        (node, lines) -> logs.accept(
                                node, lines.stream().map(LogEntry::new).toList())));
    }

    /**
     * Reads the pending handlers of the selected modules on every host, and continues after failures.
     *
     * @param pending receives the handlers of each host that has any, as {@code module/handler}; one call at a time
     * @throws dev.suil.SuilException if the connection settings are invalid
     */
    public RunResult handlers(BiConsumer<String, List<String>> pending, RunListener listener) {
        return finish(() -> eachHost(listener).handlers(named(pending)));
    }

    /**
     * Discards pending handlers of the selected modules on every host, and continues after failures. A dry run only
     * reports them.
     *
     * @param which {@code module/handler}, or only the handler's name; null for all handlers
     * @param dropped receives the discarded handlers of each host that had any; one call at a time
     * @throws dev.suil.SuilException if the connection settings are invalid
     */
    public RunResult dropHandlers(
            @Nullable String which, BiConsumer<String, List<String>> dropped, RunListener listener) {
        return finish(() -> eachHost(listener).dropHandlers(which, named(dropped)));
    }

    private static BiConsumer<String, List<HandlerRef>> named(BiConsumer<String, List<String>> names) {
        return (node, handlers) ->
                names.accept(node, handlers.stream().map(HandlerRef::toString).toList());
    }

    /** Lets running operations finish and starts nothing new. Thread-safe; further calls have no effect. */
    public void stop() {
        interruption.stop();
    }

    /**
     * Stops like {@link #stop}, but also closes the connections: the outcome of running operations is then unknown.
     * Thread-safe; further calls have no effect.
     */
    public void stopNow() {
        interruption.stopNow();
    }

    /**
     * Runs {@code work} on a new thread. Interrupting that thread would break its connections and records, so only the
     * waiting thread may be interrupted. If the run is stopped before its nodes are known, the result has no nodes.
     */
    private RunResult finish(Supplier<RunResult> work) {
        return CallerThread.await(
                "suil-run",
                () -> {
                    try {
                        return work.get();
                    } catch (CancelledException e) {
                        return new EndedRun(run, Map.of(), true, List.of(), Map.of(), List.of());
                    } catch (LinkageError e) {
                        throw RequiredLibrary.JACKSON.conflict().orElseThrow(() -> e);
                    }
                },
                this::stop);
    }

    private void refuseDryRun(String method) {
        if (settings.dryRun()) {
            throw new IllegalArgumentException(Messages.text("SuilRun.refusedSetting", method, "withDryRun"));
        }
    }

    private EachHost eachHost(RunListener listener) {
        RunInputs inputs = inputs(false);
        Directory directory = interruption.compute(() -> inputs.provisional(run, Map.of()));
        return new EachHost(inputs, directory, settings.withPlan(null), listener, interruption);
    }

    private RunEngine engine(RunListener listener, boolean factsOnly) {
        RunSetup used = factsOnly ? settings.withPlan(null) : settings;
        return new RunEngine(inputs(!factsOnly), run, used, listener, interruption, factsOnly);
    }

    /** @param inOrder whether the order of the nodes matters; a Nix plan takes time to evaluate */
    private RunInputs inputs(boolean inOrder) {
        NixRun nix = new NixRun(workspace, run, settings.nixWorkers());
        return RunInputs.of(interruption.compute(inOrder ? nix::inOrder : nix::inAnyOrder));
    }
}
