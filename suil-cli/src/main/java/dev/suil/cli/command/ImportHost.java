package dev.suil.cli.command;

import dev.suil.Run;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.Columns;
import dev.suil.cli.render.RunText;
import dev.suil.internal.draft.HostDraft;
import dev.suil.internal.draft.ModuleDraft;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.text.Messages;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NewFiles;
import dev.suil.resource.Bytes;
import dev.suil.resource.FactException;
import dev.suil.ssh.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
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
    private final Path folder;
    private final @Nullable Recipients recipients;

    private ImportHost(Invocation invocation) {
        this.invocation = invocation;
        this.node = invocation.argument(1).orElseThrow();
        this.module = invocation.option(MODULE).orElse(node.replaceFirst("[.].*", ""));
        this.folder = invocation.workspace().resolve("modules").resolve(module);
        this.recipients = AgeSettings.recipientsIfAny(invocation).orElse(null);
    }

    static int run(Invocation invocation) {
        return new ImportHost(invocation).run();
    }

    private int run() {
        if (!Names.isModule(module)) {
            throw CommandException.usage(
                    Messages.text("ModuleNames.invalidName", module), Messages.text("ImportHost.chooseOne", MODULE));
        } else if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            throw new CommandException(
                    ExitCode.DATA,
                    Messages.text("ImportHost.moduleExists", module),
                    Messages.text("ImportHost.moduleExistsHint", MODULE));
        }
        List<ModuleDraft> drafts = new ArrayList<>();
        return HostCommands.print(
                invocation,
                Run.node(node),
                (hosts, listener) -> {
                    List<Bytes> outputs = new ArrayList<>();
                    RunResult result = hosts.read(HostDraft.script(), (host, output) -> outputs.add(output), listener);
                    outputs.forEach(output -> drafts.add(write(output)));
                    return result;
                },
                () -> drafts.isEmpty() ? "" : report(drafts.get(0)),
                "",
                json -> {
                    json.writeArrayFieldStart("written");
                    for (ModuleDraft draft : drafts) {
                        for (String file : draft.files().keySet()) {
                            json.writeString("modules/" + module + "/" + file);
                        }
                    }
                    json.writeEndArray();
                    json.writeObjectFieldStart("left_out");
                    for (ModuleDraft draft : drafts) {
                        for (var kind : draft.leftOut().entrySet()) {
                            json.writeStringField(kind.getKey(), kind.getValue());
                        }
                    }
                    json.writeEndObject();
                });
    }

    private ModuleDraft write(Bytes output) {
        try {
            ModuleDraft draft = HostDraft.of(node, module, output, recipients);
            NewFiles.writeFolder(folder, draft.files());
            return draft;
        } catch (FactException e) {
            throw new CommandException(
                    ExitCode.FAILED, node + ": " + e.getMessage(), Messages.text("ImportHost.nothingWritten"));
        } catch (IOException e) {
            throw FileArguments.unwritten(e);
        }
    }

    private String report(ModuleDraft draft) {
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
                + "\n";
    }
}
