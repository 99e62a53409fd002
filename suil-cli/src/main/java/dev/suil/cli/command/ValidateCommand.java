package dev.suil.cli.command;

import dev.suil.OpenWorkspace.Checked;
import dev.suil.SuilException;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.Annotations;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.ssh.GitCheck;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.List;

/** {@code suil validate}: checks the whole workspace. */
final class ValidateCommand implements Subcommand {

    private static final String CODE_QUALITY = "--code-quality";
    private static final String STRICT = "--strict";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("ValidateCommand.summary"), Messages.text("ValidateCommand.details"))
                .with(
                        Option.flag(STRICT, Messages.text("ValidateCommand.strictOption")),
                        Option.value(CODE_QUALITY, "FILE", Messages.text("ValidateCommand.codeQualityOption")),
                        Options.AS_JSON)
                .example("suil validate", Messages.text("ValidateCommand.example"))
                .example("suil validate --strict", Messages.text("ValidateCommand.strictExample"));
    }

    @Override
    public int run(Invocation invocation) {
        Checked checked;
        try {
            checked = invocation.has(STRICT) ? GitCheck.strict(invocation.open()) : GitCheck.of(invocation.open());
        } catch (SuilException e) {
            report(invocation, e.problems(), List.of());
            throw e;
        }
        report(invocation, checked.problems(), checked.warnings());
        boolean well = checked.problems().isEmpty();
        boolean refused = invocation.has(STRICT) && !checked.warnings().isEmpty();
        if (invocation.json()) {
            invocation.print(checked::write);
            return well && !refused ? ExitCode.OK : ExitCode.DATA;
        }
        invocation.warn(checked.warnings());
        if (!well) {
            throw new SuilException(checked.problems());
        }
        String found = Messages.text(
                        "ValidateCommand.checked",
                        Messages.count(checked.nodes(), "node"),
                        Messages.count(checked.modules(), "module"))
                + " ";
        if (refused) {
            found += Messages.text(
                    "ValidateCommand.refusedWarnings",
                    Messages.count(checked.warnings().size(), "warning"));
        } else if (!checked.warnings().isEmpty()) {
            found += Messages.text(
                    "ValidateCommand.onlyWarnings",
                    Messages.count(checked.warnings().size(), "warning"));
        } else {
            found += checked.unchecked().isEmpty() ? "OK" : Messages.text("ValidateCommand.noErrors");
        }
        invocation.text().println(found);
        checked.unchecked().forEach(invocation.text()::println);
        return refused ? ExitCode.DATA : ExitCode.OK;
    }

    private static void report(Invocation invocation, List<Problem> problems, List<Problem> warnings) {
        invocation.option(CODE_QUALITY).ifPresent(name -> {
            Annotations places = new Annotations(invocation.context().env(), invocation.workspace());
            try (OutputStream out = Files.newOutputStream(FileArguments.path(invocation, name))) {
                places.writeCodeQuality(problems, warnings, out);
            } catch (IOException e) {
                throw new CommandException(
                        ExitCode.FAILED,
                        Messages.text("ValidateCommand.cannotWrite", name, FileArguments.reason(e)),
                        null);
            }
        });
    }
}
