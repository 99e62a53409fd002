package dev.suil.cli.command;

import dev.suil.Run;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.Settings;
import dev.suil.cli.process.SignalHandling;
import dev.suil.cli.process.Terminal;
import dev.suil.cli.render.Annotations;
import dev.suil.cli.render.CiSections;
import dev.suil.cli.render.ExecText;
import dev.suil.cli.render.LiveProgress;
import dev.suil.cli.render.ProgressText;
import dev.suil.cli.render.Ticking;
import dev.suil.cli.render.WrappingStream;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.ProgressJson;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.report.Diffs;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Code shared by the commands that connect to hosts. */
final class HostCommands {

    private static final String PARALLEL = "--parallel";
    private static final String TIMEOUT = "--timeout";

    /** The options of commands that read every host and print one result. */
    static final List<Option> READING =
            List.of(Option.value(PARALLEL, "N", Messages.text("HostCommands.parallelReadsOption")), Options.AS_JSON);

    static final List<Option> OPTIONS = List.of(
            Option.value(PARALLEL, "N", Messages.text("HostCommands.parallelOption")),
            Option.value(TIMEOUT, "SECONDS", Messages.text("HostCommands.timeoutOption")),
            Option.flag(Options.JSON, Messages.text("HostCommands.jsonOption")));

    private HostCommands() {}

    /** Work on hosts, and what the first and the second Ctrl-C do. */
    record Job(Function<RunListener, RunResult> work, Runnable stop, Runnable stopNow) {

        static Job of(SuilRun run, BiFunction<SuilRun, RunListener, RunResult> work) {
            return new Job(listener -> work.apply(run, listener), run::stop, run::stopNow);
        }
    }

    /** The settings of a run, from the workspace's settings and the options. */
    static RunSettings settings(Invocation invocation) {
        Settings settings = invocation.settings();
        RunSettings defaults = RunSettings.defaults();
        int timeout = number(invocation, TIMEOUT);
        return (timeout == 0 ? defaults : defaults.withTimeout(Duration.ofSeconds(timeout)))
                .withOpenSshFallback(true)
                .withAgeKeys(settings.ageKeys())
                .withSudoPassword(settings.get("SUIL_SUDO_PASSWORD").orElse(null))
                .withNixWorkers(settings.nixWorkers())
                .withParallel(number(invocation, PARALLEL));
    }

    /**
     * Applies a run, or reads facts, and reports the progress. Ctrl-C ends the run gracefully.
     *
     * @param readingOnly whether to read facts instead of applying
     * @param diffs how much of each diff to show
     */
    static RunResult run(Invocation invocation, Run run, RunSettings settings, boolean readingOnly, Diffs diffs) {
        return runWithListener(
                invocation,
                run,
                settings.withAllDiffs(diffs == Diffs.FULL || invocation.json() || invocation.verbosity() > 0),
                listener(invocation, text(invocation, invocation.out(), readingOnly, diffs)),
                readingOnly ? SuilRun::facts : SuilRun::apply);
    }

    /** Reports a run as text, with its results on {@code out}. */
    static ProgressText text(Invocation invocation, PrintStream out, boolean readingOnly, Diffs diffs) {
        return new ProgressText(
                new ProgressText.Target(new WrappingStream(out, invocation::width), invocation.colours()),
                new ProgressText.Target(invocation.err(), invocation.errColours()),
                new ProgressText.View(
                        invocation.workspace(),
                        invocation.width(),
                        diffs,
                        invocation.context().directory(),
                        sections(invocation),
                        retry(invocation)),
                invocation.verbosity(),
                readingOnly);
    }

    /** Reports a run as JSON with {@code --json}, otherwise through {@code text}. */
    static RunListener listener(Invocation invocation, RunListener text) {
        return invocation.json()
                ? new ProgressJson(invocation.out())
                : invocation.live()
                        ? text
                        : new Annotations(invocation.context().env(), invocation.workspace())
                                .around(text instanceof ProgressText log ? new Ticking(log) : text, invocation.err());
    }

    /**
     * Runs {@code work} like {@link #run}, but reports only to {@code text}. For commands that print their own result.
     */
    static RunResult runWithListener(
            Invocation invocation,
            Run run,
            RunSettings settings,
            RunListener text,
            BiFunction<SuilRun, RunListener, RunResult> work) {
        return runWithListener(invocation, Job.of(SuilRun.of(invocation.open(), run, settings), work), text);
    }

    private static RunResult runWithListener(Invocation invocation, Job job, RunListener text) {
        if (!invocation.live()) {
            return run(invocation, job, text, Runnable::run);
        }
        try (Terminal.CurrentSize size =
                        new Terminal.CurrentSize(invocation.context().env());
                LiveProgress live =
                        new LiveProgress(text, invocation.err(), invocation.errColours(), size, System::nanoTime)) {
            live.start();
            return run(invocation, job, live, live::above);
        }
    }

    /**
     * Reads something from every host and prints it as one result. Failures go to standard error, or into the JSON
     * document with {@code --json}.
     *
     * @param text the result as text; empty if there is none
     * @param none the text to print if the result is empty and all hosts were read
     * @param json writes the fields of the result
     */
    static int print(
            Invocation invocation,
            Run run,
            BiFunction<SuilRun, RunListener, RunResult> read,
            Supplier<String> text,
            String none,
            JsonOutput.Content json) {
        RunSettings settings = settings(invocation);
        return print(invocation, Job.of(SuilRun.of(invocation.open(), run, settings), read), text, none, json);
    }

    static int print(Invocation invocation, Job job, Supplier<String> text, String none, JsonOutput.Content json) {
        List<Problem> problems = new ArrayList<>();
        RunListener failures = new ExecText(
                invocation.out(),
                invocation.err(),
                invocation.colours(),
                invocation.errColours(),
                invocation.verbosity() > 0 ? 1 : -1);
        RunListener collected = event -> {
            if (event instanceof Events.NodeEnded ended && ended.message() != null) {
                problems.add(Problem.of(ProblemCode.COMMAND_FAILED, null, ended.message())
                        .withNode(ended.node())
                        .withHint(ended.hint()));
            }
        };
        RunResult result = runWithListener(invocation, job, invocation.json() ? collected : failures);
        if (invocation.json()) {
            invocation.printObject(document -> {
                json.writeTo(document);
                RecordJson.field(
                        "problems", problems.stream().map(Problem::toJava).toList(), document);
            });
        } else {
            String found = text.get();
            invocation.page(found.isEmpty() && exitCode(result) == 0 ? none + "\n" : found);
        }
        return exitCode(result);
    }

    /** @param reporter runs an action that prints, so that it does not mix with other output */
    static RunResult run(Invocation invocation, Job job, RunListener listener, Consumer<Runnable> reporter) {
        AtomicBoolean again = new AtomicBoolean();
        return SignalHandling.calling(
                () -> {
                    boolean now = again.getAndSet(true);
                    if (now) {
                        job.stopNow().run();
                    } else {
                        job.stop().run();
                    }
                    reporter.accept(() -> {
                        invocation.note(
                                now
                                        ? Messages.text("HostCommands.stopped")
                                        : Messages.text("HostCommands.interrupted"));
                    });
                },
                () -> job.work().apply(new Collecting(listener, System::gc)));
    }

    /** The fix of a reviewed plan needs a review too, and a run that prunes needs that consent again. */
    private static String retry(Invocation invocation) {
        return invocation.has("--plan")
                ? "--dry-run --out plan.json"
                : invocation.has("--prune") ? "--confirm --prune" : "--confirm";
    }

    static CiSections sections(Invocation invocation) {
        return invocation.live()
                ? CiSections.NONE
                : CiSections.of(invocation.context().env(), Clock.systemUTC());
    }

    static int exitCode(RunResult result) {
        return result.interrupted() ? ExitCode.INTERRUPTED : result.ok() ? ExitCode.OK : ExitCode.FAILED;
    }

    /** The value of an option that takes a positive integer; 0 if the option is not set. */
    static int number(Invocation invocation, String option) {
        Optional<String> text = invocation.option(option);
        if (text.isEmpty()) {
            return 0;
        }
        if (!text.get().matches("[1-9][0-9]{0,4}")) {
            throw CommandException.usage(Messages.text("HostCommands.outOfRange", option, text.get()), null);
        }
        return Integer.parseInt(text.get());
    }
}
