package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.TestReport;
import java.util.LinkedHashSet;
import java.util.Set;

/** {@code suil test}: runs the module tests. */
final class TestCommand implements Subcommand {

    private static final String MODULE = "--module";
    private static final String UPDATE = "--update";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("TestCommand.summary"), Messages.text("TestCommand.details"))
                .with(
                        Option.values(MODULE, "MODULE", Messages.text("TestCommand.moduleOption")),
                        Option.flag(UPDATE, Messages.text("TestCommand.updateOption")),
                        Options.AS_JSON)
                .example("suil test", Messages.text("TestCommand.example"))
                .example("suil test --module nginx --update", Messages.text("TestCommand.updateExample"));
    }

    @Override
    public int run(Invocation invocation) {
        Set<String> names = new LinkedHashSet<>(invocation.options(MODULE));
        RunSettings settings =
                RunSettings.defaults().withNixWorkers(invocation.settings().nixWorkers());
        TestReport tests = invocation.has(UPDATE)
                ? TestReport.updating(invocation.open(), names, settings, invocation::note)
                : TestReport.of(invocation.open(), names, settings, invocation::note);
        if (invocation.json()) {
            invocation.print(tests::write);
        } else if (tests.count() == 0) {
            invocation.text().println(Messages.text("TestCommand.noTests"));
        } else {
            invocation.text().print(tests.text(invocation.verbosity() > 0));
        }
        return tests.ok() ? ExitCode.OK : ExitCode.FAILED;
    }

    /**
     * Runs the tests of a run's modules before the run.
     *
     * @throws CommandException if a test fails
     */
    static void before(Invocation invocation, SuilRun run) {
        TestReport tests = run.test(invocation::note);
        if (!tests.ok()) {
            invocation.err().print(tests.text(false));
            throw new CommandException(
                    ExitCode.FAILED,
                    Messages.text("TestCommand.testsFailed"),
                    Messages.text("TestCommand.testsFailedHint"));
        }
        if (!invocation.json()) {
            invocation.err().println(Messages.text("TestCommand.modulesPassed", Messages.count(tests.count(), "test")));
        }
    }
}
