package dev.suil.cli.command;

import dev.suil.OpenWorkspace;
import dev.suil.SuilException;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.Columns;
import dev.suil.cli.render.RunText;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.HostImport;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** {@code suil import host}: drafts a module from manual changes on a host. */
final class ImportHost {

    private static final String MODULE = "--module";

    static final String DETAILS = Messages.text("ImportHost.details");

    static final List<Option> OPTIONS = List.of(Option.value(MODULE, "NAME", Messages.text("ImportHost.nameOption")));

    private final Invocation invocation;
    private final String node;
    private final String module;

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
        List<HostImport.Result> drafts = new ArrayList<>();
        Function<RunListener, RunResult> work = listener -> {
            drafts.add(draft(host, listener));
            return drafts.get(0).run();
        };
        return HostCommands.print(
                invocation,
                new HostCommands.Job(work, host::stop, host::stopNow),
                () -> drafts.get(0).files().isEmpty() ? "" : report(drafts.get(0), host.unencrypted()),
                "",
                json -> {
                    json.writeArrayFieldStart("written");
                    for (HostImport.Result draft : drafts) {
                        for (String file : draft.files()) {
                            json.writeString(file);
                        }
                    }
                    json.writeEndArray();
                    json.writeArrayFieldStart("unencrypted");
                    for (String file : host.unencrypted()) {
                        json.writeString(file);
                    }
                    json.writeEndArray();
                    json.writeObjectFieldStart("left_out");
                    for (HostImport.Result draft : drafts) {
                        for (var kind : draft.leftOut().entrySet()) {
                            json.writeStringField(kind.getKey(), kind.getValue());
                        }
                    }
                    json.writeEndObject();
                });
    }

    private HostImport prepare() {
        OpenWorkspace workspace = invocation.open();
        RunSettings settings = HostCommands.settings(invocation);
        try {
            return HostImport.of(workspace, node, module, AgeSettings.secrets(invocation), settings);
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

    private static HostImport.Result draft(HostImport host, RunListener listener) {
        try {
            return host.run(listener);
        } catch (SuilException e) {
            CommandException rejected = CommandException.rejected(e).orElseThrow(() -> e);
            throw new CommandException(ExitCode.FAILED, e.problems().get(0).message(), rejected.hint());
        } catch (IOException e) {
            throw FileArguments.unwritten(e);
        }
    }

    private String report(HostImport.Result draft, List<String> unencrypted) {
        List<List<String>> groups = new ArrayList<>();
        draft.groups().forEach((group, count) -> groups.add(List.of("  " + group, RunText.count(count, "resource"))));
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
