package dev.suil.internal.types.command;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.IdleFields;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.fields.ReadContent;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

@Description("A command: a string for `sh -c`, or a list of words that runs without a shell. It needs"
        + " `creates`, `removes`, `unless`, `only_if` or `triggers`, because nothing else shows whether it is done."
        + " In a job it needs none of them, and then runs once in each apply.")
record CommandType(
        Command command,

        @Description("A path, or a pattern such as `/srv/build.*`. If it exists, the command is done.")
        Optional<String> creates,

        @Description("A path or a pattern. If it does not exist, the command is done.")
        Optional<String> removes,

        @Description("A command without side effects. If it succeeds, the command is done.")
        Optional<Command> unless,

        @Description(
                "A command without side effects. If it fails, there is nothing to do. If it is the only condition, it must"
                        + " fail once the command is done, except in a job.")
        Optional<Command> onlyIf,

        @Description(
                "One or more values that the command depends on; they may be secrets. It runs again when one of them"
                        + " changes, even if `creates`, `removes` or `unless` says that it is done.")
        Optional<List<String>> triggers,

        @Description("The name in the output. Required if two commands have the same words. Default: the command"
                + " itself.")
        Optional<String> name,

        @Description("The folder to run in. Default: `/`.") Optional<String> chdir,

        @Description(
                "Variables for the command, as a mapping or as lines of `NAME=value`. They may be secrets; `unless` and"
                        + " `only_if` get those that are not.")
        Optional<Map<String, String>> environment,

        @Description("The standard input of the command. Can contain secrets. Default: empty.")
        Optional<Bytes> stdin,

        @Description("The time limit in seconds. Default: the limit of the run.")
        Optional<Long> timeout,

        @Description("Whether the old version of a service may not work after it, as after a database migration. Then"
                + " suil does not roll back if the service fails. Default: no.")
        Optional<Boolean> irreversible,

        @Description("The services that `irreversible` is about. Default: all of this module, and of the modules that"
                + " require it.")
        Optional<List<String>> affects)
        implements ResourceType, IdleFields {

    CommandType {
        if (timeout.orElse(1L) < 1) {
            throw new BadResource(Messages.text("CommandType.invalidTimeout"));
        }
        if (affects.isPresent() && irreversible.isEmpty()) {
            throw new BadResource(Messages.text("CommandType.affectsAlone"));
        }
    }

    @Override
    public List<Idle> idleFields() {
        return IdleFields.because(
                affects.isPresent() && !irreversible.orElse(false),
                Messages.text("CommandType.idleAffects"),
                "irreversible");
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        CommandResource.When when = new CommandResource.When(
                creates.map(Check::path).orElse(null),
                unless.orElse(null),
                onlyIf.orElse(null),
                triggers.map(values -> Bytes.of(String.join("\0", values))).orElse(null),
                CommandResource.isPattern(creates.orElse("")),
                removes.map(Check::path).orElse(null));
        if (when.isEmpty() && !ReadContent.isJob(files)) {
            throw new BadResource(Messages.text("CommandResource.missingGuard"));
        }
        CommandRun run = new CommandRun(
                command,
                chdir.map(Check::path).orElse(null),
                CommandRun.environment(environment.orElse(Map.of())),
                stdin.orElse(null));
        return List.of(new CommandResource(
                name.orElseGet(() -> String.join(" ", command.words())),
                run,
                when,
                timeout.map(Duration::ofSeconds).orElse(null),
                irreversible.orElse(false) ? new CommandResource.Irreversible(affects.orElse(List.of())) : null));
    }
}
