package dev.suil.cli.command;

import dev.suil.SuilException;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.Editor;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.PrivateFile;
import dev.suil.data.Origin;
import dev.suil.internal.open.SecretsFacade;
import dev.suil.internal.open.SecretsFacade.DecryptedFile;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.problem.Problem;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code suil edit}: opens a file in an editor, with its secrets in plain text. */
final class EditCommand implements Subcommand {

    private static final String HEAD = "# suil edit: ";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("EditCommand.summary"), Messages.text("EditCommand.details"))
                .taking("FILE", Messages.text("EditCommand.file"))
                .example("suil edit data/roles/web.yaml", Messages.text("EditCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        invocation.warn(SecretsCommand.editsLeft(invocation));
        DecryptedFile file = open(invocation, invocation.argument(0).orElseThrow());
        if (file.hidden() > 0) {
            invocation.note(
                    Messages.text("EditCommand.hiddenSecrets", Messages.count(file.hidden(), "secret"), file.name()));
        }
        String name = String.valueOf(Path.of(file.name()).getFileName());
        try (PrivateFile copy = PrivateFile.create(invocation.context().env(), name, withHead(file.text(), null))) {
            DecryptedFile.Saved result = edited(invocation, copy, file);
            if (!result.written()) {
                invocation.err().println(Messages.text("EditCommand.nothingChanged", file.name()));
                return ExitCode.OK;
            }

            invocation
                    .err()
                    .println(Messages.text(
                            "EditCommand.written",
                            file.name(),
                            Messages.count(result.encrypted(), "secret"),
                            result.kept()));
            return ExitCode.OK;
        } catch (IOException e) {
            throw FileArguments.unwritten(e);
        }
    }

    private static DecryptedFile open(Invocation invocation, String name) {
        try {
            return SecretsFacade.of(AgeSettings.encrypting(invocation)).edit(FileArguments.path(invocation, name));
        } catch (IOException e) {
            throw FileArguments.unreadable(name, e);
        }
    }

    private static DecryptedFile.Saved edited(Invocation invocation, PrivateFile copy, DecryptedFile file)
            throws IOException {
        Editor editor = Editor.of(invocation.context().env());
        String text = file.text();
        while (true) {
            editor.edit(copy.path(), ChildEnvironment.of(invocation.workspace()));
            byte[] saved = copy.read();
            String now = withoutHead(TextFiles.withoutMark(new String(saved, StandardCharsets.UTF_8)));
            try {
                TextFiles.decode(saved); // another encoding would change the secrets
                return file.save(now);
            } catch (IOException e) {
                copy.keep();
                throw new CommandException(
                        ExitCode.FAILED,
                        Messages.text("EditCommand.writeFailed", file.name(), FileArguments.reason(e), copy.path()),
                        Messages.text("EditCommand.recoveryHint", copy.path().getParent()));
            } catch (SuilException e) {
                // At a terminal, the user can correct the error. Give up if there is no terminal, or if the text was
                // saved unchanged.
                if (!invocation.context().terminal() || now.equals(text)) {
                    throw refused(e.problems());
                }
                copy.write(withHead(now, e.problems().get(0)));
                text = now;
            }
        }
    }

    /**
     * Reports the first problem with its line number in the edited text, which differs from that in the file itself.
     */
    private static CommandException refused(List<Problem> problems) {
        Problem first = problems.get(0);
        @Nullable Origin place = first.place();
        return new CommandException(
                ExitCode.DATA,
                Messages.text(
                        "EditCommand.invalidEdit",
                        place == null ? "" : Messages.text("EditCommand.line", place.line()),
                        first.message(),
                        first.code().id()),
                first.hint());
    }

    private static byte[] withHead(String text, @Nullable Problem problem) {
        String lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
        StringBuilder head = new StringBuilder();
        head.append(HEAD).append(Messages.text("EditCommand.secretHint")).append(lineEnd);
        head.append(HEAD).append(Messages.text("EditCommand.blockHint")).append(lineEnd);
        if (problem != null) {
            @Nullable Origin place = problem.place();
            int line = place == null ? 0 : place.line() + 3;
            head.append(HEAD)
                    .append(Messages.text(
                            "EditCommand.notSaved",
                            line == 0 ? "" : Messages.text("EditCommand.notSavedLine", line),
                            problem.message().lines().findFirst().orElse("")))
                    .append(lineEnd);
        }
        return (head + text).getBytes(StandardCharsets.UTF_8);
    }

    private static String withoutHead(String text) {
        int at = 0;
        while (text.startsWith(HEAD, at)) {
            int end = text.indexOf('\n', at);
            at = end < 0 ? text.length() : end + 1;
        }
        return text.substring(at);
    }
}
