package dev.suil.cli.command;

import dev.suil.Node;
import dev.suil.Run;
import dev.suil.cli.process.CommandException;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.stored.RecordedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code suil apply} that select modules. Without them, {@code --failed-of} takes those of its run.
 *
 * @param modules the values of {@code --module}
 */
record ModuleOptions(Run run, Set<String> modules) {
    static final String MODULE = "--module";
    static final String JOB = "--job";
    static final String SKIP = "--skip";

    static ModuleOptions of(Invocation invocation, Run nodes) {
        boolean given = invocation.has(MODULE) || invocation.has(JOB);
        Map<String, Object> past = RunOptions.failedOf(invocation)
                .filter(any -> !given)
                .map(run -> RecordedRun.of(run).record().run())
                .orElse(Map.of());
        Run run = nodes;
        for (String job : values(invocation, JOB, past.get("job"))) {
            run = run.job(job);
        }
        for (String module : values(invocation, SKIP, past.get("skip"))) {
            if (invocation.options(MODULE).contains(module)) {
                throw CommandException.usage(Messages.text("ModuleOptions.both", module), null);
            }
            run = run.skip(module);
        }
        Set<String> modules = Set.copyOf(values(invocation, MODULE, past.get("modules")));
        return new ModuleOptions(run, given || modules.size() < 2 ? modules : present(modules, invocation, run));
    }

    private static List<String> values(Invocation invocation, String option, @Nullable Object recorded) {
        List<String> values = new ArrayList<>(invocation.options(option));
        for (Object value : recorded instanceof List<?> list
                ? list
                : Stream.ofNullable(recorded).toList()) {
            invocation.err().println(Messages.text("ModuleOptions.repeats", option, value));
            invocation.err().flush();
            values.add(value.toString());
        }
        return values;
    }

    /** The failed nodes may have only some modules of their run. */
    private static Set<String> present(Set<String> modules, Invocation invocation, Run run) {
        List<Node> nodes =
                invocation.open().resolveProvisionally(run.phase(null)).nodes();
        Set<String> present = modules.stream()
                .filter(module -> nodes.stream()
                        .anyMatch(
                                node -> node.provisional() || node.moduleNames().contains(module)))
                .collect(Collectors.toSet());
        return present.isEmpty() ? modules : present;
    }
}
