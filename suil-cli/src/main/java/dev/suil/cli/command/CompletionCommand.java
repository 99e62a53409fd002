package dev.suil.cli.command;

import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.completion.Candidate;
import dev.suil.cli.completion.Completion;
import dev.suil.cli.completion.WorkspaceNames;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.Settings;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** {@code suil completion}: prints the completion script for a shell, and answers that script's queries. */
final class CompletionCommand implements Subcommand {

    private static final List<String> SHELLS = List.of("bash", "zsh", "fish");
    private static final String WORDS = "words";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("CompletionCommand.summary"), Messages.text("CompletionCommand.details"))
                .taking("bash|zsh|fish", Messages.text("CompletionCommand.shell"))
                .maybeTakingAll("WORD", Messages.text("CompletionCommand.words"))
                .example("suil completion bash", Messages.text("CompletionCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        String shell = invocation.argument(0).orElseThrow();
        List<String> words = invocation
                .arguments()
                .positionals()
                .subList(1, invocation.arguments().positionals().size());
        if (shell.equals(WORDS)) {
            answer(invocation, words);
        } else if (SHELLS.contains(shell) && words.isEmpty()) {
            invocation.out().print(Bundled.text(Completion.class, "suil." + shell));
        } else {
            throw CommandException.usage(
                    Messages.text("CompletionCommand.unsupportedShell", shell), Suggest.hint(shell, SHELLS));
        }
        return ExitCode.OK;
    }

    private static void answer(Invocation invocation, List<String> words) {
        Completion completion = new Completion(
                Commands.NAMES,
                name -> Commands.named(name).map(Subcommand::definition),
                Options.COMMON,
                folder -> known(invocation, folder));
        for (Candidate candidate : completion.of(words)) {
            invocation
                    .out()
                    .print(candidate.word()
                            + (candidate.description().isEmpty() ? "" : "\t" + candidate.description())
                            + "\n");
        }
    }

    private static WorkspaceNames known(Invocation invocation, Optional<String> folder) {
        Path workspace = Invocation.workspace(
                folder.map(name -> invocation.directory().resolve(name)).orElse(invocation.directory()));
        return new WorkspaceNames(
                workspace,
                () -> Suil.open(
                        workspace,
                        WorkspaceOptions.defaults()
                                .withCache(Settings.read(invocation.context().env(), workspace, workspace)
                                        .cache())));
    }
}
