package dev.suil.cli.command;

import dev.suil.SuilException;
import dev.suil.WorkspaceSecrets;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.Utf8;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** {@code suil decrypt}: shows the plain text of a secret. */
final class DecryptCommand implements Subcommand {

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("DecryptCommand.summary"), Messages.text("DecryptCommand.details"))
                .with(Options.AS_JSON)
                .maybeTaking("FILE:PATH", Messages.text("DecryptCommand.locationArgument"))
                .example(
                        "suil decrypt data/roles/web.yaml:nginx.password", Messages.text("DecryptCommand.fileExample"));
    }

    @Override
    public int run(Invocation invocation) {
        WorkspaceSecrets secrets =
                WorkspaceSecrets.of(invocation.workspace()).withAgeKeys(AgeSettings.keys(invocation));
        String place = invocation.argument(0).orElse("-");
        byte[] plain = place.equals("-") ? standardInput(invocation, secrets) : fromFile(invocation, place, secrets);
        if (invocation.json()) {
            String text = text(plain);
            invocation.printObject(json -> json.writeStringField("value", text));
            return ExitCode.OK;
        }
        invocation.out().write(plain, 0, plain.length);
        if (invocation.context().terminal() && (plain.length == 0 || plain[plain.length - 1] != '\n')) {
            invocation.out().println();
        }
        return ExitCode.OK;
    }

    private static String text(byte[] plain) {
        return Utf8.text(plain)
                .orElseThrow(() -> new CommandException(
                        ExitCode.DATA,
                        Messages.text("DecryptCommand.binaryValue"),
                        Messages.text("DecryptCommand.binaryValueHint")));
    }

    private static byte[] standardInput(Invocation invocation, WorkspaceSecrets secrets) {
        try {
            return secrets.decrypt(new String(invocation.readInput(), StandardCharsets.UTF_8));
        } catch (SuilException e) {
            Problem problem = e.problems().get(0);
            throw problem.code() == ProblemCode.COMMAND_USAGE
                    ? new CommandException(
                            ExitCode.DATA,
                            Messages.text("DecryptCommand.noInput"),
                            Messages.text("DecryptCommand.noInputHint"))
                    : new CommandException(ExitCode.DATA, problem.message(), problem.hint());
        }
    }

    private static byte[] fromFile(Invocation invocation, String place, WorkspaceSecrets secrets) {
        int colon = place.indexOf(':', 1);
        if (colon < 0 || colon == place.length() - 1) {
            throw CommandException.usage(
                    Messages.text("DecryptCommand.invalidLocation", place),
                    Messages.text("DecryptCommand.locationHint"));
        }
        String file = place.substring(0, colon);
        try {
            return secrets.decrypt(FileArguments.path(invocation, file), Paths.parse(place.substring(colon + 1)));
        } catch (IOException e) {
            throw FileArguments.unreadable(file, e);
        }
    }
}
