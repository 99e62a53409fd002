package dev.suil.cli.command;

import dev.suil.SuilException;
import dev.suil.WorkspaceSecrets;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.PrivateFile;
import dev.suil.cli.render.Columns;
import dev.suil.data.Origin;
import dev.suil.internal.open.SecretsFacade;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;

/** {@code suil secrets}: lists the secrets in the workspace, or checks them. */
final class SecretsCommand implements Subcommand {

    private static final String LIST = "list";
    private static final String CHECK = "check";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("SecretsCommand.summary"), Messages.text("SecretsCommand.details"))
                .with(Options.AS_JSON)
                .taking("list|check", Messages.text("SecretsCommand.actionArgument"))
                .example("suil secrets list", Messages.text("SecretsCommand.listExample"))
                .example("suil secrets check", Messages.text("SecretsCommand.checkExample"));
    }

    @Override
    public int run(Invocation invocation) {
        String action = invocation.argument(0).orElseThrow();

        SecretsFacade.Result found = SecretsFacade.Result.of(
                switch (action) {
                    case LIST -> WorkspaceSecrets.of(invocation.workspace()).list();
                    case CHECK ->
                        AgeSettings.secrets(invocation)
                                .withEnvironment(invocation.settings()::secret)
                                .check();
                    default ->
                        throw CommandException.usage(
                                Messages.text("SecretsCommand.unknownAction", action),
                                Suggest.hint(action, List.of(LIST, CHECK)));
                });
        reportLeftovers(invocation, found.leftovers());
        return action.equals(LIST) ? list(invocation, found) : check(invocation, found);
    }

    /** Warns about temporary files left behind when suil was killed during a write. */
    static void reportLeftovers(Invocation invocation, List<String> leftovers) {
        leftovers.forEach(name -> invocation.note(Messages.text("SecretsCommand.leftoverWarning", name)));
    }

    /** A warning for each plain-text file that {@code suil edit} left behind. */
    static List<Problem> editsLeft(Invocation invocation) {
        return PrivateFile.leftovers(invocation.context().env()).stream()
                .map(file -> Problem.of(
                                ProblemCode.SECRET_PLAIN,
                                Origin.file(file.toString()),
                                Messages.text("SecretsCommand.plainTextLeftover"))
                        .withHint(Messages.text("SecretsCommand.leftoverHint", file.getParent())))
                .toList();
    }

    private static int list(Invocation invocation, SecretsFacade.Result found) {
        SuilException.throwIfAny(found.problems());
        if (invocation.json()) {
            invocation.print(found::write);
            return ExitCode.OK;
        }
        List<List<String>> rows = new ArrayList<>();
        found.secrets()
                .forEach(secret -> rows.add(List.of(
                        secret.place().toString(),
                        secret.path().toString(),
                        secret.recipients() == 0
                                ? Messages.text("SecretsCommand.variable")
                                : Messages.count(secret.recipients(), "recipient"),
                        secret.digest())));
        invocation.text().print(Columns.of(rows));
        return ExitCode.OK;
    }

    private static int check(Invocation invocation, SecretsFacade.Result found) {
        int secrets = found.secrets().size();
        List<Problem> problems = found.problems();
        List<Problem> plain = found.warnings().stream()
                .filter(warning -> warning.code() == ProblemCode.SECRET_PLAIN)
                .toList();
        List<Problem> warnings = new ArrayList<>(found.warnings());

        warnings.addAll(editsLeft(invocation));
        if (!problems.isEmpty()) {
            invocation.warn(warnings);
            throw new SuilException(problems);
        }
        if (invocation.json()) {
            invocation.print(found.withWarnings(warnings)::write);
        } else {
            invocation.warn(warnings);
            String open = secrets == 0
                    ? Messages.text("RekeyCommand.noSecrets")
                    : found.secrets().stream().allMatch(secret -> secret.recipients() > 0)
                            ? Messages.text("SecretsCommand.allDecrypt", Messages.count(secrets, "secret"))
                            : Messages.text("SecretsCommand.allRead", Messages.count(secrets, "secret"));
            invocation
                    .text()
                    .println(open
                            + (plain.isEmpty()
                                    ? ""
                                    : Messages.text(
                                            "SecretsCommand.notEncrypted", Messages.count(plain.size(), "value"))));
        }
        return ExitCode.OK;
    }
}
