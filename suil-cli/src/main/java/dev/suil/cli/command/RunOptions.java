package dev.suil.cli.command;

import dev.suil.Run;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.PastRuns;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The options that select the nodes of a run, such as {@code --role} and {@code --limit}. */
final class RunOptions {

    private static final String FAILED_OF = "--failed-of";
    private static final String SHARD = "--shard";

    static final Option SCOPE = Option.value("--scope", "workspace|run", Messages.text("RunOptions.scopeOption"));

    static final List<Option> ALL = List.of(
            Option.value("--role", "ROLE", Messages.text("RunOptions.roleOption")),
            Option.values("--node", "NODE", Messages.text("RunOptions.nodeOption")),
            Option.flag("--all", Messages.text("RunOptions.allOption")),
            Option.values("--limit", "PATTERN", Messages.text("RunOptions.limitOption")),
            Option.value(FAILED_OF, "last", Messages.text("RunOptions.failedOfOption")),
            Option.value("--phase", "PHASE", Messages.text("RunOptions.phaseOption")),
            Option.value(SHARD, "I/N", Messages.text("RunOptions.shardOption")),
            SCOPE,
            Option.values("--set", "PATH=VALUE", Messages.text("RunOptions.setOption")));

    /** The first options of {@link #ALL}, which only select hosts. */
    static final List<Option> HOSTS = ALL.subList(0, 4);

    private RunOptions() {}

    /**
     * The run that the options describe. Without {@code --role}, {@code --node} or {@code --all}, it selects all nodes.
     */
    static Run orAll(Invocation invocation) {
        boolean selects = Stream.of("--role", "--node", "--all").anyMatch(invocation::has);
        return selects ? of(invocation) : scoped(limited(Run.all(), invocation), invocation);
    }

    /** The run that the options describe, for a command that selects no modules. */
    static Run of(Invocation invocation) {
        return of(invocation, false);
    }

    /** @param withModules whether {@code --failed-of} also repeats the modules of its run */
    static Run of(Invocation invocation, boolean withModules) {
        Optional<String> role = invocation.option("--role");
        Optional<String> node = invocation.option("--node");
        boolean all = invocation.has("--all");
        int given = (role.isPresent() ? 1 : 0) + (node.isPresent() ? 1 : 0) + (all ? 1 : 0);
        Optional<PastRun> failedOf = invocation.option(FAILED_OF).map(name -> past(invocation, name));
        if (given > 1) {
            throw CommandException.usage(
                    Messages.text("RunOptions.conflictingSelectors"), Messages.text("RunOptions.keepOne"));
        } else if (given == 0 && failedOf.isEmpty()) {
            throw CommandException.usage(
                    Messages.text("RunOptions.noNodesSelected"),
                    invocation.has("--limit")
                            ? Messages.text("RunOptions.limitAlone")
                            : Messages.text("RunOptions.selectorHint"));
        }
        Run run = role.isPresent()
                ? Run.role(role.get())
                : node.isPresent()
                        ? Run.nodes(invocation.options("--node"))
                        : all ? Run.all() : Run.failedOf(failedOf.orElseThrow());
        if (!run.overrides().isEmpty()) {
            List<String> paths =
                    run.overrides().stream().map(set -> set.split("=", 2)[0]).toList();
            invocation.note(Messages.text("RunOptions.repeatsSet", String.join(", ", paths)));
        }
        if (failedOf.isPresent()) {
            run = given == 0 ? run : run.onlyFailedOf(failedOf.get());
            run = withModules ? run : RunJson.without(run, "job", "skip");
        }
        run = limited(run, invocation);
        run = invocation.option("--phase").map(run::phase).orElse(run);
        Optional<String> shard = invocation.option(SHARD);
        try {
            run = shard.map(run::shard).orElse(run);
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(Messages.text("RunOptions.invalidShard", SHARD, shard.orElseThrow()), null);
        }
        run = scoped(run, invocation);
        for (String assignment : invocation.options("--set")) {
            run = run.set(assignment);
        }
        return run;
    }

    private static Run scoped(Run run, Invocation invocation) {
        return invocation
                .option(SCOPE.name())
                .map(word -> run.scope(Run.Scope.parse(word)
                        .orElseThrow(
                                () -> CommandException.usage(Messages.text("RunOptions.invalidScope", word), null))))
                .orElse(run);
    }

    private static Run limited(Run run, Invocation invocation) {
        Run limited = run;
        for (String limit : invocation.options("--limit")) {
            limited = limited.limit(limit);
        }
        return limited;
    }

    private static PastRun past(Invocation invocation, String name) {
        PastRuns runs = PastRuns.of(invocation.workspace());
        return runs.find(name)
                .orElseThrow(() -> CommandException.usage(
                        runs.list().isEmpty()
                                ? Messages.text("RunOptions.noRuns", FAILED_OF)
                                : Messages.text("RunOptions.noRun", FAILED_OF, name),
                        Messages.text("RunOptions.listRunsHint")));
    }
}
