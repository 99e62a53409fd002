package dev.suil.cli.command;

import dev.suil.WorkspaceSecrets;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.open.SecretsFacade;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.util.List;

/** {@code suil rekey}: re-encrypts every secret in the workspace. */
final class RekeyCommand implements Subcommand {

    private static final String DRY_RUN = "--dry-run";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("RekeyCommand.summary"), Messages.text("RekeyCommand.details"))
                .with(Option.flag(DRY_RUN, Messages.text("RekeyCommand.dryRunOption")), Options.AS_JSON)
                .example("suil rekey --dry-run", Messages.text("RekeyCommand.dryRunExample"))
                .example("suil rekey", Messages.text("RekeyCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        boolean dryRun = invocation.has(DRY_RUN);
        SecretsFacade.Result result;
        try {
            result = SecretsFacade.of(AgeSettings.encrypting(invocation)).rekey(dryRun);
        } catch (IOException e) {
            throw FileArguments.unwritten(e);
        }
        SecretsCommand.reportLeftovers(invocation, result.leftovers());
        String file = WorkspaceSecrets.RECIPIENTS_FILE;

        if (invocation.json()) {
            invocation.print(result::write);
        } else if (result.secrets().isEmpty()) {
            invocation.err().println(Messages.text("RekeyCommand.noSecrets"));
        } else {
            report(invocation, result.secrets(), dryRun);
        }
        if (result.lockedOut()) {
            String warning = dryRun
                    ? Messages.text("RekeyCommand.wouldLockOut", file)
                    : Messages.text("RekeyCommand.lockedOut", file);
            invocation.err().println(warning);
        }
        return ExitCode.OK;
    }

    private static void report(Invocation invocation, List<SecretsFacade.Stored> secrets, boolean dryRun) {
        if (invocation.verbosity() >= 0) {
            String verb = dryRun ? Messages.text("RekeyCommand.wouldBeAfterColon") : ":";
            for (SecretsFacade.Stored secret : secrets) {
                invocation
                        .text()
                        .println(Messages.text("RekeyCommand.fileResult", secret.place(), secret.path(), verb));
            }
        }
        List<String> files =
                secrets.stream().map(secret -> secret.place().file()).distinct().toList();
        invocation
                .text()
                .println(Messages.text(
                        "RekeyCommand.total",
                        Messages.count(secrets.size(), "secret"),
                        Messages.count(files.size(), "file"),
                        dryRun ? Messages.text("RekeyCommand.wouldBe") : ""));
    }
}
