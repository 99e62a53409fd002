package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.demo.Demo;
import dev.suil.cli.demo.DemoProcess;
import dev.suil.cli.demo.ExampleWorkspace;
import dev.suil.cli.demo.Folders;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.ProcessContext;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** {@code suil demo}: demonstrates suil on a host that is only a folder. */
final class DemoCommand implements Subcommand {

    private static final String KEEP = "--keep";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("DemoCommand.summary"), Messages.text("DemoCommand.details"))
                .with(Option.flag(KEEP, Messages.text("DemoCommand.keepTemporaryFolder")))
                .example("suil demo", Messages.text("DemoCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        try {
            Optional<Path> prepared = DemoProcess.folder();
            if (prepared.isPresent()) {
                return steps(invocation, prepared.get());
            }
            Path scratch = Folders.scratch("suil-demo").toAbsolutePath();
            try {
                int exitCode = DemoProcess.run(invocation.context(), scratch);
                invocation.text().print("\n" + ending(exitCode, scratch, invocation.has(KEEP)) + "\n");
                return exitCode;
            } finally {
                if (!invocation.has(KEEP)) {
                    FileTrees.delete(scratch);
                }
            }
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FAILED,
                    Messages.text("DemoCommand.demoCannotContinue", e.getMessage()),
                    Messages.text("DemoCommand.diskFullHint"));
        }
    }

    private static int steps(Invocation invocation, Path scratch) throws IOException {
        Path workspace = ExampleWorkspace.copyTo(scratch.resolve("workspace"));
        ProcessContext inWorkspace = invocation.context().in(workspace);
        Demo demo = new Demo(workspace, arguments -> invocation.suil().run(arguments, inWorkspace), invocation.text());
        invocation.text().print(Messages.text("DemoCommand.workspace", workspace) + "\n");
        return demo.run(scratch.resolve("host"));
    }

    private static String ending(int exitCode, Path scratch, boolean keep) {
        String kept = keep ? Messages.text("DemoCommand.kept", scratch) : "";
        return exitCode == ExitCode.OK
                ? Messages.text("DemoCommand.finished", keep ? kept : Messages.text("DemoCommand.deleted"))
                : Messages.text("DemoCommand.failed", kept);
    }
}
