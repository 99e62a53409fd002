package dev.suil.cli.command;

import dev.suil.Suil;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.util.List;

/** {@code suil init}: creates an empty workspace. */
final class InitCommand implements Subcommand {

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("InitCommand.summary"), Messages.text("InitCommand.details"))
                .with(Options.AS_JSON)
                .example("suil init", Messages.text("InitCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        List<String> written;
        try {
            written = Suil.init(invocation.directory());
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED,
                    Messages.text("InitCommand.cannotWrite", e.getMessage()),
                    Messages.text("InitCommand.checkFolderPermissions"));
        }
        if (invocation.json()) {
            NewModuleCommand.printWritten(invocation, written);
            return ExitCode.OK;
        }
        invocation.text().print(Messages.text("InitCommand.created") + "\n");
        return ExitCode.OK;
    }
}
