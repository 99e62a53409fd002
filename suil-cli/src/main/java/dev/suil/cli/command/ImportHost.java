package dev.suil.cli.command;

import dev.suil.OpenWorkspace;
import dev.suil.SuilException;
import dev.suil.WorkspaceSecrets;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.Columns;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.HostImport;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code suil import host}: drafts a module from manual changes on a host. */
final class ImportHost {

    private static final String MODULE = "--module";

    static final String DETAILS = Messages.text("ImportHost.details");

    static final List<Option> OPTIONS = List.of(Option.value(MODULE, "NAME", Messages.text("ImportHost.nameOption")));

    private final Invocation invocation;
    private final String node;
    private final String module;

    private @Nullable FirstKey first;

    private ImportHost(Invocation invocation) {
        this.invocation = invocation;
        this.node = invocation.argument(1).orElseThrow();
        this.module = invocation.option(MODULE).orElse(node.replaceFirst("[.].*", ""));
    }

    static int run(Invocation invocation) {
        return new ImportHost(invocation).run();
    }

    private int run() {
        HostImport host = prepare();
        return HostCommands.print(
                invocation,
                new HostCommands.Job(listener -> draft(host, listener), host::stop, host::stopNow),
                () -> host.files().isEmpty() ? "" : report(host),
                "",
                json -> {
                    RecordJson.field("written", host.files(), json);
                    RecordJson.field("unencrypted", host.unencrypted(), json);
                    RecordJson.field("left_out", host.leftOut(), json);
                });
    }

    private HostImport prepare() {
        OpenWorkspace workspace = invocation.open();
        RunSettings settings = HostCommands.settings(invocation);
        try {
            WorkspaceSecrets secrets = AgeSettings.secrets(invocation);
            if (FirstKey.isNeeded(invocation)) {
                first = FirstKey.generate(invocation);
                secrets = secrets.withRecipients(List.of(first.key().recipient()));
            }
            return HostImport.of(workspace, node, module, secrets, settings);
        } catch (IOException e) {
            throw FileArguments.unreadable(".gitignore", e);
        } catch (SuilException e) {
            int exitCode = CommandException.rejected(e).orElseThrow(() -> e).exitCode();
            throw new CommandException(
                    exitCode,
                    e.problems().get(0).message(),
                    exitCode == ExitCode.USAGE
                            ? Messages.text("ImportHost.chooseOne", MODULE)
                            : Messages.text("ImportHost.moduleExistsHint", MODULE));
        }
    }

    private RunResult draft(HostImport host, RunListener listener) {
        try {
            RunResult result = host.run(listener);
            // Only a module with secrets has data.
            if (first != null && Files.exists(invocation.workspace().resolve("modules/" + module + "/data"))) {
                first.save();
            }
            return result;
        } catch (SuilException e) {
            CommandException rejected = CommandException.rejected(e).orElseThrow(() -> e);
            throw new CommandException(ExitCode.FAILED, e.problems().get(0).message(), rejected.hint());
        } catch (IOException e) {
            throw FileArguments.unwritten(e);
        }
    }

    private String report(HostImport draft) {
        List<String> unencrypted = draft.unencrypted();
        List<List<String>> groups = new ArrayList<>();
        draft.groups().forEach((group, count) -> groups.add(List.of("  " + group, Messages.count(count, "resource"))));
        List<List<String>> leftOut = new ArrayList<>();
        draft.leftOut().forEach((kind, names) -> leftOut.add(List.of("  " + kind, names)));
        return Messages.text(
                        "ImportHost.created",
                        module,
                        node,
                        Columns.of(groups),
                        leftOut.isEmpty() ? "" : Messages.text("ImportHost.leftOut", Columns.of(leftOut)),
                        module,
                        node,
                        module)
                + "\n"
                + (unencrypted.isEmpty()
                        ? ""
                        : Messages.text(
                                "ImportHost.unencrypted",
                                Columns.of(unencrypted.stream()
                                        .map(file -> List.of("  " + file))
                                        .toList())));
    }
}
