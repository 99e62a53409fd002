package dev.suil.cli.command;

import dev.suil.Directory;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.WorkspaceJson;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.ReportFormat;
import dev.suil.cli.render.RunText;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.report.Diffs;
import dev.suil.ssh.report.Report;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** {@code suil apply}: shows a run, shows what it would change, or applies it. */
final class ApplyCommand implements Subcommand {

    private static final String CONFIRM = "--confirm";
    private static final String DRY_RUN = "--dry-run";
    private static final String DETAILED_EXIT_CODE = "--detailed-exit-code";
    private static final String FORCE = "--force";
    private static final String PRUNE = "--prune";
    private static final String PRUNE_ANYWAY = "--prune-anyway";
    private static final String TESTS = "--tests";
    private static final String NO_NIX_TESTS = "--no-nix-tests";
    private static final String HANDLERS = "--handlers";
    private static final String KEEP = "--keep";
    private static final String KEEP_GOING = "--keep-going";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("ApplyCommand.summary"), Messages.text("ApplyCommand.details"))
                .with(RunOptions.ALL)
                .with(
                        Option.flag(CONFIRM, Messages.text("ApplyCommand.confirmOption")),
                        Option.flag(DRY_RUN, Messages.text("ApplyCommand.dryRunOption")),
                        Option.flag(DETAILED_EXIT_CODE, Messages.text("ApplyCommand.exitCodeOption")),
                        ReportOptions.DIFF,
                        Option.flag(FORCE, Messages.text("ApplyCommand.forceOption")),
                        Option.flag(PRUNE, Messages.text("ApplyCommand.pruneOption")),
                        Option.values(PRUNE_ANYWAY, "LEFTOVER", Messages.text("ApplyCommand.pruneAnywayOption")),
                        Option.value(HANDLERS, "later", Messages.text("ApplyCommand.handlersOption")),
                        Option.flag(KEEP_GOING, Messages.text("ApplyCommand.keepGoingOption")),
                        Option.value(KEEP, "N", Messages.text("ApplyCommand.keepRunsOption")),
                        Option.values(ModuleOptions.MODULE, "MODULE", Messages.text("ApplyCommand.moduleOption")),
                        Option.values(ModuleOptions.SKIP, "MODULE", Messages.text("ApplyCommand.skipOption")),
                        Option.value(ModuleOptions.JOB, "MODULE", Messages.text("ApplyCommand.jobOption")),
                        Option.flag(TESTS, Messages.text("ApplyCommand.testOption")),
                        Option.flag(NO_NIX_TESTS, Messages.text("ApplyCommand.noNixTestsOption")))
                .with(PlanOptions.ALL)
                .with(HostCommands.OPTIONS)
                .example("suil apply --role web", Messages.text("ApplyCommand.previewExample"))
                .example("suil apply --role web --dry-run", Messages.text("ApplyCommand.dryRunExample"))
                .example("suil apply --role web --confirm", Messages.text("ApplyCommand.confirmExample"))
                .example(
                        "suil apply --all --limit label.ring=canary --module nginx --confirm",
                        Messages.text("ApplyCommand.moduleExample"))
                .example("suil apply --failed-of last --confirm", Messages.text("ApplyCommand.retryExample"));
    }

    @Override
    public int run(Invocation invocation) {
        boolean dryRun = invocation.has(DRY_RUN);
        Optional<SavedPlan> plan = PlanOptions.read(
                invocation,
                Stream.concat(
                        RunOptions.ALL.stream().map(Option::name),
                        Stream.of(
                                FORCE,
                                PRUNE,
                                PRUNE_ANYWAY,
                                HANDLERS,
                                ModuleOptions.MODULE,
                                ModuleOptions.SKIP,
                                ModuleOptions.JOB)));
        Run run = plan.map(SavedPlan::applied).orElseGet(() -> ModuleOptions.run(invocation));
        RunSettings given = HostCommands.settings(invocation)
                .withDryRun(dryRun)
                .withForce(invocation.has(FORCE))
                .withPrune(invocation.has(PRUNE))
                .withPruneAnyway(invocation.options(PRUNE_ANYWAY))
                .withHandlersLater(handlersLater(invocation))
                .withNixTests(!invocation.has(NO_NIX_TESTS))
                .withKeepGoing(invocation.has(KEEP_GOING))
                .withKeep(HostCommands.number(invocation, KEEP));
        Set<String> modules = Set.copyOf(invocation.options(ModuleOptions.MODULE));
        RunSettings settings =
                plan.map(saved -> saved.settings(given)).orElse(modules.isEmpty() ? given : given.withModules(modules));
        Diffs diffs = ReportOptions.diffs(invocation);
        Optional<ReportFormat> document = PlanOptions.document(invocation, dryRun || plan.isPresent());
        Optional<Path> out = PlanOptions.out(invocation, dryRun);
        if (invocation.has(TESTS) && invocation.has(NO_NIX_TESTS)) {
            throw CommandException.usage(Messages.text("ApplyCommand.conflictingTests", TESTS, NO_NIX_TESTS), null);
        }
        if (!dryRun && !invocation.has(CONFIRM)) {
            return plan.isPresent() ? PlanOptions.show(invocation, plan.get()) : show(run, settings, invocation);
        }
        if (invocation.has(TESTS)) {
            TestCommand.before(invocation, SuilRun.of(invocation.open(), run, settings));
        }
        Invocation open = invocation.withOpenWorkspace();
        if (!invocation.json() && invocation.verbosity() >= 0) {
            // The run has no events until its phases are known.
            open.nix(run).plan().ifPresent(file -> {
                invocation.note(Messages.text("ApplyCommand.evaluatingPhases", file));
            });
        }
        RunResult result = dryRun && (document.isPresent() || out.isPresent())
                ? planned(open, run, settings, diffs, document, out)
                : HostCommands.run(open, run, settings, false, diffs);
        int exitCode = HostCommands.exitCode(result);
        boolean wouldChange = dryRun && invocation.has(DETAILED_EXIT_CODE) && result.changes();
        return exitCode == ExitCode.OK && wouldChange ? ExitCode.WOULD_CHANGE : exitCode;
    }

    /** Runs a dry run and saves its plan, or prints the plan as a document instead of the usual text. */
    private static RunResult planned(
            Invocation invocation,
            Run run,
            RunSettings settings,
            Diffs diffs,
            Optional<ReportFormat> document,
            Optional<Path> out) {
        PrintStream results =
                document.isPresent() ? new PrintStream(OutputStream.nullOutputStream()) : invocation.out();
        RunListener text = HostCommands.text(invocation, results, false, diffs);
        AtomicReference<RunResult> ended = new AtomicReference<>();
        AtomicReference<SavedPlan> made = new AtomicReference<>();
        RunListener shown = document.isPresent() ? text : HostCommands.listener(invocation, text);
        RunResult result = HostCommands.runWithListener(invocation, run, settings, shown, (hosts, listener) -> {
            try {
                made.set(hosts.plan(event -> {
                    if (event instanceof RunEvent.RunEnded end) {
                        ended.set(end.result());
                    }
                    listener.on(event);
                }));
            } catch (CancellationException e) {
                throw new CommandException(ExitCode.INTERRUPTED, Messages.text("ApplyCommand.interrupted"), null);
            }
            return Objects.requireNonNull(ended.get());
        });
        SavedPlan plan = Objects.requireNonNull(made.get());
        document.ifPresent(format -> invocation.out().print(ReportOptions.text(invocation, format, Report.of(plan))));
        out.ifPresent(file -> PlanOptions.save(plan, file));
        return result;
    }

    private static boolean handlersLater(Invocation invocation) {
        String when = invocation.option(HANDLERS).orElse("now");
        if (!when.equals("now") && !when.equals("later")) {
            throw CommandException.usage(Messages.text("ApplyCommand.invalidHandlers", HANDLERS, when), null);
        }
        return when.equals("later");
    }

    private static int show(Run run, RunSettings settings, Invocation invocation) {
        OpenWorkspace workspace = invocation.open();
        Directory directory = SuilRun.of(workspace, run, settings).preview();
        if (invocation.json()) {
            invocation.print(out -> WorkspaceJson.config(workspace, directory, out));
        } else {
            invocation.warn(directory.warnings());
            invocation.page(new RunText(invocation.colours(), invocation.width()).overview(directory));
            invocation.out().flush();
            if (!directory.nodes().isEmpty()) {
                invocation.err().println(Messages.text("ApplyCommand.previewOnly"));
            }
        }
        return ExitCode.OK;
    }
}
