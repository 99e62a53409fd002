package dev.suil.cli.command;

import dev.suil.WorkspaceSecrets;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.support.text.Messages;

/** {@code suil keygen}: creates an age key. */
final class KeygenCommand implements Subcommand {

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("KeygenCommand.summary"), Messages.text("KeygenCommand.details"))
                .with(Options.AS_JSON)
                .example("suil keygen", Messages.text("KeygenCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        WorkspaceSecrets.Key key = WorkspaceSecrets.keygen();
        if (invocation.json()) {
            invocation.printObject(json -> {
                json.writeStringField("recipient", key.recipient());
                json.writeStringField("identity", key.identity());
            });
            return ExitCode.OK;
        }
        invocation.out().println("# public key: " + key.recipient());
        invocation.out().println(key.identity());
        invocation.err().println(Messages.text("KeygenCommand.publicKey", key.recipient()));
        return ExitCode.OK;
    }
}
