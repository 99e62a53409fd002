package dev.suil.cli.command;

import dev.suil.Run;
import dev.suil.cli.process.CommandException;
import dev.suil.internal.support.text.Messages;
import java.util.Set;
import java.util.stream.Stream;

/** The options of {@code suil apply} that select modules. Without them, {@code --failed-of} takes those of its run. */
final class ModuleOptions {

    static final String MODULE = "--module";
    static final String JOB = "--job";
    static final String SKIP = "--skip";

    private ModuleOptions() {}

    /** The run that the options describe, with its job and its skipped modules. */
    static Run run(Invocation invocation) {
        Run run = RunOptions.of(invocation, !invocation.has(MODULE) && !invocation.has(JOB));
        repeats(invocation, JOB, Stream.ofNullable(run.job()));
        repeats(invocation, SKIP, run.skipped().stream());
        repeats(
                invocation,
                MODULE,
                run.repeatedModules().stream().flatMap(Set::stream).sorted());
        run = invocation.option(JOB).map(run::job).orElse(run);
        for (String module : invocation.options(SKIP)) {
            if (invocation.options(MODULE).contains(module)) {
                throw CommandException.usage(Messages.text("ModuleOptions.both", module), null);
            }
            run = run.skip(module);
        }
        return run;
    }

    private static void repeats(Invocation invocation, String option, Stream<String> values) {
        values.forEach(value -> invocation.note(Messages.text("ModuleOptions.repeats", option, value)));
    }
}
